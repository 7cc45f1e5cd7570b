#include "api/serve/begin_anew.h"

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <vector>

#include "reconcilers/runtime/logging/log.h"

namespace esaas::api {
namespace {

/// The words of a file in which each ends with a null character.
std::vector<std::string> words_of(const char* file) {
  std::ifstream stream(file, std::ios::binary);
  std::vector<std::string> words;
  for (std::string word; std::getline(stream, word, '\0');) words.push_back(word);
  return words;
}

std::vector<char*> pointers_to(std::vector<std::string>& words) {
  std::vector<char*> pointers;
  pointers.reserve(words.size() + 1);
  for (std::string& word : words) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  return pointers;
}

}  // namespace

void begin_anew(const std::string& mark, const std::string& value) {
  std::vector<std::string> arguments = words_of("/proc/self/cmdline");
  std::vector<std::string> environment;
  for (char** each = environ; *each != nullptr; ++each) environment.emplace_back(*each);
  environment.push_back(mark + "=" + value);
  if (arguments.empty()) return;
  // Sockets and locks are not to outlive what they belonged to.
  ::close_range(STDERR_FILENO + 1, ~0U, CLOSE_RANGE_CLOEXEC);
  ::execve("/proc/self/exe", pointers_to(arguments).data(), pointers_to(environment).data());
  log::error("cannot_begin_anew", {{"why", std::strerror(errno)}});
}

std::optional<std::string> take_mark(const char* mark) {
  const char* found = std::getenv(mark);
  if (found == nullptr) return std::nullopt;
  std::string value = found;
  ::unsetenv(mark);  // whom this process starts it does not concern
  return value;
}

}  // namespace esaas::api

#include "tests/support/source_dir.h"

#include <filesystem>

namespace esaas::test {

const std::string& source_dir() {
  static const std::string kFolder = ESAAS_SOURCE_DIR;
  return kFolder;
}

std::string test_program(const std::string& name) {
  return std::filesystem::read_symlink("/proc/self/exe").replace_filename(name);
}

}  // namespace esaas::test

#include "reconcilers/runtime/kafka/files.h"

#include <fstream>

namespace esaas::kafka {
namespace {

/// It travels in an environment variable, and Linux limits one to 128 KiB.
constexpr std::streamsize kFileBytesMax = 100 * 1024;

Result<std::string> read_small_file(const std::string& path) {
  if (path.empty()) return std::string();
  std::ifstream stream(path, std::ios::binary);
  std::string text(kFileBytesMax + 1, '\0');
  const std::streamsize size = stream.read(text.data(), kFileBytesMax + 1).gcount();
  if (size == 0) return fail(ErrorCode::kUnavailable, path + " is empty or cannot be read");
  if (size > kFileBytesMax) return fail(ErrorCode::kUnavailable, path + " is larger than 100 KiB");
  text.resize(static_cast<std::size_t>(size));
  return text.starts_with("\xEF\xBB\xBF") ? text.substr(3) : text;
}

}  // namespace

Result<std::string> read_password(const model::KafkaCluster& kafka) {
  ESAAS_TRY(const std::string text, read_small_file(kafka.password_file));
  const std::size_t end = text.find_first_of("\r\n");
  if (end == 0) return fail(ErrorCode::kUnavailable, "the first line of " + kafka.password_file + " is empty");
  return text.substr(0, end);
}

Result<std::string> read_authorities(const model::KafkaCluster& kafka) { return read_small_file(kafka.ca_file); }

Result<std::string> read_certificate(const model::KafkaCluster& kafka) {
  ESAAS_TRY(std::string text, read_small_file(kafka.certificate_file));
  if (text.empty() ||
      (text.contains("BEGIN CERTIFICATE") && text.contains("PRIVATE KEY") && !text.contains("ENCRYPTED")))
    return text;
  return fail(ErrorCode::kUnavailable,
              kafka.certificate_file + " must have a certificate and its unencrypted key, in PEM");
}

}  // namespace esaas::kafka

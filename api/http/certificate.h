#pragma once
// Certificate: the TLS context of a server, renewed from two files that may be replaced at any time, one after the
// other. Connections keep the context that they began with. It may outlive servers, so that one which starts while the
// files are broken has the last good pair. Thread-safe.

#include <boost/asio/ssl/context.hpp>

#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/base/time.h"

namespace esaas::api::http {

class Certificate {
 public:
  struct Status {
    std::optional<Time> expires_at = {};  ///< of the one that is served
    std::string problem = {};             ///< why that is not what the files hold, once it has lasted
  };

  /// So many looks in a row at unusable files are no renewal under way.
  static constexpr int kLooksBeforeReport = 5;

  /// Reads the files, and takes what they hold if it is new and usable. kInvalidArgument only while no pair ever was.
  Result<void> look_at(const std::string& certificate_file, const std::string& key_file);

  /// Null before the first usable pair.
  [[nodiscard]] std::shared_ptr<boost::asio::ssl::context> context() const;
  [[nodiscard]] Status status() const;

 private:
  Result<void> take(const std::string& certificate_file, const std::string& key_file);

  std::mutex looking_;  // held while files are read, so nothing that serves may wait for it
  std::string chain_, key_;
  int failed_looks_ = 0;

  mutable std::mutex mutex_;
  std::shared_ptr<boost::asio::ssl::context> context_;
  Status status_;
};

}  // namespace esaas::api::http

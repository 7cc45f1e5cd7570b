#pragma once
// The HTTP client of the command line. Blocking, with a deadline on every wait; one request at a time. Not thread-safe.
//
// It rides out a failover: of several controllers it asks one that is ready, and it repeats a request for up to 30 s
// while no controller leads. A change that may have been applied is repeated only with an Idempotency-Key, which it is
// given when there are several controllers.

#include <boost/json/value.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/model/web_url.h"

namespace esaas::api::cli {

using ServerAddress = model::WebUrl;

/// "http://127.0.0.1:9080" or "https://api.example"; nothing may follow the port but a slash.
Result<ServerAddress> parse_server(std::string_view url);
/// The same of one URL or of several, separated by commas.
Result<std::vector<ServerAddress>> parse_servers(std::string_view urls);

struct Reply {
  unsigned status = 0;
  std::string content_type;
  std::string body;
  std::string etag;
  std::string cursor;        ///< ESaaS-Cursor: where an export begins
  std::string warning = {};  ///< ESaaS-Warning
};

struct Query {
  std::string_view method = "GET";
  std::string target;
  std::string body = {};  ///< JSON
  std::vector<std::pair<std::string, std::string>> headers = {};
  /// Called with what the answer begins with, before its first piece.
  std::function<void(const Reply& head)> on_head = nullptr;
};

class Client {
 public:
  /// `ca_file` empty: the system's certificates. `token` is sent with every request.
  Client(const std::vector<ServerAddress>& addresses, const std::string& token, const std::string& ca_file);
  ~Client();
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  /// kUnavailable: no connection, or it was cut; kDeadlineExceeded. A status of 400 and above is a Reply.
  Result<Reply> send(const Query& asked, std::chrono::seconds deadline = std::chrono::seconds(150));

  /// Hands the body of an answer on piece by piece until it ends or `take` answers false. A status other than 200 is
  /// given back as a Reply without a piece. `silence` is the longest wait for a piece.
  Result<Reply> stream(Query query, const std::function<bool(std::string_view piece)>& take,
                       std::chrono::seconds silence);

  /// Sees each request before it is sent, and may add to it or refuse it.
  std::function<Result<void>(Query&)> prepare = [](Query&) -> Result<void> { return {}; };

 private:
  class Impl;
  Impl& choose();

  std::vector<std::unique_ptr<Impl>> servers_;
};

/// A Reply of 400 and above as the error that its problem tells; `Reply` as it is otherwise.
Result<Reply> expect_success(Reply reply);

}  // namespace esaas::api::cli

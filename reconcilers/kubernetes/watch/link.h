#pragma once
// Link: the way to one API server. The client implements it with sockets, the simulation with a model. It is called
// on the controller's thread, answers there, never before the call has returned, and has a turn follow each answer.

#include <functional>
#include <string>
#include <string_view>

#include "core/base/time.h"

namespace esaas::kubernetes {

struct Call {
  std::string method = "GET";  ///< the body of a PATCH is a JSON merge patch
  std::string target;
  std::string body = {};
};

struct Reply {
  int status = 0;         ///< 0: no answer, and the call may or may not have taken effect
  std::string body = {};  ///< without an answer: why
  Duration retry_after = {};

  [[nodiscard]] bool is_ok() const { return status >= 200 && status < 300; }
  /// The server has understood it, and would say the same again.
  [[nodiscard]] bool is_refusal() const { return status == 400 || status == 403 || status == 413 || status == 422; }
  /// The server's own words.
  [[nodiscard]] std::string why() const;
};

class Link {
 public:
  using Answer = std::function<void(const Reply&, Time now)>;
  /// Gets an empty piece when the stream begins, and then its bytes as they come. False ends it.
  using Reader = std::function<bool(std::string_view piece, Time now)>;

  virtual ~Link() = default;
  virtual void send(Call call, Answer answer) = 0;
  /// `ended` gets status 200 after a stream that the server or the reader has ended.
  virtual void watch(std::string target, Reader reader, Answer ended) = 0;
};

}  // namespace esaas::kubernetes

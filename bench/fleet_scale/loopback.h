#pragma once
// Blocking HTTP/1.1 on loopback, with as little work as possible: the stand-ins and the readers share the cores with
// what is measured.

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/result.h"

namespace esaas::bench {

using Steady = std::chrono::steady_clock;

inline double seconds_between(Steady::time_point from, Steady::time_point to = Steady::now()) {
  return std::chrono::duration<double>(to - from).count();
}

struct HttpMessage {
  std::string head;
  std::string body;

  [[nodiscard]] bool is_success() const { return head.starts_with("HTTP/1.1 2"); }
};

class Socket {
 public:
  explicit Socket(int descriptor = -1) : descriptor_(descriptor) {}
  Socket(Socket&& other) noexcept : descriptor_(std::exchange(other.descriptor_, -1)) {}
  Socket& operator=(Socket&&) = delete;
  ~Socket();

  /// On all addresses of the loopback device, and on no other device.
  static Result<Socket> listen(std::uint16_t port);
  /// To 127.0.0.1. If nobody listens, every use fails.
  static Socket connect(std::uint16_t port);
  [[nodiscard]] Socket accept() const;

  [[nodiscard]] int descriptor() const { return descriptor_; }
  /// Ends a blocked accept or read of another thread.
  void shut_down() const;
  bool send(std::string_view bytes) const;  // NOLINT(modernize-use-nodiscard): a peer may be killed at any moment
  /// One read, appended to `received`. False at the end.
  bool receive();
  /// The first message of `received`, if that is whole. Without Content-Length it has no body.
  std::optional<HttpMessage> take_message();
  /// Waits for a message. Nothing at the end.
  std::optional<HttpMessage> read_message();

  std::string received;

 private:
  int descriptor_;
};

}  // namespace esaas::bench

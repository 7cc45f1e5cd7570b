#include "bench/fleet_scale/loopback.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cstdlib>

namespace esaas::bench {
namespace {

void turn_on(int descriptor, int level, int option) {
  const int on = 1;
  setsockopt(descriptor, level, option, &on, sizeof on);
}

sockaddr_in socket_address(in_addr_t host, std::uint16_t port) {
  return {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(host)}, .sin_zero = {}};
}

}  // namespace

Socket::~Socket() {
  if (descriptor_ >= 0) close(descriptor_);
}

Result<Socket> Socket::listen(std::uint16_t port) {
  Socket made(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  turn_on(made.descriptor_, SOL_SOCKET, SO_REUSEADDR);
  turn_on(made.descriptor_, IPPROTO_TCP, TCP_NODELAY);
  const sockaddr_in address = socket_address(INADDR_ANY, port);
  if (setsockopt(made.descriptor_, SOL_SOCKET, SO_BINDTODEVICE, "lo", sizeof "lo") != 0 ||
      bind(made.descriptor_, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
      ::listen(made.descriptor_, SOMAXCONN) != 0) {
    return fail(ErrorCode::kUnavailable,
                "cannot listen on port " + std::to_string(port) + ": " + std::generic_category().message(errno));
  }
  return made;
}

Socket Socket::connect(std::uint16_t port) {
  Socket made(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  turn_on(made.descriptor_, IPPROTO_TCP, TCP_NODELAY);
  const sockaddr_in address = socket_address(INADDR_LOOPBACK, port);
  if (::connect(made.descriptor_, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) return Socket();
  return made;
}

Socket Socket::accept() const { return Socket(accept4(descriptor_, nullptr, nullptr, SOCK_CLOEXEC)); }

void Socket::shut_down() const { shutdown(descriptor_, SHUT_RDWR); }

bool Socket::send(std::string_view bytes) const {
  while (!bytes.empty()) {
    const ssize_t sent = ::send(descriptor_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (sent <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(sent));
  }
  return true;
}

bool Socket::receive() {
  std::array<char, 65'536> piece;  // NOLINT(cppcoreguidelines-pro-type-member-init): filled by recv
  const ssize_t count = recv(descriptor_, piece.data(), piece.size(), 0);
  if (count > 0) received.append(piece.data(), static_cast<std::size_t>(count));
  return count > 0;
}

std::optional<HttpMessage> Socket::take_message() {
  constexpr std::string_view kLength = "\r\nContent-Length: ";
  const std::size_t blank = received.find("\r\n\r\n");
  if (blank == std::string::npos) return std::nullopt;
  const std::size_t head = blank + 4;
  const std::size_t at = std::string_view(received).substr(0, head).find(kLength);
  const std::size_t body = at == std::string::npos ? 0 : std::strtoull(&received[at + kLength.size()], nullptr, 10);
  if (received.size() < head + body) return std::nullopt;
  HttpMessage message{received.substr(0, head), received.substr(head, body)};
  received.erase(0, head + body);
  return message;
}

std::optional<HttpMessage> Socket::read_message() {
  for (;;) {
    if (auto message = take_message()) return message;
    if (!receive()) return std::nullopt;
  }
}

}  // namespace esaas::bench

// A library to be preloaded: connections to the agents 127.0.NET.x go to a relay on 127.0.0.1 (e2e/slow_answers.py).
// THROUGH_RELAY is "NET PORT". The relay learns the destination from the source address, 127.x.PORT_HIGH.PORT_LOW.

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>

namespace {

std::uint32_t agents_network = 0;
std::uint16_t relay_port = 0;

/// Children, such as the embedded Mesos and its tasks, connect directly.
[[gnu::constructor]] void read_relay() {
  char* text = std::getenv("THROUGH_RELAY");
  if (text == nullptr) return;
  agents_network = 0x7F0000 | static_cast<std::uint32_t>(std::strtoul(text, &text, 10));
  relay_port = static_cast<std::uint16_t>(std::strtoul(text, nullptr, 10));
  ::unsetenv("THROUGH_RELAY");
}

}  // namespace

extern "C" int connect(int descriptor, const sockaddr* address, socklen_t size) {
  sockaddr_in to{};
  if (address->sa_family == AF_INET) to = *reinterpret_cast<const sockaddr_in*>(address);
  const std::uint32_t host = ntohl(to.sin_addr.s_addr);
  if (relay_port != 0 && host >> 8 == agents_network && host != INADDR_LOOPBACK) {
    sockaddr_in from = to;
    from.sin_port = 0;
    from.sin_addr.s_addr = htonl(0x7F000000 | (host & 0xFF) << 16 | ntohs(to.sin_port));
    if (::bind(descriptor, reinterpret_cast<const sockaddr*>(&from), sizeof from) != 0) return -1;
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    to.sin_port = htons(relay_port);
    address = reinterpret_cast<const sockaddr*>(&to);
  }
  return static_cast<int>(::syscall(SYS_connect, descriptor, address, size));
}

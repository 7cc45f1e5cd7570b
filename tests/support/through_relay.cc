// A library to be preloaded: TCP connections go to a relay on 127.0.0.1 (e2e/slow_answers.py).
// THROUGH_RELAY is the relay's port, followed by a folder. A link there, named after the source port, has the
// destination.

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <climits>
#include <cstdint>
#include <cstdio>
#include <cstdlib>

namespace {

std::uint16_t relay_port = 0;
char* folder = nullptr;

/// Children, such as the embedded Mesos and its tasks, connect directly.
[[gnu::constructor]] void read_relay() {
  const char* text = std::getenv("THROUGH_RELAY");
  if (text == nullptr) return;
  relay_port = static_cast<std::uint16_t>(std::strtoul(text, &folder, 10));
  ::unsetenv("THROUGH_RELAY");
}

/// The labs' masters, API servers and brokers have addresses that end in .0.1.
bool is_relayed(int descriptor, const sockaddr_in& to) {
  if (relay_port == 0 || to.sin_family != AF_INET || (ntohl(to.sin_addr.s_addr) & 0xFFFF) == 1) return false;
  int type = 0;
  socklen_t size = sizeof type;
  return ::getsockopt(descriptor, SOL_SOCKET, SO_TYPE, &type, &size) == 0 && type == SOCK_STREAM;
}

bool note_destination(int descriptor, const sockaddr_in& to) {
  sockaddr_in from{};
  from.sin_family = AF_INET;
  from.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof from;
  auto* source = reinterpret_cast<sockaddr*>(&from);
  if (::bind(descriptor, source, size) != 0 || ::getsockname(descriptor, source, &size) != 0) return false;
  std::array<char, PATH_MAX> link{};
  std::array<char, 32> target{};
  std::snprintf(link.data(), link.size(), "%s/%d", folder, ntohs(from.sin_port));
  std::snprintf(target.data(), target.size(), "%u %d", ntohl(to.sin_addr.s_addr), ntohs(to.sin_port));
  ::unlink(link.data());
  return ::symlink(target.data(), link.data()) == 0;
}

}  // namespace

extern "C" int connect(int descriptor, const sockaddr* address, socklen_t size) {
  sockaddr_in to{};
  if (address->sa_family == AF_INET) to = *reinterpret_cast<const sockaddr_in*>(address);
  if (is_relayed(descriptor, to)) {
    if (!note_destination(descriptor, to)) return -1;
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    to.sin_port = htons(relay_port);
    address = reinterpret_cast<const sockaddr*>(&to);
  }
  return static_cast<int>(::syscall(SYS_connect, descriptor, address, size));
}

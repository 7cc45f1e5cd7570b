#include "reconcilers/runtime/copy/own_sockets.h"

#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <array>
#include <cstdlib>
#include <filesystem>

namespace esaas::copy {
namespace {

std::string numeric_address(const sockaddr* address, socklen_t size) {
  std::array<char, NI_MAXHOST> host{};
  std::array<char, NI_MAXSERV> port{};
  if (::getnameinfo(address, size, host.data(), NI_MAXHOST, port.data(), NI_MAXSERV, NI_NUMERICHOST | NI_NUMERICSERV))
    return {};
  return std::string(host.data()) + " " + port.data();
}

void add_resolved(const std::string& host, std::uint32_t port, std::set<std::string>& addresses) {
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), std::to_string(port).c_str(), nullptr, &found) != 0) return;
  for (const addrinfo* one = found; one != nullptr; one = one->ai_next)
    addresses.insert(numeric_address(one->ai_addr, one->ai_addrlen));
  ::freeaddrinfo(found);
}

/// Empty unless it is an established connection: a pool may still hold one that the node has closed.
std::string established_peer(int descriptor) {
  tcp_info info{};
  socklen_t size = sizeof info;
  if (::getsockopt(descriptor, IPPROTO_TCP, TCP_INFO, &info, &size) != 0 || info.tcpi_state != TCP_ESTABLISHED)
    return {};
  sockaddr_storage storage{};
  auto* peer = reinterpret_cast<sockaddr*>(&storage);
  size = sizeof storage;
  return ::getpeername(descriptor, peer, &size) == 0 ? numeric_address(peer, size) : std::string();
}

}  // namespace

std::set<std::uint64_t> own_sockets_to(const std::vector<std::pair<std::string, std::uint32_t>>& peers) {
  std::set<std::string> addresses;
  for (const auto& [host, port] : peers) add_resolved(host, port, addresses);
  addresses.erase("");
  std::set<std::uint64_t> sockets;
  std::error_code failed;
  for (std::filesystem::directory_iterator next("/proc/self/fd", failed), end; next != end; next.increment(failed)) {
    const auto descriptor = static_cast<int>(std::strtol(next->path().filename().c_str(), nullptr, 10));
    struct stat status = {};
    if (addresses.contains(established_peer(descriptor)) && ::fstat(descriptor, &status) == 0)
      sockets.insert(status.st_ino);
  }
  return sockets;
}

}  // namespace esaas::copy

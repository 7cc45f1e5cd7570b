#include "api/cli/fleet/gateway_process.h"

#include <poll.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/local/stream_protocol.hpp>

#include <filesystem>
#include <fstream>

#include "api/cli/fleet/gateway_files.h"
#include "store/os/child_program.h"
#include "store/os/durable_file.h"

namespace esaas::api::cli {
namespace {

constexpr char kGatewayPidFile[] = "haproxy.pid";
constexpr char kNextGatewayConfiguration[] = "next.cfg";

/// 0 if none runs: the number in the file may then be another process's.
pid_t gateway_pid() {
  pid_t pid = 0;
  if (gateway_runs()) std::ifstream(kGatewayPidFile) >> pid;
  return pid;
}

Result<void> start_on(const std::string& program, const char* configuration) {
  std::vector<std::string> words{program, "-D", "-p", kGatewayPidFile, "-f", configuration};
  if (const pid_t old = gateway_pid(); old > 0)
    words.insert(words.end(), {"-x", std::string("./") + kGatewaySocket, "-sf", std::to_string(old)});
  ESAAS_CHECK(store::run_program(words, [] { return false; }));
  return {};
}

}  // namespace

bool gateway_runs() {
  boost::asio::io_context io;
  boost::asio::local::stream_protocol::socket socket(io);
  boost::system::error_code error;
  socket.connect(kGatewaySocket, error);
  return !error;
}

Result<void> start_gateway(const std::string& program) { return start_on(program, kGatewayConfiguration); }

Result<void> load_gateway(const std::string& program, const std::map<std::string, std::string>& files) {
  std::error_code error;
  for (const auto& [name, text] : files) {
    if (name == kGatewayConfiguration) {
      ESAAS_CHECK(store::write_privately(kNextGatewayConfiguration, text));
    } else if (!std::filesystem::exists(name, error)) {
      ESAAS_CHECK(store::write_privately(name, text));
    }
  }
  ESAAS_CHECK(start_on(program, kNextGatewayConfiguration));
  if (std::rename(kNextGatewayConfiguration, kGatewayConfiguration) != 0)
    return store::io_error("write", kGatewayConfiguration);
  ESAAS_CHECK(store::sync_directory("."));
  for (const auto& entry : std::filesystem::directory_iterator(".", error)) {
    const std::string name = entry.path().filename();
    if (name.starts_with(kGatewayPartPrefix) && !files.contains(name)) std::filesystem::remove(name, error);
  }
  return {};
}

void stop_gateway(const std::function<void()>& on_closing) {
  const pid_t pid = gateway_pid();
  if (pid <= 0) return;
  pollfd end{.fd = static_cast<int>(::syscall(SYS_pidfd_open, pid, 0)), .events = POLLIN, .revents = 0};
  ::kill(pid, SIGUSR1);
  on_closing();
  if (end.fd < 0) return;
  ::poll(&end, 1, -1);
  ::close(end.fd);
}

std::string why_port_is_taken(const std::string& address, std::uint16_t port) {
  boost::asio::io_context io;
  boost::asio::ip::tcp::acceptor acceptor(io);
  boost::system::error_code error;
  const boost::asio::ip::tcp::endpoint endpoint(boost::asio::ip::make_address(address, error), port);
  acceptor.open(endpoint.protocol(), error);
  if (!error) acceptor.set_option(boost::asio::socket_base::reuse_address(true), error);
  if (!error) acceptor.bind(endpoint, error);
  return error ? error.message() : "";
}

}  // namespace esaas::api::cli

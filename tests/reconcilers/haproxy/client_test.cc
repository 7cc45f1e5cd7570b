// The client against HAProxy itself, started as a proxy is started.

#include "reconcilers/runtime/clients/haproxy.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <optional>
#include <thread>

#include "reconcilers/companions/haproxy/launch.h"
#include "reconcilers/runtime/clients/haproxy_identity.h"

namespace esaas::haproxy {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::Pair;
using namespace std::chrono_literals;

/// Nobody else tells the kernel to give it away while this test runs: the range is not the one for outgoing
/// connections.
std::uint32_t free_port() {
  static std::uint32_t next = 20'000 + static_cast<std::uint32_t>(::getpid()) % 8'000;
  asio::io_context io;
  for (;;) {
    tcp::acceptor acceptor(io);
    boost::system::error_code error;
    acceptor.open(tcp::v4(), error);
    if (!error) acceptor.bind({asio::ip::make_address("127.0.0.1"), static_cast<std::uint16_t>(++next)}, error);
    if (!error) return next;
  }
}

/// A proxy of the cluster "search": its task, without Mesos.
class Task {
 public:
  explicit Task(const std::string& controller_certificate, bool secure = false) {
    std::string pattern = "/tmp/esaas-haproxy-XXXXXX";
    folder_ = ::mkdtemp(pattern.data());
    LaunchInput input{.cluster = "search", .node = "proxy-0", .secure = secure};
    input.place.set_hostname("127.0.0.1");
    input.place.set_http_port(http_port = free_port());
    input.place.set_transport_port(control_port = free_port());
    const auto spec = render_launch(input, {.program = "haproxy", .controller_certificate = controller_certificate});
    EXPECT_TRUE(spec);
    process_ = ::fork();
    if (process_ != 0) return;
    ::setpgid(0, 0);
    std::filesystem::current_path(folder_);
    if (std::freopen("stdout", "w", stdout) == nullptr || std::freopen("stderr", "w", stderr) == nullptr) ::_exit(1);
    ::execl("/bin/sh", "sh", "-c", spec->command().c_str(), nullptr);
    ::_exit(1);
  }
  ~Task() {
    ::kill(-process_, SIGKILL);
    ::waitpid(process_, nullptr, 0);
    std::filesystem::remove_all(folder_);
  }
  Task(const Task&) = delete;
  Task& operator=(const Task&) = delete;

  [[nodiscard]] bool is_up() const {
    for (int i = 0; i < 200; ++i, std::this_thread::sleep_for(25ms)) {
      asio::io_context io;
      tcp::socket socket(io);
      boost::system::error_code error;
      socket.connect({asio::ip::make_address("127.0.0.1"), static_cast<std::uint16_t>(control_port)}, error);
      if (!error) return true;
    }
    return false;
  }
  [[nodiscard]] std::string said() const {
    std::string text;
    for (const char* file : {"stdout", "stderr"}) {
      std::ifstream stream(folder_ / file);
      text.append(std::istreambuf_iterator<char>(stream), {});
    }
    return text;
  }

  std::uint32_t http_port = 0;
  std::uint32_t control_port = 0;

 private:
  std::filesystem::path folder_;
  pid_t process_ = 0;
};

class HaproxyClientTest : public ::testing::Test {
 protected:
  Result<Answer> follow(const Question& question, Duration timeout = 5s) { return follow_as(*tls_, question, timeout); }

  static Result<Answer> follow_as(asio::ssl::context& tls, const Question& question, Duration timeout) {
    asio::io_context io;
    Client client(io, tls);
    std::optional<Result<Answer>> outcome;
    client.follow(question, timeout, [&](Result<Answer> answer) { outcome = std::move(answer); });
    EXPECT_FALSE(outcome);
    io.run();
    EXPECT_TRUE(outcome);
    return *outcome;
  }

  Question question(const Task& task, std::vector<Server> servers) {
    return {.host = "127.0.0.1",
            .port = task.control_port,
            .orders = {.servers = std::move(servers)},
            .admit = [](const std::string&) { return Result<void>{}; }};
  }
  /// The fingerprint of the certificate that the proxy shows.
  std::string fingerprint_of(const Task& task) {
    std::string shown;
    auto asked = question(task, {});
    asked.only_asks = true;
    asked.admit = [&](const std::string& fingerprint) {
      shown = fingerprint;
      return Result<void>{};
    };
    EXPECT_TRUE(follow(asked));
    return shown;
  }

  Identity identity_ = *make_identity();
  std::unique_ptr<asio::ssl::context> tls_ = *client_context(identity_);
};

Server server(std::string node, std::string address, bool drained = false) {
  return {.node = std::move(node),
          .backend = std::string(kElasticsearch),
          .address = std::move(address),
          .port = 9,
          .drained = drained};
}

TEST_F(HaproxyClientTest, AProxyFollows) {
  const Task task(identity_.certificate);
  ASSERT_TRUE(task.is_up()) << task.said();
  auto told = question(task, {server("data-0", "127.0.0.11"), server("data-1", "127.0.0.12")});
  told.orders.asks_for_users = true;
  told.orders.digests = {digest_of("anna", "secret")};
  told.orders.networks = {"127.0.0.0/8", "10.0.0.0/8"};
  auto answer = follow(told);
  ASSERT_TRUE(answer) << answer.error().detail << task.said();
  EXPECT_THAT(answer->up, IsEmpty()) << "nobody is there";
  EXPECT_THAT(answer->sessions, ElementsAre(Pair("data-0", 0), Pair("data-1", 0)));
  // What was told is so: nothing is left to say.
  EXPECT_TRUE(follow(told));
  told.orders = {.servers = {server("data-1", "127.0.0.12", true), server("data-2", "localhost")}};
  answer = follow(told);
  ASSERT_TRUE(answer) << answer.error().detail;
  EXPECT_THAT(answer->sessions, ElementsAre(Pair("data-1", 0), Pair("data-2", 0)));
}

/// Answers every request as a node of this cluster answers `GET /`.
class NodeOf {
 public:
  NodeOf(const std::string& cluster, int status, const std::string& members = "") {
    const std::string body = R"({"name" : "data-0", "cluster_name" : ")" + cluster + "\"" + members + "}";
    answer_ = "HTTP/1.1 " + std::to_string(status) +
              " X\r\nConnection: close\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
    accept();
    thread_ = std::jthread([this] { io_.run(); });
  }
  ~NodeOf() { io_.stop(); }
  NodeOf(const NodeOf&) = delete;
  NodeOf& operator=(const NodeOf&) = delete;

  [[nodiscard]] Server as(std::string node) const {
    Server one = server(std::move(node), "127.0.0.1");
    one.port = port_;
    return one;
  }
  [[nodiscard]] int checks() const { return checks_; }

 private:
  void accept() {
    acceptor_.async_accept([this](boost::system::error_code error, tcp::socket socket) {
      std::string request;
      asio::read_until(socket, asio::dynamic_buffer(request), "\r\n\r\n", error);
      asio::write(socket, asio::buffer(answer_), error);
      ++checks_;
      accept();
    });
  }

  asio::io_context io_;
  tcp::acceptor acceptor_{io_, {asio::ip::make_address("127.0.0.1"), 0}};
  const std::uint32_t port_ = acceptor_.local_endpoint().port();
  std::string answer_;
  std::atomic<int> checks_ = 0;
  std::jthread thread_;
};

TEST_F(HaproxyClientTest, AProxyTakesNoNodeOfAnotherCluster) {
  const Task task(identity_.certificate);
  ASSERT_TRUE(task.is_up()) << task.said();
  const NodeOf own("search", 200);
  const NodeOf without_master("search", 503);
  const NodeOf other("search-2", 200);
  auto told = question(task, {own.as("own"), without_master.as("electing"), other.as("other")});
  const auto up_after_checks = [&](const std::string& cluster) {
    told.orders.cluster = cluster;
    EXPECT_TRUE(follow(told)) << task.said();
    for (const NodeOf* node : {&own, &without_master, &other}) {
      const int enough = node->checks() + 5;  // three take a server down
      for (int i = 0; i < 400 && node->checks() < enough; ++i) std::this_thread::sleep_for(25ms);
    }
    return follow(told).value().up;
  };
  EXPECT_THAT(up_after_checks(""), ElementsAre("electing", "other", "own")) << "earlier controllers name none";
  EXPECT_THAT(up_after_checks("search"), ElementsAre("electing", "own"));
}

/// The whole answer; empty if the port is closed.
std::string get(const Task& task, const std::string& path, const std::string& headers = "") {
  asio::io_context io;
  tcp::socket socket(io);
  boost::system::error_code error;
  socket.connect({asio::ip::make_address("127.0.0.1"), static_cast<std::uint16_t>(task.http_port)}, error);
  asio::write(socket, asio::buffer("GET " + path + " HTTP/1.1\r\nConnection: close\r\n" + headers + "\r\n"), error);
  std::string answer;
  asio::read(socket, asio::dynamic_buffer(answer), error);
  return answer;
}

TEST_F(HaproxyClientTest, NoClientIsAnsweredBeforeTheProxyIsTold) {
  for (const bool secure : {false, true}) {
    const Task task(identity_.certificate, secure);
    ASSERT_TRUE(task.is_up()) << task.said();
    auto asked = question(task, {});
    asked.only_asks = true;
    ASSERT_TRUE(follow(asked));
    EXPECT_EQ(get(task, "/_esaas/ready"), "");
  }
}

TEST_F(HaproxyClientTest, DiscoveryNamesTheWayByWhichTheClientCame) {
  const Task task(identity_.certificate);
  ASSERT_TRUE(task.is_up()) << task.said();
  // Far more than one of HAProxy's buffers.
  std::string nodes;
  for (int i = 0; i < 2000; ++i)
    nodes += R"(, "n": {"transport": {"publish_address": "t:1"}, "http": {"publish_address": "name/10.0.0.1:9200"}})";
  const NodeOf node("search", 200, nodes);
  auto told = question(task, {node.as("own")});
  told.orders.hints = {{"peers", "a:1,b:2"}};
  ASSERT_TRUE(follow(told));
  const std::string by_name = get(task, "/_nodes/http", "Host: books.example\r\n");
  EXPECT_FALSE(by_name.contains("10.0.0.1"));
  EXPECT_TRUE(by_name.ends_with(R"({"publish_address": "t:1"}, "http": {"publish_address": "books.example:80"}}})"));
  for (const std::string& host : {"127.0.0.1:" + std::to_string(task.http_port), std::string("a\"b")}) {
    const std::string answer = get(task, "/_nodes/_all/http", "Host: " + host + "\r\n");
    EXPECT_TRUE(answer.contains(R"("a:1")") && answer.contains(R"("b:2")")) << host << answer.substr(0, 400);
  }
  EXPECT_TRUE(get(task, "/_nodes/stats").contains("10.0.0.1"));
}

TEST_F(HaproxyClientTest, OnlyAGatewayWithATokenNamesItsClient) {
  const Task task(identity_.certificate);
  ASSERT_TRUE(task.is_up()) << task.said();
  const NodeOf node("search", 200);
  auto told = question(task, {node.as("own")});
  told.orders.networks = {"10.0.0.0/8"};
  told.orders.hints = {{"gateway/abc", "known"}};
  ASSERT_TRUE(follow(told));
  const auto status = [&](const char* path, const std::string& token) {
    return get(task, path, "x-esaas-client: 10.1.1.1\r\nx-esaas-token: " + token + "\r\n").substr(9, 3);
  };
  EXPECT_EQ(status("/_esaas/gateway/", "abc"), "200");
  EXPECT_EQ(status("/_esaas/gateway/", "abd"), "503");
  EXPECT_EQ(status("/", "abc"), "403");
  told.orders = {.servers = told.orders.servers};
  EXPECT_THAT(follow(told)->callers, ElementsAre(testing::Key("gateways"))) << "who is refused is no caller";
  EXPECT_EQ(status("/_esaas/gateway/", "abc"), "503") << "its token was taken back";
  EXPECT_EQ(status("/", ""), "200");
  EXPECT_THAT(follow(told)->callers, testing::Contains(Pair("127.0.0.1", testing::Lt(1min))));
}

TEST_F(HaproxyClientTest, BulksAreDeferredAndThoseUnderWayAreCounted) {
  const Task task(identity_.certificate);
  ASSERT_TRUE(task.is_up()) << task.said();
  asio::io_context io;
  tcp::acceptor silent(io, {asio::ip::make_address("127.0.0.1"), 0});
  auto told = question(task, {server("data-0", "127.0.0.1")});
  told.orders.servers[0].port = silent.local_endpoint().port();
  ASSERT_TRUE(follow(told));
  std::jthread early([&] { get(task, "/logs/_bulk?refresh"); });
  for (int i = 0; i < 200 && !follow(told)->sessions.contains("_bulk"); ++i) std::this_thread::sleep_for(25ms);
  told.orders.defers_bulks = true;
  EXPECT_THAT(follow(told)->sessions, testing::Contains(Pair("_bulk", 1)));
  for (const char* path : {"/_bulk", "/logs/_bulk/?pipeline=a"})
    EXPECT_THAT(get(task, path), testing::HasSubstr("esaas_switch_exception"));

  const NodeOf node("search", 200);
  told.orders = {.servers = {node.as("own")}};
  EXPECT_THAT(follow(told)->callers, ElementsAre(testing::Key("127.0.0.1")));
  EXPECT_TRUE(get(task, "/_bulk").starts_with("HTTP/1.1 200"));
  silent.close();
}

TEST_F(HaproxyClientTest, ASecureProxyHasEachNodeOnceMoreWithoutChecks) {
  const Task task(identity_.certificate, true);
  ASSERT_TRUE(task.is_up()) << task.said();
  for (const auto& servers : {std::vector{server("data-0", "127.0.0.11")}, {server("data-1", "127.0.0.12", true)}}) {
    const auto answer = follow(question(task, servers));
    ASSERT_TRUE(answer) << answer.error().detail;
    EXPECT_THAT(answer->sessions, ElementsAre(Pair(servers[0].node, 0)));
    EXPECT_THAT(answer->up, IsEmpty()) << "a spare slot is up, but proves nothing";
  }
}

TEST_F(HaproxyClientTest, OnlyAskingChangesNothing) {
  const Task task(identity_.certificate);
  ASSERT_TRUE(task.is_up()) << task.said();
  auto asked = question(task, {server("data-0", "127.0.0.11")});
  asked.only_asks = true;
  const auto answer = follow(asked);
  ASSERT_TRUE(answer) << answer.error().detail;
  EXPECT_THAT(answer->sessions, IsEmpty());
}

TEST_F(HaproxyClientTest, AStrangerIsToldNothingAndTellsNothing) {
  const Task task(identity_.certificate);
  ASSERT_TRUE(task.is_up()) << task.said();
  const auto stranger = client_context(*make_identity());
  const auto refused = follow_as(**stranger, question(task, {server("data-0", "127.0.0.11")}), 5s);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, ErrorCode::kUnavailable) << refused.error().detail;
  asio::ssl::context nobody(asio::ssl::context::tls_client);
  EXPECT_FALSE(follow_as(nobody, question(task, {}), 5s));
  // The controller finds it untouched.
  auto asked = question(task, {server("data-0", "127.0.0.11")});
  asked.only_asks = true;
  EXPECT_THAT(follow(asked)->sessions, IsEmpty());
}

TEST_F(HaproxyClientTest, WhoShowsAnotherCertificateIsToldNothing) {
  const Task task(identity_.certificate);
  const Task impostor(identity_.certificate);
  ASSERT_TRUE(task.is_up()) << task.said();
  ASSERT_TRUE(impostor.is_up()) << impostor.said();
  const std::string own = fingerprint_of(task);
  ASSERT_EQ(own.size(), 64U);
  EXPECT_EQ(fingerprint_of(task), own) << "it lasts as long as the task";
  const auto admit = [&own](const std::string& fingerprint) -> Result<void> {
    if (fingerprint == own) return {};
    return fail(ErrorCode::kPermissionDenied, "another certificate");
  };
  auto told = question(task, {server("data-0", "127.0.0.11")});
  told.admit = admit;
  EXPECT_TRUE(follow(told));
  auto misled = question(impostor, {server("data-0", "127.0.0.11")});
  misled.orders.digests = {digest_of("anna", "secret")};
  misled.orders.asks_for_users = true;
  misled.admit = admit;
  const auto refused = follow(misled);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, ErrorCode::kPermissionDenied);
  misled.only_asks = true;
  misled.admit = [](const std::string&) { return Result<void>{}; };
  EXPECT_THAT(follow(misled)->sessions, IsEmpty()) << "it was told of a node";
}

TEST_F(HaproxyClientTest, WithoutAWordOnItsCertificateNobodyIsTheProxy) {
  const Task task(identity_.certificate);
  ASSERT_TRUE(task.is_up()) << task.said();
  auto told = question(task, {server("data-0", "127.0.0.11")});
  told.admit = nullptr;
  const auto refused = follow(told);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, ErrorCode::kUnavailable);
}

TEST_F(HaproxyClientTest, NobodyThereIsUnavailable) {
  Question asked{.host = "127.0.0.1", .port = free_port(), .orders = {}};
  const auto answer = follow(asked);
  ASSERT_FALSE(answer);
  EXPECT_EQ(answer.error().code, ErrorCode::kUnavailable);
}

TEST_F(HaproxyClientTest, SilenceEndsAtTheDeadline) {
  asio::io_context io;
  tcp::acceptor silent(io, {asio::ip::make_address("127.0.0.1"), 0});
  Question asked{.host = "127.0.0.1", .port = silent.local_endpoint().port(), .orders = {}};
  const auto answer = follow(asked, 300ms);
  ASSERT_FALSE(answer);
  EXPECT_EQ(answer.error().code, ErrorCode::kDeadlineExceeded);
}

TEST_F(HaproxyClientTest, ConversationsWithOneProxyFollowOneAnother) {
  const Task task(identity_.certificate);
  ASSERT_TRUE(task.is_up()) << task.said();
  asio::io_context io;
  Client client(io, *tls_);
  std::vector<std::string> answers;
  for (int i = 0; i < 10; ++i) {
    client.follow(question(task, {server("data-" + std::to_string(i), "127.0.0.11")}), 5s,
                  [&answers, i](const Result<Answer>& answer) {
                    answers.push_back(answer ? answer->sessions.begin()->first : "refused " + std::to_string(i));
                  });
  }
  io.run();
  EXPECT_THAT(answers, testing::UnorderedElementsAre("data-0", "data-1", "data-2", "data-3", "data-4", "data-5",
                                                     "data-6", "data-7", "refused 8", "refused 9"));
}

}  // namespace
}  // namespace esaas::haproxy

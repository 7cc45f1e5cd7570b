#include "bench/bare_kafka.h"

#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <list>
#include <thread>

#include "core/base/assert.h"

namespace esaas::bench {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using tcp = asio::ip::tcp;

constexpr int kPatienceMs = 60'000;
constexpr std::string_view kAnswer = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{}";

void reported(rd_kafka_t* /*handle*/, const rd_kafka_message_t* message, void* /*opaque*/) {
  ESAAS_ASSERT(message->err == RD_KAFKA_RESP_ERR_NO_ERROR, rd_kafka_err2str(message->err));
  (*static_cast<BareProducer::Acknowledged*>(message->_private))();
}

class Session {
 public:
  Session(asio::io_context& io, tcp::socket socket, BareProducer& producer)
      : io_(io), socket_(std::move(socket)), producer_(producer) {
    socket_.set_option(tcp::no_delay(true));
    read();
  }

 private:
  void read() {
    request_ = {};
    http::async_read(socket_, buffer_, request_, [this](boost::system::error_code ended, std::size_t) {
      if (!ended) producer_.send(acknowledged_);
    });
  }

  void answer() {
    asio::write(socket_, asio::buffer(kAnswer));
    read();
  }

  asio::io_context& io_;
  tcp::socket socket_;
  BareProducer& producer_;
  boost::beast::flat_buffer buffer_;
  http::request<http::string_body> request_;
  BareProducer::Acknowledged acknowledged_ = [this] { asio::post(io_, [this] { answer(); }); };
};

}  // namespace

Result<void> BareProducer::open(const model::KafkaCluster& cluster) {
  ESAAS_TRY(kafka::Properties properties, kafka::impatient_properties_of(cluster, "bare"));
  // As in reconcilers/runtime/kafka/producer.cc.
  properties.insert({{"acks", "all"}, {"linger.ms", "0"}, {"compression.type", "lz4"}, {"retry.backoff.ms", "20"}});
  properties.insert({{"transactional.id", kTopic}, {"transaction.timeout.ms", "600000"}});
  ESAAS_TRY(handle_, kafka::open_handle(RD_KAFKA_PRODUCER, properties, last_error_,
                                        [](rd_kafka_conf_t* conf) { rd_kafka_conf_set_dr_msg_cb(conf, &reported); }));
  if (rd_kafka_init_transactions(handle_.get(), kPatienceMs) != nullptr ||
      rd_kafka_begin_transaction(handle_.get()) != nullptr) {
    return fail(ErrorCode::kUnavailable, "the bare producer has no transaction: " + last_error_);
  }
  return {};
}

void BareProducer::send(Acknowledged& then) {
  const std::string& record = records_[sent_++ % records_.size()];
  const auto code = rd_kafka_producev(handle_.get(), RD_KAFKA_V_TOPIC(kTopic), RD_KAFKA_V_PARTITION(0),
                                      RD_KAFKA_V_VALUE(const_cast<char*>(record.data()), record.size()),
                                      RD_KAFKA_V_OPAQUE(&then), RD_KAFKA_V_END);
  ESAAS_ASSERT(code == RD_KAFKA_RESP_ERR_NO_ERROR, rd_kafka_err2str(code));
}

void BareProducer::poll() { rd_kafka_poll(handle_.get(), 100); }

struct BareServer::Impl {
  explicit Impl(BareProducer& producer) {
    accept(producer);
    serving = std::jthread([this] { io.run(); });
    polling = std::jthread([&producer](const std::stop_token& stop) {
      while (!stop.stop_requested()) producer.poll();
    });
  }

  void accept(BareProducer& producer) {
    acceptor.async_accept([this, &producer](boost::system::error_code ended, tcp::socket socket) {
      if (ended) return;
      sessions.emplace_back(io, std::move(socket), producer);
      accept(producer);
    });
  }

  asio::io_context io{1};
  tcp::acceptor acceptor{io, {asio::ip::address_v4::loopback(), 0}};
  const std::uint16_t port = acceptor.local_endpoint().port();
  std::list<Session> sessions;
  std::jthread serving;
  std::jthread polling;
};

BareServer::BareServer(BareProducer& producer) : impl_(std::make_unique<Impl>(producer)) {}

BareServer::~BareServer() { impl_->io.stop(); }

std::uint16_t BareServer::port() const { return impl_->port; }

}  // namespace esaas::bench

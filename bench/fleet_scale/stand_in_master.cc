#include "bench/fleet_scale/stand_in_master.h"

#include <fmt/format.h>

#include <algorithm>

namespace esaas::bench {

StandInMaster::StandInMaster(MasterBooks books, Socket listener)
    : books_(std::move(books)), listener_(std::move(listener)), acceptor_([this] {
        for (;;) {
          Socket socket = listener_.accept();
          if (socket.descriptor() < 0) return;
          Connection& connection = connections_.emplace_back(std::move(socket));
          connection.thread = std::jthread([this, &connection] { serve(connection.socket); });
        }
      }) {}

StandInMaster::~StandInMaster() {
  listener_.shut_down();
  acceptor_.join();
  for (const Connection& connection : connections_) connection.socket.shut_down();
  for (Connection& connection : connections_) connection.thread.join();
}

void StandInMaster::expect(std::size_t cluster, std::string role) {
  const std::lock_guard lock(mutex_);
  expected_ = {cluster, std::move(role)};
  arrivals_.revive = arrivals_.accept = {};
}

StandInMaster::Arrivals StandInMaster::arrivals() const {
  const std::lock_guard lock(mutex_);
  return arrivals_;
}

void StandInMaster::serve(Socket& socket) {
  while (const auto request = socket.read_message()) {
    if (MasterBooks::Call call; request->head.starts_with("POST /api/v1/scheduler ")) {
      if (call.ParseFromString(request->body)) take(call, socket);
      continue;
    }
    mesos::wire::master::Call call;
    call.ParsePartialFromString(request->body);
    const std::lock_guard lock(books_mutex_);
    const std::string body = books_.answer(call).SerializePartialAsString();
    socket.send(fmt::format("HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n", body.size()));
    socket.send(body);
  }
}

void StandInMaster::take(const MasterBooks::Call& call, const Socket& socket) {
  using Call = MasterBooks::Call;
  std::optional<Expected> offered;
  {
    const std::lock_guard lock(mutex_);
    const auto now = Steady::now();
    if (call.type() == Call::SUBSCRIBE) arrivals_.subscribe = now;
    if (call.type() == Call::RECONCILE && call.reconcile().tasks().empty()) arrivals_.implicit_reconcile = now;
    if (call.type() == Call::ACCEPT && arrivals_.accept < arrivals_.revive) arrivals_.accept = now;
    if (expected_ && std::ranges::count(call.revive().roles(), expected_->role) > 0) {
      arrivals_.revive = now;
      offered.swap(expected_);
    }
  }
  const std::lock_guard lock(books_mutex_);
  if (call.type() == Call::SUBSCRIBE) {
    stream_ = &socket;
    socket.send(
        "HTTP/1.1 200 OK\r\nContent-Type: application/x-protobuf\r\nMesos-Stream-Id: stand-in\r\n"
        "Transfer-Encoding: chunked\r\n\r\n");
  } else {
    socket.send("HTTP/1.1 202 Accepted\r\nContent-Length: 0\r\n\r\n");
  }
  auto events = books_.take(call);
  if (offered) events.push_back(MasterBooks::offers_for(offered->cluster, offered->role));
  std::string chunks;
  for (const MasterBooks::Event& event : events) {
    const std::string record = fmt::format("{}\n{}", event.ByteSizeLong(), event.SerializeAsString());
    chunks += fmt::format("{:x}\r\n{}\r\n", record.size(), record);
  }
  if (stream_ != nullptr) stream_->send(chunks);
}

}  // namespace esaas::bench

#pragma once
// Surveyor: asks the master and every agent for their flags, from time to time and on demand. A few agents are asked at
// once, each with a deadline.
//
// Single-threaded, on the thread of the io_context. That and the OperatorClient outlive it. It may be destroyed at any
// time; nothing is called afterwards.

#include <functional>
#include <memory>

#include <boost/asio/io_context.hpp>

#include "reconcilers/loop/survey.h"
#include "reconcilers/mesos/client/operator_client.h"

namespace esaas::mesos {

class Surveyor {
 public:
  /// Agents are spoken to with the credentials and the TLS of `leader`.
  Surveyor(boost::asio::io_context& io, OperatorClient& master, OperatorClient::Leader leader,
           std::function<Time()> now, std::function<void(std::shared_ptr<const loop::Survey>)> publish);
  ~Surveyor();
  Surveyor(const Surveyor&) = delete;
  Surveyor& operator=(const Surveyor&) = delete;

  /// Surveys now, unless the last survey has only just ended, and from then on at intervals. `done` may be null. It is
  /// also called when the master does not answer, and the last survey stays.
  void refresh(std::function<void()> done);

 private:
  class Impl;
  std::shared_ptr<Impl> impl_;
};

}  // namespace esaas::mesos

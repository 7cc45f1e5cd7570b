#pragma once
// Transport: the Link to a real API server, over the program's HTTP client. It keeps a few connections for requests and
// one for each watch. Credentials are read again each minute and after a 401, so that they may rotate. After a 429 no
// request is sent for as long as the server has asked. On the thread of the io_context.

#include <boost/asio/io_context.hpp>
#include <functional>
#include <memory>

#include "reconcilers/kubernetes/config.h"
#include "reconcilers/kubernetes/watch/link.h"

namespace esaas::kubernetes {

/// What the controller's host does for it.
struct Host {
  std::function<Time()> now;
  std::function<bool()> may_act;    ///< asked before anything is sent
  std::function<void()> turn_soon;  ///< after every answer
};

class Transport final : public Link {
 public:
  /// Destroy it only when the io_context no longer runs.
  Transport(boost::asio::io_context& io, AccessSource source, Host host);
  ~Transport() override;

  void send(Call call, Answer answer) override;
  void watch(std::string target, Reader reader, Answer ended) override;

  /// Empty until the credentials were read.
  [[nodiscard]] HostPort server() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace esaas::kubernetes

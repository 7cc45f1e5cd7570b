#pragma once
// Effects: what intents do to the world once they are durable: calls to the platform, requests to Elasticsearch, orders
// to proxies. One thread.

#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/events/fwd.h"
#include "reconcilers/loop/controller_options.h"
#include "reconcilers/loop/parts/companions.h"
#include "reconcilers/loop/parts/conditions.h"
#include "reconcilers/loop/parts/elasticsearch_requests.h"
#include "reconcilers/loop/parts/journal.h"
#include "reconcilers/loop/platform.h"
#include "reconcilers/loop/ports.h"
#include "reconcilers/loop/repeats.h"

namespace esaas::loop {

class Effects {
 public:
  Effects(const ControllerOptions& options, const Conditions& conditions, Journal& journal, Repeats& repeats,
          ElasticsearchRequests& requests, Companions& companions, Platform& platform, Ports& ports)
      : options_(options),
        conditions_(conditions),
        journal_(journal),
        repeats_(repeats),
        requests_(requests),
        companions_(companions),
        platform_(platform),
        ports_(ports) {}

  /// Performs the intents of one action, `effect` among them, once all that is in the journal now is durable.
  void when_durable(const std::string& name, std::vector<event::Event> intents, Platform::Effect effect);
  /// A plan asks for a repeat in every pass until it sees the effect: one that was just performed is given its time.
  void repeat(const std::string& name, const event::Event& intent, Time now);

 private:
  void perform(const std::string& name, const std::vector<event::Event>& intents, const Platform::Effect& effect);
  void perform_on(const state::Cluster& cluster, const event::Event& intent);

  const ControllerOptions& options_;
  const Conditions& conditions_;
  Journal& journal_;
  Repeats& repeats_;
  ElasticsearchRequests& requests_;
  Companions& companions_;
  Platform& platform_;
  Ports& ports_;
};

}  // namespace esaas::loop

#pragma once
// FakePorts: keeps what the controller asks for, and runs posted functions when told to. One thread.

#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "core/events/event.pb.h"
#include "reconcilers/loop/ports.h"
#include "reconcilers/mesos/scheduler/link.h"

namespace esaas::loop {

class FakePorts : public Ports, public mesos::Link {
 public:
  void subscribe(const std::string& framework_id, const std::vector<std::string>& roles) override;
  void confirm_framework_id() override { ++confirmations; }
  void send(mesos::wire::scheduler::Call call) override { calls.push_back(std::move(call)); }
  void set_roles(const std::vector<std::string>& wanted) override { roles = wanted; }
  void ask_agents() override { ++agents_asked; }
  void update_quota(const std::string& tenant, std::uint64_t seq,
                    const mesos::wire::quota::QuotaConfig& config) override {
    quotas_sent.push_back({tenant, seq, config});
  }
  void ask_quotas() override { ++quotas_asked; }
  void read_failure(FailedTask task) override { failures_asked.push_back(std::move(task)); }
  void elasticsearch_observe(ClusterAddress address, reconcile::Questions questions) override {
    observed.push_back(std::move(address));
    questions_asked.push_back(std::move(questions));
  }
  void elasticsearch_put(ClusterAddress address, event::Event intent) override;
  void elasticsearch_request(ClusterAddress, event::Event intent) override { requests.push_back(std::move(intent)); }
  void proxy_follow(CompanionAddress address, model::ProxyAccess, event::Event intent) override {
    followed.emplace_back(std::move(address), std::move(intent));
  }
  void add_companion_secrets(const model::LaunchInputs&, model::LaunchSpec&) override {}
  void companion_probe(CompanionAddress address, model::HealthCheck) override { probed.push_back(std::move(address)); }
  void add_credentials(const std::string& keys, const model::Place&, model::LaunchSpec& launch) override {
    launch.add_environment()->set_name(keys);
  }
  void copy_start(CopyJob) override {}
  void copy_stop(const std::string&) override {}
  void digest_sign(event::DigestSigned asked) override { digests_asked.push_back(std::move(asked)); }
  void post(std::function<void()> function) override { posted.push_back(std::move(function)); }
  void fatal(const Error& error) override { fatal_errors.push_back(error.detail); }
  void note(std::string_view what, std::vector<std::pair<std::string_view, std::string>> fields) override;

  /// Runs what was posted, and what that posts.
  void run_posted();
  /// Calls of this type so far.
  [[nodiscard]] std::vector<mesos::wire::scheduler::Call> calls_of(mesos::wire::scheduler::Call::Type type) const;

  int starts = 0;
  int confirmations = 0;
  int agents_asked = 0;
  int quotas_asked = 0;
  std::vector<FailedTask> failures_asked;
  struct SentQuota {
    std::string tenant;
    std::uint64_t seq = 0;
    mesos::wire::quota::QuotaConfig config;
  };
  std::vector<SentQuota> quotas_sent;
  std::string framework_id;
  std::vector<std::string> roles;
  std::vector<mesos::wire::scheduler::Call> calls;
  std::vector<ClusterAddress> observed;
  std::vector<reconcile::Questions> questions_asked;
  std::vector<event::Event> puts;
  std::vector<event::Event> requests;
  std::vector<std::pair<CompanionAddress, event::Event>> followed;
  std::vector<CompanionAddress> probed;
  std::vector<event::DigestSigned> digests_asked;
  std::deque<std::function<void()>> posted;
  std::vector<std::string> fatal_errors;
  std::vector<std::string> notes;
};

}  // namespace esaas::loop

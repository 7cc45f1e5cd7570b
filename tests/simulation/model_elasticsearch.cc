#include "tests/simulation/model_elasticsearch.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/assert.h"
#include "core/model/upgrade_path.h"

namespace esaas::simulation {

using State = ElasticsearchProcess::State;

bool work_together(const model::Version& one, const model::Version& other) {
  const auto text = [](const model::Version& v) { return fmt::format("{}.{}.{}", v.major, v.minor, v.patch); };
  if (one == other) return true;
  const auto [older, newer] = std::minmax(one, other);
  return model::upgrade_path(text(older), text(newer)).kind == model::UpgradeKind::kRolling;
}

ModelElasticsearch::ModelElasticsearch(test::SimulationClock& clock, test::Prng prng, ElasticsearchTimings timings)
    : clock_(clock), prng_(prng), timings_(timings) {}

void ModelElasticsearch::start(const std::string& process, ElasticsearchLaunch launch, const std::string& volume) {
  if (is_sealed_) return;
  // A new, empty node is part of the shape that a person asked for.
  if (crashed_.erase(volume) != 0 || !directories_.contains(volume)) {
    record([=](ModelElasticsearch& model) {
      ElasticsearchLaunch same = launch;  // a supervisor upgrades nothing
      if (model.directories_.contains(volume)) same.version = model.directories_.at(volume).version;
      // Nobody restarts the others to tell them a new node's address.
      for (const auto& [id, other] : model.processes_) {
        if (!model.directories_.contains(volume) && other.launch.cluster == same.cluster)
          same.seed_hosts.push_back(other.launch.transport_address());
      }
      if (model.running_on(volume) == nullptr) model.start(process, std::move(same), volume);
    });
  }
  ESAAS_ASSERT(!processes_.contains(process), "a process is started once");
  ElasticsearchProcess& started = processes_[process];
  started.id = process;
  started.volume = volume;
  started.minimum_master_nodes = launch.minimum_master_nodes;
  started.launch = std::move(launch);
  started.node_id = fmt::format("{:016x}", prng_.next());
  clock_.after(prng_.between(timings_.start_min, timings_.start_max), [this, process] { came_up(process); });
}

void ModelElasticsearch::came_up(const std::string& process) {
  const auto found = processes_.find(process);
  if (found == processes_.end() || found->second.state != State::kStarting) return;
  ElasticsearchProcess& started = found->second;
  if (!started.launch.refusal.empty()) return end(process, true, std::string(started.launch.refusal));
  for (const auto& [id, other] : processes_) {
    if (id == process || other.state == State::kStarting) continue;
    if (other.volume == started.volume) {
      return end(process, true, "failed to obtain node lock, is the following location writable?");
    }
    if (other.launch.host == started.launch.host && (other.launch.http_port == started.launch.http_port ||
                                                     other.launch.transport_port == started.launch.transport_port)) {
      return end(process, true, "BindException[Address already in use]");
    }
  }
  DataDirectory& directory = directories_[started.volume];
  if (started.launch.version < directory.version) {
    return end(process, true, "cannot downgrade a node from a later version");
  }
  directory.version = started.launch.version;
  if (started.launch.version.major >= 5) {
    if (directory.node_id.empty()) directory.node_id = started.node_id;
    started.node_id = directory.node_id;
  }
  started.state = State::kUp;
  reconsider(started.launch.cluster);
}

ElasticsearchProcess* ModelElasticsearch::running_on(const std::string& volume) {
  const auto found = std::ranges::find_if(processes_, [&](const auto& one) { return one.second.volume == volume; });
  return found == processes_.end() ? nullptr : &found->second;
}

void ModelElasticsearch::leave_cluster(const ElasticsearchProcess& process) {
  ElectedCluster* cluster = cluster_of(process.launch.cluster, process.node_id);
  if (cluster == nullptr) return;
  cluster->close_connections(process.node_id);
  detect_later(process.launch.cluster, timings_.fault_detection);
  member_ended_();
}

void ModelElasticsearch::stop(const std::string& process) {
  const auto found = processes_.find(process);
  if (is_sealed_ || found == processes_.end() || found->second.state == State::kStopping) return;
  found->second.state = State::kStopping;
  leave_cluster(found->second);
  clock_.after(prng_.between(timings_.stop_min, timings_.stop_max), [this, process] { end(process, false, ""); });
}

void ModelElasticsearch::record_drain(const std::string& process) {
  const auto found = processes_.find(process);
  if (is_sealed_ || found == processes_.end()) return;
  record([volume = found->second.volume](ModelElasticsearch& model) {
    const bool is_first_fault = model.clock_.now() <= model.sealed_at_ + Duration{1};
    const ElasticsearchProcess* running = model.running_on(volume);
    if (running != nullptr && !is_first_fault) model.stop(std::string(running->id));
  });
}

void ModelElasticsearch::kill(const std::string& process) {
  const auto found = processes_.find(process);
  if (is_sealed_ || found == processes_.end()) return;
  if (found->second.state != State::kStopping) {
    crashed_.insert(found->second.volume);
    record([volume = found->second.volume](ModelElasticsearch& model) {
      if (const ElasticsearchProcess* running = model.running_on(volume)) model.kill(std::string(running->id));
    });
  }
  end(process, false, "killed");
}

void ModelElasticsearch::end(const std::string& process, bool failed, const std::string& why) {
  const auto found = processes_.find(process);
  if (found == processes_.end()) return;
  if (failed && !is_sealed_) crashed_.insert(found->second.volume);  // so that its next start is on the tape too
  leave_cluster(found->second);
  processes_.erase(found);
  tell_exit({process, failed, why});
}

/// Later, so that nobody is called from within their own call.
void ModelElasticsearch::tell_exit(ProcessExit exit) {
  clock_.after(Duration{0}, [this, exit = std::move(exit)] { exited_(exit); });
}

void ModelElasticsearch::destroy_volume(const std::string& volume) {
  const auto found = directories_.find(volume);
  if (is_sealed_ || found == directories_.end()) return;
  for (auto& [name, clusters] : clusters_) {
    for (const auto& cluster : clusters) {
      const auto member = std::ranges::find_if(
          cluster->members(), [&](const auto& entry) { return entry.second.directory == &found->second; });
      if (member == cluster->members().end()) continue;
      const std::string id = member->first;  // a copy: the member goes
      cluster->remove(id);
      detect_later(name, timings_.fault_detection);
    }
  }
  directories_.erase(found);
}

void ModelElasticsearch::set_isolated(const std::string& host, bool isolated) {
  if (is_sealed_ || isolated == isolated_.contains(host)) return;
  record([=](ModelElasticsearch& model) { model.set_isolated(host, isolated); });
  if (isolated) {
    isolated_.insert(host);
  } else {
    isolated_.erase(host);
  }
  for (const auto& [id, process] : processes_) {
    if (process.launch.host != host || process.state != State::kUp) continue;
    if (ElectedCluster* cluster = cluster_of(process.launch.cluster, process.node_id)) {
      cluster->set_responsive(process.node_id, !isolated);
      if (!isolated) tell_settings(*cluster);
    }
    detect_later(process.launch.cluster, isolated ? timings_.partition_detection : timings_.fault_detection);
  }
}

void ModelElasticsearch::set_paused(const std::string& volume, bool paused) {
  if (is_sealed_) return;
  record([=](ModelElasticsearch& model) { model.set_paused(volume, paused); });
  ElasticsearchProcess* process = running_on(volume);
  if (process == nullptr || process->state == State::kStopping || std::exchange(process->is_paused, paused) == paused)
    return;
  if (ElectedCluster* cluster = cluster_of(process->launch.cluster, process->node_id))
    cluster->set_responsive(process->node_id, !paused);
  detect_later(process->launch.cluster, paused ? timings_.partition_detection : timings_.fault_detection);
}

void ModelElasticsearch::replay(const FaultTape& tape, test::Prng prng) {
  prng_ = prng;
  for (const auto& [name, all] : clusters_) {
    for (const auto& cluster : all) {
      std::set<std::string> indices;
      for (const auto& [index, settings] : cluster->metadata().indices) indices.insert(index);
      cluster->set_initial_shards(indices, {});
    }
  }
  is_sealed_ = true;
  sealed_at_ = clock_.now();
  for (const auto& entry : tape) {
    if (entry.first <= clock_.now()) continue;
    clock_.at(entry.first, [this, action = entry.second] {
      is_sealed_ = false;
      action(*this);
      is_sealed_ = true;
    });
  }
}

void ModelElasticsearch::set_silent(const std::string& cluster, bool silent) {
  if (silent) {
    silent_.insert(cluster);
  } else {
    silent_.erase(cluster);
  }
}

bool ModelElasticsearch::write_document(const std::string& cluster, const std::string& index) {
  ElectedCluster* led = led_cluster(cluster);
  if (is_sealed_ || led == nullptr) return false;
  record([=](ModelElasticsearch& model) { model.write_document(cluster, index); });
  return led->write_document(index);
}

bool ModelElasticsearch::set_closed(const std::string& cluster, const std::string& index, bool closed) {
  ElectedCluster* led = led_cluster(cluster);
  if (is_sealed_ || led == nullptr || !(closed ? led->close_index(index) : led->open_index(index))) return false;
  record([=](ModelElasticsearch& model) { model.set_closed(cluster, index, closed); });
  return true;
}

bool ModelElasticsearch::delete_index(ElectedCluster& cluster, const std::string& index) {
  if (!cluster.delete_index(index)) return false;
  for (auto& [volume, directory] : directories_) {
    if (!volume.starts_with(cluster.name() + ".")) continue;
    std::erase_if(directory.copies, [&](const auto& copy) { return copy.first.index == index; });
  }
  writes_[cluster.name()].forget(index);
  return true;
}

void ModelElasticsearch::forget(const std::string& cluster) {
  snapshots_.erase(cluster);
  writes_[cluster].forget();
}

ElectedCluster* ModelElasticsearch::led_cluster(const std::string& name) const {
  const auto found = clusters_.find(name);
  if (found == clusters_.end()) return nullptr;
  for (const auto& cluster : found->second) {
    if (!cluster->master().empty()) return cluster.get();
  }
  return nullptr;
}

std::size_t ModelElasticsearch::masters_of(const std::string& name) const {
  const auto found = clusters_.find(name);
  if (found == clusters_.end()) return 0;
  return static_cast<std::size_t>(
      std::ranges::count_if(found->second, [](const auto& cluster) { return !cluster->master().empty(); }));
}

std::vector<std::string> ModelElasticsearch::last_copies_on(const std::string& cluster,
                                                            const std::string& volume) const {
  std::vector<std::string> last;
  const auto here = directories_.find(volume);
  if (here == directories_.end() || !writes_.contains(cluster)) return last;
  const AcknowledgedWrites& writes = writes_.at(cluster);
  for (const auto& [key, copy] : here->second.copies) {
    if (writes.missing_in(key, {}).empty() || !writes.missing_in(key, copy.documents).empty()) continue;
    const bool elsewhere = std::ranges::any_of(processes_, [&](const auto& entry) {
      const ElasticsearchProcess& process = entry.second;
      if (process.launch.cluster != cluster || process.volume == volume) return false;
      if (process.state != State::kUp) return false;
      const auto directory = directories_.find(process.volume);
      if (directory == directories_.end()) return false;
      const auto other = directory->second.copies.find(key);
      return other != directory->second.copies.end() && writes.missing_in(key, other->second.documents).empty();
    });
    if (!elsewhere) last.push_back(key.name());
  }
  return last;
}

std::map<ShardKey, Documents> ModelElasticsearch::missing_from(const std::string& cluster,
                                                               const std::set<std::string>& volumes) const {
  std::map<ShardKey, Documents> missing;
  if (!writes_.contains(cluster)) return missing;
  for (const auto& [key, shard] : writes_.at(cluster).shards()) {
    Documents rest = shard.documents;
    for (const std::string& volume : volumes) {
      const auto directory = directories_.find(volume);
      if (directory != directories_.end() && directory->second.copies.contains(key))
        rest = rest.without(directory->second.copies.at(key).documents);
    }
    if (!rest.empty()) missing.emplace(key, std::move(rest));
  }
  return missing;
}

}  // namespace esaas::simulation

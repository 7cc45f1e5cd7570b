#include "core/model/platforms.h"

#include <algorithm>

#include "core/base/hash.h"

namespace esaas::model {

const ScheduledPlatform* Platforms::find(std::string_view name) const {
  const auto found = std::ranges::find(scheduled, name, &ScheduledPlatform::name);
  return found == scheduled.end() ? nullptr : &*found;
}

std::vector<std::string> Platforms::names() const {
  std::vector<std::string> all;
  if (has_mesos) all.emplace_back(kMesos);
  for (const ScheduledPlatform& one : scheduled) all.push_back(one.name);
  return all;
}

bool Platforms::has_snapshot_folder(std::string_view name) const {
  const ScheduledPlatform* platform = find(name);
  return platform == nullptr || platform->has_snapshot_folder;
}

bool Platforms::reach_each_other(std::string_view one, std::string_view other) const {
  const auto lists = [this](std::string_view from, std::string_view to) {
    return find(from) != nullptr && std::ranges::contains(find(from)->reaches, to);
  };
  return one == other || lists(one, other) || lists(other, one);
}

std::string agent_id_on(std::string_view platform, std::string_view machine) {
  return std::string(machine) + "@" + std::string(platform);
}

Place unscheduled_place(std::string_view platform, const Resources& resources) {
  Place place;
  place.set_agent_id(agent_id_on(platform, ""));
  place.set_hostname(std::string(platform));
  place.set_http_port(kHttpPort);
  place.set_transport_port(kTransportPort);
  *place.mutable_resources() = resources;
  return place;
}

std::string short_digest(std::string_view text) { return to_hex(to_bytes(blake2b_256(text)).substr(0, 6)); }

std::string label_with_digest(std::string stem, std::string_view of) {
  constexpr std::size_t kStemMax = 50;  // of 63 characters
  stem.resize(std::min(stem.size(), kStemMax));
  std::ranges::replace(stem, '.', '-');
  return stem + "-" + short_digest(of);
}

std::string namespace_of(std::string_view prefix, std::string_view tenant) {
  std::string name = std::string(prefix) + "-" + std::string(tenant);
  return tenant.contains('.') ? label_with_digest(std::move(name), tenant) : name;
}

void set_platform(ClusterSpec& spec, std::string_view name) {
  if (name == kMesos) return spec.clear_platform();
  spec.set_platform(std::string(name));
}

}  // namespace esaas::model

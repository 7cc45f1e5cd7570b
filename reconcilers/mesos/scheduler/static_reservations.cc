#include "reconcilers/mesos/scheduler/static_reservations.h"

#include <algorithm>

#include "reconcilers/mesos/protocol/resources.h"

namespace esaas::mesos {
namespace {

using wire::Resource;

constexpr std::string_view kBelow = "/static";

bool has_range(const Resource& shown, const wire::Value::Range& wanted) {
  return std::ranges::any_of(shown.ranges().range(), [&](const auto& range) {
    return range.begin() <= wanted.begin() && wanted.end() <= range.end();
  });
}

bool has_room(const Resource& shown, const Resource& wanted) {
  if (wanted.type() == wire::Value::SCALAR) return shown.scalar().value() >= wanted.scalar().value();
  return std::ranges::all_of(wanted.ranges().range(), [&](const auto& range) { return has_range(shown, range); });
}

}  // namespace

std::string refining_role(std::string_view role) { return std::string(role) + std::string(kBelow); }

bool is_refining(std::string_view role) { return role.ends_with(kBelow); }

std::string_view tenant_role(std::string_view role) { return role.substr(0, role.find('/')); }

bool is_static(const Resource& resource) {
  return !resource.reservations().empty() && resource.reservations(0).type() == Resource::ReservationInfo::STATIC;
}

bool is_static_and_free(const Resource& resource) {
  return is_static(resource) && resource.reservations_size() == 1 && !resource.disk().has_persistence();
}

void lay_on_static(Resource& wanted, std::string_view place, const wire::Offer& offer) {
  if (!is_refining(offer.allocation_info().role())) return;
  const Resource* below = nullptr;
  for (const Resource& shown : offer.resources()) {
    if (shown.name() != wanted.name() || shown.has_revocable() || shown.disk().has_source()) continue;
    if (!place.empty() && reservation_label(shown, "place") == place) {
      below = &shown;
      break;
    }
    if (below == nullptr && is_static_and_free(shown) && has_room(shown, wanted)) below = &shown;
  }
  if (below != nullptr && is_static(*below)) *wanted.add_reservations() = below->reservations(0);
}

}  // namespace esaas::mesos

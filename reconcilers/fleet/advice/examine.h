#pragma once
// examine: runs every check on what is known of one cluster. Pure, thread-safe.

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include <functional>
#include <optional>

#include "core/signals/sample.h"
#include "core/state/state.pb.h"
#include "reconcilers/fleet/advice/inspection.h"

namespace esaas::advice {

/// How far back checks read samples.
inline constexpr Duration kSampleSpan = std::chrono::days{7};
/// An older inspection is ignored.
inline constexpr Duration kInspectionLifetime = std::chrono::hours{13};
/// Rates need two inspections at least this far apart.
inline constexpr Duration kRateSpanMin = std::chrono::minutes{10};

using MonthlyCost = std::function<std::optional<double>(const state::Cluster&)>;

struct Input {
  const state::Cluster& cluster;
  const state::Tenant* tenant = nullptr;
  const Inspection* inspection = nullptr;
  const Inspection* previous = nullptr;
  std::span<const signals::Sample> samples = {};  ///< oldest first, none after `now`
  Time now;
  MonthlyCost monthly_cost = {};  ///< may be empty
  std::string currency = {};
};

enum class Severity : std::uint8_t { kCritical, kWarning, kInfo };
std::string_view to_string(Severity severity);

struct Finding {
  std::string check;
  std::string subject;  ///< "cluster", "indices" or "group NAME"; unique within the check
  Severity severity = Severity::kInfo;
  std::string title = {};
  std::string cause = {};
  std::vector<model::Figure> figures = {};
  std::string remedy = {};
  std::optional<model::Request> repair = {};
};

struct Report {
  std::vector<Finding> findings = {};        ///< the most severe first
  std::vector<std::string> not_judged = {};  ///< checks that lacked data, or wait for a change to end
};

Report examine(const Input& input);

boost::json::object to_json(const Finding& finding);
/// [{name, area, title}]
boost::json::array checks_json();

}  // namespace esaas::advice

#pragma once
// TimeZone: the clock that people of a place live by, from the system's IANA database (tzdata), which is read once for
// each zone. A zone that it lacks comes from ICU's older copy. Immutable; thread-safe.

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/time.h"

namespace esaas {

class TimeZone {
 public:
  /// By a name of that database, such as Asia/Shanghai or UTC. kInvalidArgument: there is none.
  static Result<TimeZone> find(std::string_view name);

  /// The same zone by ICU's copy, which updates of tzdata do not change.
  [[nodiscard]] TimeZone with_built_in_rules() const;

  /// As the database writes it.
  [[nodiscard]] const std::string& name() const { return name_; }
  /// How much later than UTC its clocks are at that moment.
  [[nodiscard]] Duration offset_at(Time time) const;
  /// When that offset changes next; nothing: never.
  [[nodiscard]] std::optional<Time> next_transition(Time after) const;
  /// What its clocks show, to the second, as spreadsheets read it: 2026-12-22 13:40:12.
  [[nodiscard]] std::string clock_text(Time time) const;

 private:
  struct Rules;
  TimeZone(std::string name, std::shared_ptr<const Rules> rules);

  std::string name_;
  std::shared_ptr<const Rules> rules_;
};

}  // namespace esaas

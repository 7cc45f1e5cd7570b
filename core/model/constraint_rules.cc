#include "core/model/constraint_rules.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace esaas::model {
namespace {

bool matches(const ConstraintSubject& subject) {
  return re2::RE2::FullMatch({subject.value->data(), subject.value->size()}, *subject.pattern);
}

bool has_pattern(const ConstraintSubject& subject) { return subject.pattern != nullptr && subject.pattern->ok(); }

constexpr std::array kRules{
    ConstraintRule{
        CONSTRAINT_OPERATOR_LIKE, "like", "Nodes go only where the value matches the pattern.",
        [](const ConstraintSubject& subject) { return has_pattern(subject) && subject.value && matches(subject); },
        false},
    ConstraintRule{
        CONSTRAINT_OPERATOR_UNLIKE, "unlike", "Nodes keep away from values that match the pattern.",
        [](const ConstraintSubject& subject) { return has_pattern(subject) && (!subject.value || !matches(subject)); },
        false},
    ConstraintRule{CONSTRAINT_OPERATOR_UNIQUE, "unique",
                   "No two nodes may share a value, so they do not fail together.",
                   [](const ConstraintSubject& subject) { return subject.value && subject.here == 0; }, true},
    ConstraintRule{CONSTRAINT_OPERATOR_GROUP_BY, "group_by",
                   "Nodes are spread evenly: none is added to a value while another one has fewer.",
                   [](const ConstraintSubject& subject) {
                     if (!subject.constraint.value().empty() && !subject.number) return false;
                     return subject.value && subject.here <= subject.least;
                   },
                   true},
    ConstraintRule{CONSTRAINT_OPERATOR_CLUSTER, "cluster", "All nodes must be on agents with the same value.",
                   [](const ConstraintSubject& subject) {
                     if (!subject.value) return false;
                     if (!subject.constraint.value().empty()) return *subject.value == subject.constraint.value();
                     return !subject.of_the_first || *subject.value == *subject.of_the_first;
                   },
                   true},
    ConstraintRule{CONSTRAINT_OPERATOR_MAX_PER, "max_per", "Limits how many nodes share a value and can fail together.",
                   [](const ConstraintSubject& subject) {
                     return subject.value && subject.number && subject.here < *subject.number;
                   },
                   true},
};

}  // namespace

const std::span<const ConstraintRule> kConstraintRules = kRules;

const ConstraintRule* rule_of(ConstraintOperator constraint_operator) {
  const auto found = std::ranges::find(kRules, constraint_operator, &ConstraintRule::operator_);
  return found == kRules.end() ? nullptr : &*found;
}

std::optional<std::uint32_t> number_of(const Constraint& constraint) {
  const std::string& text = constraint.value();
  std::uint32_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc{} && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

std::optional<std::string_view> value_at(const Place& place, std::string_view attribute) {
  const auto unless_empty = [](std::string_view value) { return value.empty() ? std::nullopt : std::optional(value); };
  if (attribute == "hostname" || attribute == "@hostname") return unless_empty(place.hostname());
  if (attribute == "@zone") return unless_empty(place.zone());
  if (attribute == "@region") return unless_empty(place.region());
  const auto found = std::ranges::find(place.attributes(), attribute, &Label::key);
  if (found == place.attributes().end()) return std::nullopt;
  return found->value();
}

}  // namespace esaas::model

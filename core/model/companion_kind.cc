#include "core/model/companion_kind.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>

#include "core/model/engine.h"

namespace esaas::model {

bool CompanionParameter::accepts(const std::string& value) const {
  // YAML and JavaScript also end a line at the separators of Unicode.
  static const re2::RE2 one_line(R"([^\p{Cc}\p{Zl}\p{Zp}]*)");
  return re2::RE2::FullMatch(value, one_line) && re2::RE2::FullMatch(value, re2::RE2(pattern, re2::RE2::Quiet));
}

bool CompanionKind::works_with(std::string_view engine) const {
  const std::string whole = fmt::format("{} {}.", engine_product(engine), engine_number(engine));
  return engines.empty() || std::ranges::any_of(engines, [&](const std::string& one) {
           return whole.starts_with(one + ".") || whole.starts_with(one + " ");
         });
}

const CompanionKind* find_companion_kind(const CompanionCatalogue* catalogue, std::string_view name) {
  if (catalogue == nullptr) return nullptr;
  const auto found = std::ranges::find(catalogue->kinds, name, &CompanionKind::name);
  return found == catalogue->kinds.end() ? nullptr : &*found;
}

const KafkaCluster* find_kafka(const CompanionCatalogue* catalogue, std::string_view name) {
  if (catalogue == nullptr) return nullptr;
  const auto found = std::ranges::find(catalogue->kafkas, name, &KafkaCluster::name);
  return found == catalogue->kafkas.end() ? nullptr : &*found;
}

}  // namespace esaas::model

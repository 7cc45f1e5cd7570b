#pragma once
// The names and patterns by which a request selects indices, and how much searching they may cost. Pure.

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

using NamesOrPatterns = google::protobuf::RepeatedPtrField<std::string>;

inline constexpr std::string_view kAllIndices = "_all";

/// '*' stands for any text.
inline bool has_wildcard(std::string_view name) { return name.contains('*'); }

class IndexPatterns {
 public:
  /// None at all, or kAllIndices among them: every name.
  explicit IndexPatterns(const NamesOrPatterns& given);
  explicit IndexPatterns(std::string_view one) { add(one); }

  /// One look-up for all plain names, and time linear in `name` for each pattern.
  [[nodiscard]] bool match(std::string_view name) const;
  /// By its own name, an alias, or its data stream.
  [[nodiscard]] bool select(const IndexInfo& index) const;

 private:
  void add(std::string_view given);

  std::set<std::string, std::less<>> names_;
  std::vector<std::string> patterns_;  // without two stars in a row
};

/// Each pattern is tried on each name and alias, on a thread that serves all tenants. Why that is too much work;
/// nothing: it is not.
std::optional<std::string> refuse_costly_patterns(const NamesOrPatterns& given, const Observation& seen);
/// The same for a running operation, which shares the limit with the tenant's that started before it.
/// Precondition: the view has a fresh observation.
std::optional<std::string> refuse_costly_patterns(const NamesOrPatterns& given, const View& view,
                                                  const state::Operation& operation);

}  // namespace esaas::reconcile

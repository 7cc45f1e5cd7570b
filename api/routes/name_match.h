#pragma once
// NameMatch: finds what somebody typed within names, in any letter case. Pure.

#include <cstdint>
#include <string>
#include <string_view>

namespace esaas::api {

class NameMatch {
 public:
  /// Best first.
  enum class Rank : std::uint8_t { kWhole, kPrefix, kPart, kNone };

  /// Nothing typed is in every name.
  explicit NameMatch(std::string_view typed);

  [[nodiscard]] Rank rank(std::string_view name) const;
  [[nodiscard]] bool finds(std::string_view name) const { return text_.empty() || rank(name) != Rank::kNone; }
  /// Without surrounding spaces, case-folded.
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string text_;
};

}  // namespace esaas::api

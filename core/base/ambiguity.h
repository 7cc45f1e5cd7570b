#pragma once
// Input that has always been read in one way, and that its author may well have meant in another. Pure.

#include <boost/json/value.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace esaas {

struct Ambiguity {
  std::string text;
  std::vector<std::string> choices;  ///< unambiguous spellings; the first is how `text` is read
  std::string field = {};

  [[nodiscard]] std::string refusal() const;
  [[nodiscard]] std::string warning() const;
};

/// 90M: minutes here, months in Elasticsearch's date math.
std::optional<Ambiguity> ambiguous_age(std::string_view text);

/// Of a query parameter or a member of a request, whose name says whether it is an age or a time zone.
std::optional<Ambiguity> ambiguity_of(std::string_view name, std::string_view text);

/// Of a request's body, except where users choose the names, as in labels and templates.
std::vector<Ambiguity> ambiguities_in(const boost::json::value& body);

}  // namespace esaas

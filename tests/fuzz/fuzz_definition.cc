// Fuzzes a cluster's definition as a merge patch and as a file.

#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "core/base/proto_json.h"
#include "core/definition/forms.h"
#include "core/definition/merging.h"

extern "C" int fuzz_definition(const std::uint8_t* data, std::size_t size) {
  using namespace esaas;
  const auto sent = parse_json({reinterpret_cast<const char*>(data), size});
  if (!sent || !sent->is_object()) return 0;
  const boost::json::object now = boost::json::parse(R"({"name": "books", "labels": [{"key": "team", "value": "web"}],
    "spec": {"version": "7.17.28", "node_groups": [{"name": "data", "count": 3, "settings": [{"key": "a.b", "value": "1"}]}]},
    "companions": [{"name": "stats", "count": 1}], "lifecycle": [{"indices": "logs"}]})")
                                      .as_object();
  static_cast<void>(definition::listed(definition::with_patch(now, state::Tenant{}, *sent)).has_value());
  if (const auto file = definition::listed(sent->get_object()))
    static_cast<void>(definition::with_file(now, *file).size());
  return 0;
}

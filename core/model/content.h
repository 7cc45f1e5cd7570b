#pragma once
// Declared content as people write it, with each body as an object instead of as text. Pure.

#include <boost/json/value.hpp>

#include <optional>
#include <string>
#include <string_view>

#include "core/model/model.pb.h"

namespace esaas::model {

using ContentItems = google::protobuf::RepeatedPtrField<ContentItem>;

/// "index_template".
std::string name_of(ContentKind kind);
/// "index_template logs".
std::string title_of(const ContentItem& item);
/// Null when there is none of that kind and name.
const ContentItem* find_item(const ContentItems& items, const ContentItem& like);
void sort_items(ContentItems& items);

/// Of a list of items as to_json gives it.
void bodies_to_objects(boost::json::value& items);
/// The item's body; null if it is no JSON.
boost::json::value body_of(const ContentItem& item);

inline bool is_file(const ContentItem& item) { return item.kind() == CONTENT_KIND_FILE; }
inline bool is_query(const ContentItem& item) { return item.kind() == CONTENT_KIND_QUERY; }
/// It is put and read through the engine's API.
inline bool is_in_engine(const ContentItem& item) { return !is_file(item) && !is_query(item); }
/// The name of the declared file that nodes find at this path of their configuration. Nothing: none can be there.
std::optional<std::string_view> file_at(std::string_view path);

ContentItems files_in(const ContentItems& items);
/// The files among `others` are added, or replace those of their names.
ContentItems with_files_of(ContentItems items, const ContentItems& others);
bool are_equal(const ContentItems& some, const ContentItems& others);

}  // namespace esaas::model

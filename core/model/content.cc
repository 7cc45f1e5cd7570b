#include "core/model/content.h"

#include <algorithm>
#include <array>
#include <tuple>

#include "core/base/proto_json.h"
#include "core/base/text.h"

namespace esaas::model {
namespace {

auto order_of(const ContentItem& item) {
  return std::tuple(!is_file(item), item.kind(), std::string_view(item.name()));
}

}  // namespace

std::string name_of(ContentKind kind) {
  return lower_case(ContentKind_Name(kind)).substr(std::string_view("content_kind_").size());
}

std::string title_of(const ContentItem& item) { return name_of(item.kind()) + " " + item.name(); }

const ContentItem* find_item(const ContentItems& items, const ContentItem& like) {
  const auto found = std::ranges::find(items, order_of(like), order_of);
  return found == items.end() ? nullptr : &*found;
}

std::optional<std::string_view> file_at(std::string_view path) {
  constexpr std::string_view kFolder = "analysis/";
  // Also in launch/node_files.cc. No file of an engine's own configuration has such an ending.
  constexpr std::array<std::string_view, 5> kLinkedAtTheTop{".txt", ".dic", ".dict", ".csv", ".syn"};
  if (path.starts_with(kFolder)) {
    path.remove_prefix(kFolder.size());
  } else if (std::ranges::none_of(kLinkedAtTheTop, [&](std::string_view ending) { return path.ends_with(ending); })) {
    return std::nullopt;
  }
  return path.contains('/') ? std::nullopt : std::optional(path);
}

ContentItems files_in(const ContentItems& items) {
  ContentItems files;
  for (const ContentItem& item : items) {
    if (is_file(item)) *files.Add() = item;
  }
  return files;
}

ContentItems with_files_of(ContentItems items, const ContentItems& others) {
  for (const ContentItem& file : files_in(others)) {
    const auto known = std::ranges::find(items, order_of(file), order_of);
    *(known == items.end() ? items.Add() : &*known) = file;
  }
  sort_items(items);
  return items;
}

bool are_equal(const ContentItems& some, const ContentItems& others) {
  return std::ranges::equal(some, others, [](const ContentItem& a, const ContentItem& b) {
    return order_of(a) == order_of(b) && a.body() == b.body();
  });
}

void sort_items(ContentItems& items) { std::ranges::sort(items, {}, order_of); }

void bodies_to_objects(boost::json::value& items) {
  for (boost::json::value& item : items.as_array()) {
    if (auto parsed = parse_json(item.at("body").as_string())) item.at("body") = std::move(*parsed);
  }
}

boost::json::value body_of(const ContentItem& item) { return parse_json(item.body()).value_or(nullptr); }

}  // namespace esaas::model

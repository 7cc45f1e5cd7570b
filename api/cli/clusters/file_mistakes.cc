#include "api/cli/clusters/file_mistakes.h"

#include <boost/json/array.hpp>

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <utility>

#include "api/cli/output.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// Each costs a request.
constexpr std::size_t kMistakesMax = 200;

/// For a member that a cluster cannot lack, so that those after it are looked at too.
const json::value* stand_in_for(std::string_view member) {
  static const json::object kResources{{"cpus_milli", 500}, {"mem_mib", 1024}, {"disk_mib", 1024}};
  static const json::object kStandIns{{"name", "stand-in"},
                                      {"tenant", "stand-in"},
                                      {"roles", json::array{"master", "data"}},
                                      {"count", 1},
                                      {"resources", kResources}};
  return kResources.contains(member) ? kResources.if_contains(member) : kStandIns.if_contains(member);
}

bool is_at_or_below(std::string_view path, std::string_view above) {
  if (above.empty()) return true;
  return path.starts_with(above) &&
         (path.size() == above.size() || path[above.size()] == '.' || path[above.size()] == '[');
}

std::string joined_path(const std::string& above, std::string_view rest) {
  if (rest.starts_with('.')) rest.remove_prefix(1);
  return above + (above.empty() || rest.empty() || rest.starts_with('[') ? "" : ".") + std::string(rest);
}

/// A body from which mistakes are taken out. Its items move up then, and the file's do not.
class MendedBody {
 public:
  /// What a field of the body as it is now stands for.
  struct Spot {
    std::string path = {};           ///< before anything was taken out
    std::string path_by_key = {};    ///< of a setting or label, which a file may have as {key: value}
    json::object* holder = nullptr;  ///< null: the field is an item, or lies below what is missing
    std::string member = {};
    json::array* list = nullptr;  ///< the innermost on its way
    std::string list_path = {};
    std::size_t index = 0;
  };

  explicit MendedBody(json::object& body) : body_(body) {}

  Spot find(std::string_view field) {
    Spot spot;
    json::object* object = &body_;
    json::value* value = nullptr;
    while (!field.empty()) {
      const std::size_t end = std::min(field.find_first_of(".[", 1), field.size());
      std::string_view step = field.substr(0, end);
      field.remove_prefix(end);
      if (step.starts_with('[')) {
        value = enter_item(step, value, spot);
      } else {
        if (step.starts_with('.')) step.remove_prefix(1);
        spot.path = joined_path(spot.path, step);
        spot.holder = object;
        spot.member = step;
        value = object == nullptr ? nullptr : object->if_contains(step);
      }
      object = value == nullptr ? nullptr : value->if_object();
    }
    return spot;
  }

  /// A field that is refused again gets a stand-in, and then its item goes. False: nothing is left to try.
  bool mend(const Spot& spot) {
    int& tries = tries_[spot.path];
    if (spot.holder != nullptr && spot.path_by_key.empty()) {
      if (tries++ == 0 && spot.holder->erase(spot.member) != 0) return true;
      if (const json::value* stand_in = stand_in_for(spot.member); stand_in != nullptr && tries <= 2) {
        (*spot.holder)[spot.member] = *stand_in;
        tries = 2;
        return true;
      }
    }
    if (spot.list == nullptr) return false;
    const std::size_t original = original_index(spot.list_path, spot.index);
    taken_out_[spot.list_path].insert(original);
    spot.list->erase(spot.list->begin() + spot.index);
    return true;
  }

  /// It may be refused only for what was done to it or within it.
  [[nodiscard]] bool has_touched(const std::string& path) const {
    return std::ranges::any_of(tries_, [&](const auto& one) { return is_at_or_below(one.first, path); });
  }

 private:
  std::size_t original_index(const std::string& list_path, std::size_t index) {
    for (const std::size_t gone : taken_out_[list_path]) index += gone <= index ? 1 : 0;
    return index;
  }

  json::value* enter_item(std::string_view step, json::value* value, Spot& spot) {
    std::size_t index = 0;
    std::from_chars(step.data() + 1, step.data() + step.size(), index);
    const std::string list_path = spot.path;
    spot.path += "[" + std::to_string(original_index(list_path, index)) + "]";
    spot.holder = nullptr;
    json::array* list = value == nullptr ? nullptr : value->if_array();
    if (list == nullptr || index >= list->size()) return nullptr;
    spot.list = list;
    spot.list_path = list_path;
    spot.index = index;
    json::value& item = (*list)[index];
    if (item.is_object() && item.get_object().contains("key"))
      spot.path_by_key = joined_path(list_path, cell(item.get_object(), "key"));
    return &item;
  }

  json::object& body_;
  std::map<std::string, int> tries_;                        // by original path
  std::map<std::string, std::set<std::size_t>> taken_out_;  // the same
};

/// The server's sentences begin with its own field.
void rename_field(Error& error, const std::string& own, const std::string& field) {
  const std::size_t colon = error.detail.find(": ");
  if (colon != std::string::npos && error.detail.substr(0, colon).ends_with(own.substr(own.rfind('.') + 1))) {
    error.detail.erase(0, colon + 2);
    if (!error.detail.starts_with(field)) error.detail.insert(0, field + ": ");
  }
  error.field = field;
}

}  // namespace

bool is_of_the_request(const Error& error) {
  return error.code != ErrorCode::kUnavailable && error.code != ErrorCode::kDeadlineExceeded &&
         error.code != ErrorCode::kInternal && error.code != ErrorCode::kUnauthenticated;
}

const config::Lines& FileMistakes::lines() {
  if (!lines_) lines_ = config::lines_of_values(file_.text);
  return *lines_;
}

std::size_t FileMistakes::line_of(std::string path) {
  while (!path.empty()) {
    if (const auto known = lines().find(path); known != lines().end()) return known->second;
    const std::size_t last = path.find_last_of(".[");
    path.resize(last == std::string::npos ? 0 : last);
  }
  return 0;
}

void FileMistakes::find(Error first, json::object& body, const PlaceInFile& place, const Check& check) {
  MendedBody mended(body);
  const auto in_file = [&](const std::string& path) {
    return joined_path(place.in_file, std::string_view(path).substr(place.in_body.size()));
  };
  const std::size_t shown_from = place.in_file.empty() ? 0 : place.in_file.size() + 1;
  const std::size_t count_before = found.size();
  for (Result<void> checked = std::unexpected(std::move(first)); !checked; checked = check(body)) {
    Error error = std::move(checked).error();
    if (!is_of_the_request(error) || error.field.empty() || !is_at_or_below(error.field, place.in_body)) {
      if (found.size() == count_before) found.push_back({line_of(place.in_file), std::move(error)});
      return;
    }
    const MendedBody::Spot spot = mended.find(error.field);
    if (!mended.has_touched(spot.path)) {
      const bool is_by_key = !spot.path_by_key.empty() && lines().contains(in_file(spot.path_by_key));
      const std::string path = in_file(is_by_key ? spot.path_by_key : spot.path);
      const std::size_t line = line_of(path);
      if (line != 0) rename_field(error, std::string(error.field), path.substr(path == place.in_file ? 0 : shown_from));
      found.push_back({line, std::move(error)});
    }
    if (found.size() >= kMistakesMax || !mended.mend(spot) || body.empty()) return;
  }
}

Error FileMistakes::as_one() const {
  std::vector<Mistake> sorted = found;
  std::ranges::stable_sort(sorted, {}, &Mistake::line);
  for (Mistake& one : sorted) {
    if (one.line != 0) one.error.detail.insert(0, file_.path + ":" + std::to_string(one.line) + ": ");
  }
  if (sorted.size() == 1) return sorted.front().error;
  Error all{sorted.front().error.code, (sorted.size() >= kMistakesMax ? "at least " : "") +
                                           std::to_string(sorted.size()) + " mistakes in " + file_.path};
  for (Mistake& one : sorted) {
    if (one.line != 0) one.error.field.clear();
    all.detail += "\n" + error_text(one.error);
  }
  return all;
}

}  // namespace esaas::api::cli

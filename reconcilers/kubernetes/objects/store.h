#pragma once
// Store: the objects of one kind as the API server last told them, by name and by the place that they belong to.

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reconcilers/kubernetes/objects/objects.h"

namespace esaas::kubernetes {

/// What a watch fills, whatever the kind.
class AnyStore {
 public:
  virtual ~AnyStore() = default;
  virtual void put(const boost::json::value& object) = 0;
  virtual void erase(const Meta& meta) = 0;
  /// A list begins. It replaces all when it is whole, so no page is ever taken for everything.
  virtual void begin_list() = 0;
  virtual void add_to_list(const boost::json::value& object) = 0;
  virtual void end_list() = 0;
};

/// Whose objects belong to a place. Two platforms of one installation may use the same API server.
struct Proprietor {
  std::string installation;
  std::string platform;
  std::vector<std::string> taken_over = {};  ///< installations whose objects count as its own

  /// One that names no platform is of any.
  [[nodiscard]] bool has(const Meta& meta) const {
    return meta.installation == installation && (meta.platform.empty() || meta.platform == platform);
  }
};

template <typename Object>
class Store final : public AnyStore {
 public:
  using Key = std::pair<std::string, std::string>;  ///< namespace and name
  /// Told of each object that came, went or was written, and whether it differs from what was known.
  using Changed = std::function<void(const Object&, bool differs)>;

  /// `proprietor` is read when objects come.
  explicit Store(const Proprietor& proprietor) : proprietor_(proprietor) {}
  void on_change(Changed changed) { changed_ = std::move(changed); }

  [[nodiscard]] const std::map<Key, Object>& all() const { return objects_; }

  [[nodiscard]] const Object* find(const std::string& space, const std::string& name) const {
    const auto found = objects_.find({space, name});
    return found == objects_.end() ? nullptr : &found->second;
  }

  /// Those of one place; or, for "CLUSTER.", of all places of that cluster.
  [[nodiscard]] std::vector<const Object*> of(const std::string& place) const {
    std::vector<const Object*> found;
    for (auto one = by_place_.lower_bound({place, {}}); one != by_place_.end(); ++one) {
      if (place.ends_with('.') ? !one->first.starts_with(place) : one->first != place) break;
      found.push_back(&objects_.at(one->second));
    }
    return found;
  }

  void put(const boost::json::value& object) override { keep(parsed(object)); }

  void erase(const Meta& meta) override {
    const auto gone = objects_.extract({meta.space, meta.name});
    if (gone.empty()) return;
    by_place_.erase({gone.mapped().meta.place, gone.key()});
    changed_(gone.mapped(), true);
  }

  void begin_list() override { listed_.clear(); }

  void add_to_list(const boost::json::value& object) override {
    Object one = parsed(object);
    Key key{one.meta.space, one.meta.name};
    listed_.insert_or_assign(std::move(key), std::move(one));
  }

  void end_list() override {
    std::vector<Meta> gone;
    for (const auto& [key, object] : objects_) {
      if (!listed_.contains(key)) gone.push_back(object.meta);
    }
    for (const Meta& meta : gone) erase(meta);
    for (auto& [key, object] : std::exchange(listed_, {})) keep(std::move(object));
  }

 private:
  Object parsed(const boost::json::value& object) const {
    Object one;
    one.meta = meta_of(object);
    one.meta.is_inherited = std::ranges::contains(proprietor_.taken_over, one.meta.installation);
    if (one.meta.is_inherited) one.meta.installation = proprietor_.installation;
    if (!proprietor_.has(one.meta)) one.meta.place.clear();
    read_object(object, one);
    return one;
  }

  void keep(Object object) {
    const auto [entry, is_new] = objects_.try_emplace({object.meta.space, object.meta.name});
    const bool differs = is_new || entry->second != object;
    if (!is_new && entry->second.meta.place != object.meta.place) {
      by_place_.erase({entry->second.meta.place, entry->first});
      changed_(entry->second, true);
    }
    entry->second = std::move(object);
    if (!entry->second.meta.place.empty()) by_place_.emplace(entry->second.meta.place, entry->first);
    changed_(entry->second, differs);
  }

  const Proprietor& proprietor_;
  Changed changed_ = [](const Object&, bool) {};
  std::map<Key, Object> objects_;
  std::set<std::pair<std::string, Key>> by_place_;
  std::map<Key, Object> listed_;
};

/// All that is known of one Kubernetes.
struct Cache : Proprietor {
  Store<Namespace> namespaces{*this};
  Store<Machine> machines{*this};
  Store<Volume> volumes{*this};
  Store<Pod> pods{*this};
  Store<Claim> claims{*this};
  Store<Service> services{*this};
  Store<Declared> budgets{*this};
  Store<Declared> quotas{*this};
  Store<Declared> policies{*this};
};

}  // namespace esaas::kubernetes

#pragma once
// ModelApiServer: objects with revisions, lists in pages, watches from a revision, conflicts, and the rules by which
// the API server admits and deletes. What happens to the objects then is model_kubernetes.h's. One thread.

#include <boost/json/object.hpp>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "reconcilers/kubernetes/objects/names.h"
#include "reconcilers/kubernetes/watch/link.h"

namespace esaas::simulation {

using kubernetes::Kind;

class ModelApiServer {
 public:
  /// Gets lines of events. False: nobody listens any more.
  using Watcher = std::function<bool(const std::string& line)>;

  kubernetes::Reply serve(const kubernetes::Call& call);
  void watch(const std::string& target, Watcher watcher);
  void send_bookmarks();
  /// Watches and lists can no longer go on from an earlier revision.
  void compact();
  [[nodiscard]] std::uint64_t revision() const { return revision_; }

  void on_change(std::function<void()> callback) { changed_ = std::move(callback); }
  void set_page_size(std::size_t size) { page_size_ = size; }

  // ---- For Kubernetes's own controllers ----
  /// Paths, since objects change under a loop.
  [[nodiscard]] std::vector<std::string> all(Kind kind) const;
  /// Null (the JSON value) when there is none.
  [[nodiscard]] const boost::json::value& get(const std::string& path) const;
  void patch(const std::string& path, const boost::json::value& changes);
  /// At once, without finalizers.
  void erase(const std::string& path);

 private:
  struct Stored {
    Kind kind;
    boost::json::value object;
  };
  struct Selection {
    Kind kind;
    std::string labels;  ///< KEY=VALUE, KEY!=VALUE or empty

    [[nodiscard]] bool has(const Stored& stored) const;
  };
  struct Change {
    std::uint64_t revision;
    const char* type;
    Stored stored;
  };

  kubernetes::Reply list(const Selection& selection, const std::string& next) const;
  kubernetes::Reply create(Kind kind, boost::json::value object);
  kubernetes::Reply update(const std::string& path, const kubernetes::Call& call, const boost::json::value& body);
  kubernetes::Reply remove(const std::string& path, const boost::json::value& options);
  kubernetes::Reply evict(const std::string& path, const boost::json::value& options);
  void publish(const char* type, Stored& stored);

  std::map<std::string, Stored> objects_;  // by path
  std::deque<Change> history_;
  std::vector<std::pair<Selection, Watcher>> watchers_;
  std::function<void()> changed_ = [] {};
  std::uint64_t revision_ = 1;
  std::uint64_t compacted_ = 0;
  std::size_t page_size_ = 500;
};

/// What `kubectl drain` sends for a Pod.
kubernetes::Call eviction_of(const std::string& pod);
bool is_deleted(const boost::json::value& object);
/// Of the object of that kind and name in the namespace of `beside`.
std::string path_beside(const boost::json::value& beside, Kind kind, std::string_view name);

}  // namespace esaas::simulation

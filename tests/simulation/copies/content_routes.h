#pragma once
// ContentRoutes: the part of the REST API that the copier uses, on Contents. It answers with or without mapping types
// and sequence numbers, as the version of the request has them. A request that it does not know is a violation. One
// thread.

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "tests/simulation/copies/contents.h"
#include "tests/simulation/journal.h"

namespace esaas::simulation {

class ContentRoutes {
 public:
  /// Told of each index that a request deletes, before it goes.
  using Drops = std::function<void(const std::string& cluster, const StoredIndex& index)>;

  ContentRoutes(Contents& contents, Journal& journal, Drops drops)
      : contents_(contents), journal_(journal), drops_(std::move(drops)) {}

  HttpAnswer answer(ElectedCluster& cluster, const std::string& version, const HttpRequest& request);

 private:
  struct Call {
    ElectedCluster& cluster;
    StoredCluster& stored;
    const std::string& version;
    const HttpRequest& request;
    std::vector<std::string> path;  ///< decoded
    copy::Json body;                ///< null in a bulk request

    [[nodiscard]] bool names(const std::string& index) const;
  };
  struct Scroll {
    std::string index;
    std::vector<copy::Json> hits;  ///< those to come, the next one last
    std::size_t page = 0;
  };

  // content_routes.cc
  HttpAnswer unknown(const Call& call);
  HttpAnswer about_cluster(const Call& call);
  HttpAnswer about_index(const Call& call);
  static HttpAnswer about_template(const Call& call);
  HttpAnswer create_index(const Call& call);
  static HttpAnswer put_settings(const Call& call, const copy::Json& settings);

  // document_routes.cc
  HttpAnswer about_documents(const Call& call, StoredIndex& index);
  static HttpAnswer statistics(const Call& call);
  HttpAnswer search(const Call& call, const StoredIndex& index);
  HttpAnswer scroll(const Call& call);
  static HttpAnswer look_up(const Call& call, const StoredIndex& index);
  HttpAnswer bulk(const Call& call, StoredIndex& index);

  Contents& contents_;
  Journal& journal_;
  Drops drops_;
  std::map<std::string, Scroll> scrolls_;  // by id
  std::uint64_t scrolls_made_ = 0;
};

inline HttpAnswer json_answer(const copy::Object& body) { return {200, serialize(body)}; }
HttpAnswer error_answer(int status, std::string_view type);

}  // namespace esaas::simulation

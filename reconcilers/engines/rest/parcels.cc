#include "reconcilers/engines/rest/parcels.h"

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "core/model/capabilities.h"
#include "core/model/content.h"
#include "core/state/node_facts.h"
#include "reconcilers/engines/launch/node_files.h"
#include "reconcilers/engines/rest/json_reading.h"
#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/engines/rest/security.h"

namespace esaas::es {
namespace {

namespace json = boost::json;

constexpr std::size_t kReasonBytesMax = 500;

/// No template of the owner can block a component template. Nodes that an earlier ESaaS started do not look there.
bool uses_components(const state::Cluster& cluster) {
  return can::kRefuseLegacyTemplates.contains(cluster.spec().version()) &&
         std::ranges::none_of(cluster.nodes(), [](const state::Node& node) {
           const model::LaunchInputs& inputs = node.task().inputs();
           return state::may_run(node) && inputs.has_files_seq() && !inputs.reads_component_parcels();
         });
}

std::string templates_path(const state::Cluster& cluster) {
  return (uses_components(cluster) ? "/_component_template/" : "/_template/") + node_files_stem(cluster.created_seq());
}

bool has_files(const model::ClusterSpec& spec) { return !model::files_in(spec.content().items()).empty(); }

std::string reason_of(const json::value& error) {
  std::string reason = text_at(error, {"reason"});
  for (const json::value* cause = &json_at(error, {"caused_by"}); cause->is_object();
       cause = &json_at(*cause, {"caused_by"}))
    reason += ": " + text_at(*cause, {"reason"});
  return abridged(std::move(reason), kReasonBytesMax);
}

}  // namespace

std::string parcels_path(const state::Cluster& cluster) {
  return templates_path(cluster) +
         "*?filter_path=" + (uses_components(cluster) ? "*.name,**._meta" : "*.index_patterns,*.template");
}

std::optional<Parcels> parcels_in(const state::Cluster& cluster, const reconcile::Observation& seen) {
  const auto answer = seen.definitions.find(parcels_path(cluster));
  if (answer == seen.definitions.end()) return std::nullopt;
  const std::string stem = node_files_stem(cluster.created_seq());
  const std::string pattern = fmt::format("\"{}{}\"", kFilesSeqPrefix, cluster.files_seq());
  const json::value templates = parse_object(answer->second).value_or(nullptr);
  Parcels parcels;
  const auto add = [&](std::string_view name, const json::value& body) {
    parcels.has_any = true;
    if (!json::serialize(body).contains(pattern)) return;
    if (name == stem + "parcel") parcels.is_offered = true;
    if (name.starts_with(stem + "of-")) parcels.receipts.emplace(name.substr(stem.size() + 3));
  };
  for (const json::value& one : array_at(templates, {"component_templates"})) add(text_at(one, {"name"}), one);
  for (const auto& [name, body] : object_at(templates)) {
    if (body.is_object()) add(name, body);
  }
  return parcels;
}

std::string parcel_subject(const state::Cluster& cluster) {
  const model::Keystore& keystore = cluster.spec().keystore();
  if (!cluster.spec().has_keystore()) return std::to_string(cluster.files_seq());
  return fmt::format("{}:{}@{}", cluster.files_seq(), keystore.secret_id(), keystore.secret_version());
}

/// The filter of an alias is the one place in which every engine keeps any text without looking at it.
SettingRequest parcel_request(const state::Cluster& cluster) {
  const model::ClusterSpec& spec = cluster.spec();
  const std::string aliases =
      fmt::format(R"("aliases":{{"esaas-files":{{"filter":{{"terms":{{"parts":["files={}","sealed={}"]}}}}}}}})",
                  packed_files(spec.content()), spec.has_keystore() ? kHashPlaceholder : "");
  const std::string head = template_head(spec.version(), std::to_string(cluster.files_seq()));
  return {"PUT", templates_path(cluster) + "parcel",
          uses_components(cluster) ? fmt::format(R"({{"_meta":{}}},"template":{{{}}}}})", head, aliases)
                                   : head + "," + aliases + "}"};
}

std::vector<SettingRequest> reload_requests(const model::ClusterSpec& spec) {
  std::vector<SettingRequest> requests;
  if (spec.has_keystore() && can::kReloadKeystore.contains(spec.version()))
    requests.push_back({"POST", "/_nodes/reload_secure_settings", {}});
  if (has_files(spec) && can::kReloadAnalyzers.contains(spec.version())) {
    const bool is_plugin = can::kSecurityPlugin.contains(spec.version());
    requests.push_back(
        {"POST", is_plugin ? "/_plugins/_refresh_search_analyzers/*" : "/*/_reload_search_analyzers", {}});
  }
  return requests;
}

std::optional<Verdict> judge_reload(const RequestAnswer& answer) {
  const json::value body = parse_object(answer.body).value_or(nullptr);
  if (answer.status == 400 || answer.status == 404 || answer.status == 405)
    return Verdict{true, "The engine cannot reload them: " + reason_of_error(answer.body).substr(0, kReasonBytesMax)};
  if (answer.status == 403 || answer.status == 500) return Verdict{false, reason_of(json_at(body, {"error"}))};
  if (answer.status != 200 || number_at(body, {"_nodes", "failed"}) > 0) return std::nullopt;
  if (const json::array& failures = array_at(body, {"_shards", "failures"}); !failures.empty())
    return Verdict{false, text_at(failures[0], {"index"}) + ": " + reason_of(json_at(failures[0], {"reason"}))};
  for (const auto& [id, node] : object_at(body, {"nodes"})) {
    if (const json::value& error = json_at(node, {"reload_exception"}); error.is_object())
      return Verdict{false, text_at(node, {"name"}) + ": " + reason_of(error)};
  }
  return Verdict{true, {}};
}

std::vector<SettingRequest> tidying_requests(const state::Cluster& cluster, const Parcels& parcels) {
  std::vector<SettingRequest> requests;
  if (parcels.has_any) requests.push_back({"DELETE", templates_path(cluster) + "*", {}});
  // It has answers that the old analyzers gave.
  if (has_files(cluster.spec()) && can::kReloadAnalyzers.contains(cluster.spec().version()))
    requests.push_back({"POST", "/*/_cache/clear?request=true", {}});
  return requests;
}

std::string index_using(const model::ContentItem& file, std::string_view answer) {
  const json::value indices = parse_object(answer).value_or(nullptr);
  for (const auto& [index, settings] : object_at(indices)) {
    const std::string text = json::serialize(settings);
    if (text.contains("analysis/" + file.name() + "\"")) return std::string(index);
    if (model::file_at(file.name()) && text.contains(":\"" + file.name() + "\"")) return std::string(index);
  }
  return {};
}

}  // namespace esaas::es

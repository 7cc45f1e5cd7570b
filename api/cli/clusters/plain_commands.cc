// esaas cluster indices: their list, and the changes that are one message each (api/cli/clusters/plain_changes.h).

#include <google/protobuf/descriptor.h>
#include <boost/json/array.hpp>

#include <algorithm>
#include <map>
#include <memory>

#include "api/cli/change.h"
#include "api/cli/clusters/plain_changes.h"
#include "api/cli/clusters/settings_text.h"
#include "api/cli/commands.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;
using google::protobuf::FieldDescriptor;

struct PlainOptions {
  std::string cluster;
  std::map<std::string, std::vector<std::string>> members;
  ChangeOptions change;
};

/// "--refresh-interval" for refresh_interval.
std::string option_of(std::string_view member) {
  std::string name = "--" + std::string(member);
  std::ranges::replace(name, '_', '-');
  return name;
}

Result<json::object> body_of(const PlainChange& change, const PlainOptions& options) {
  model::Request request;
  const auto& type = *change.message(request)->GetDescriptor();
  json::object body;
  for (const auto& [name, texts] : options.members) {
    if (texts.empty()) continue;
    const FieldDescriptor& field = *type.FindFieldByName(name);
    if (field.cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) {
      ESAAS_TRY(body[name], settings_of(texts));
    } else if (field.is_repeated()) {
      body[name] = json::array(texts.begin(), texts.end());
    } else {
      body[name] = texts.front();
    }
  }
  return body;
}

void add_one(CLI::App& parent, const PlainChange& change, Session& session, Action& action) {
  auto options = std::make_shared<PlainOptions>();
  auto* command = parent.add_subcommand(std::string(change.command), std::string(change.help));
  command->add_option("cluster", options->cluster, "The cluster's name")->required();
  model::Request request;
  const auto& type = *change.message(request)->GetDescriptor();
  for (const auto& [name, help] : change.members) {
    const FieldDescriptor& field = *type.FindFieldByName(std::string(name));
    const bool is_argument = field.is_repeated() && field.cpp_type() == FieldDescriptor::CPPTYPE_STRING;
    std::vector<std::string>& texts = options->members[std::string(name)];
    auto* option = command->add_option(is_argument ? std::string(name) : option_of(name), texts, std::string(help));
    if (is_argument) option->required();
    if (!field.is_repeated()) option->expected(1);
  }
  add_change_options(*command, options->change);
  command->callback([options, &change, &session, &action] {
    action = [options, &change, &session] {
      auto body = body_of(change, *options);
      if (!body) return print_error(body.error());
      constexpr std::string_view kCluster = "{cluster}";
      const std::string_view rest = change.path.substr(change.path.find(kCluster) + kCluster.size());
      return run_change(session, options->change, http::name_of(change.verb), cluster_path(options->cluster, rest),
                        *body);
    };
  });
}

void add_index_list(CLI::App& indices, Session& session, Action& action) {
  auto cluster = std::make_shared<std::string>();
  auto* list = indices.add_subcommand("list", "List the indices with their health, size and settings");
  list->add_option("cluster", *cluster, "The cluster's name")->required();
  list->callback([cluster, &session, &action] {
    action = [cluster, &session] {
      json::array all;
      const auto walked = session.walk(cluster_path(*cluster, "/shards?limit=200"), [&all](json::array page) {
        all.insert(all.end(), page.begin(), page.end());
        return true;
      });
      if (!walked) return print_error(walked.error());
      return session.print_items(all, {{"INDEX", "index"},
                                       {"HEALTH", "health"},
                                       {"OPEN", "open"},
                                       {"SIZE", "data_bytes"},
                                       {"SHARDS", "shards"},
                                       {"REPLICAS", "replicas"},
                                       {"REFRESH", "refresh_interval"},
                                       {"CREATED", "created_at"},
                                       {"ALIASES", "aliases"}});
    };
  });
}

}  // namespace

void add_plain_changes(CLI::App& cluster, Session& session, Action& action) {
  auto* indices = cluster.add_subcommand("indices", "List, open and close indices, and change their settings");
  indices->require_subcommand(1);
  add_index_list(*indices, session, action);
  for (const PlainChange& change : kPlainChanges) add_one(*indices, change, session, action);
}

}  // namespace esaas::api::cli

#include "reconcilers/runtime/host/outside_look.h"

#include <fmt/format.h>

#include <memory>

#include "reconcilers/runtime/host/remote_access.h"

namespace esaas::loop {
namespace {

using reconcile::kOutsideQuestions;

constexpr std::size_t kNodesTriedMax = 200;
constexpr Duration kNodeAnswersWithin = std::chrono::seconds{10};

struct Look {
  es::Client& client;
  es::Target target;
  Duration timeout;
  std::function<void(Result<reconcile::OutsideAnswers>)> answer;
  reconcile::OutsideAnswers answers = {};
  std::size_t awaited = 0;
};

void try_nodes(const std::shared_ptr<Look>& look) {
  auto members = reconcile::members_in(look->answers);
  if (!members) return look->answer(std::unexpected(members.error()));
  std::erase_if(*members, [](const auto& one) { return one.address.empty() || (!one.is_master && !one.holds_data); });
  members->resize(std::min(members->size(), kNodesTriedMax));
  look->awaited = members->size();
  if (members->empty()) return look->answer(std::move(look->answers));
  for (const reconcile::NodeInfo& member : *members) {
    es::Target target = look->target;
    target.endpoints = {{member.address, member.http_port}};
    look->client.request(std::move(target), {"GET", "/", {}}, kNodeAnswersWithin,
                         [look, name = member.name](const Result<es::RequestAnswer>& given) {
                           if (!given || given->status != 200) look->answers.silent_nodes.push_back(name);
                           if (--look->awaited == 0) look->answer(std::move(look->answers));
                         });
  }
}

void ask_from(const std::shared_ptr<Look>& look, std::size_t at) {
  if (at == kOutsideQuestions.size()) return try_nodes(look);
  const std::string_view path = kOutsideQuestions[at].path;
  const auto take = [look, at, path](Result<es::RequestAnswer> given) {
    if (!given) return look->answer(std::unexpected(given.error()));
    // Some engines answer 404 while they have no index.
    if (given->status != 200 && given->status != 404 && !kOutsideQuestions[at].is_optional) {
      return look->answer(
          fail(ErrorCode::kUnavailable,
               fmt::format("the cluster answers {} to GET {}: check that it has a master, and the user of "
                           "its [[remote]] table",
                           given->status, path.substr(0, path.find('?')))));
    }
    if (given->status == 200) look->answers.*kOutsideQuestions[at].answer = std::move(given->body);
    ask_from(look, at + 1);
  };
  look->client.request(look->target, {"GET", std::string(path), {}}, look->timeout, take);
}

}  // namespace

void look_outside(es::Client& client, const model::RemoteCluster& remote, Duration timeout,
                  std::function<void(Result<reconcile::OutsideAnswers>)> answer) {
  if (!remote.ca_key_file.empty()) {
    if (const auto keys = read_owners_keys(remote); !keys) return answer(std::unexpected(keys.error()));
  }
  auto target = read_access(remote);
  if (!target) return answer(std::unexpected(target.error()));
  target->id = remote.url;
  ask_from(std::make_shared<Look>(Look{client, std::move(*target), timeout, std::move(answer)}), 0);
}

}  // namespace esaas::loop

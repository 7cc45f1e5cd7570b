// Puts declared content into the engine, one item at a time, since later ones refer to earlier ones. The cluster's
// definition changes at the end, by what the engine has accepted.

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "core/commands/contents.h"
#include "core/events/event.pb.h"
#include "core/model/rule_ids.h"
#include "core/state/contents.h"
#include "core/state/node_files.h"
#include "reconcilers/engines/rest/content.h"
#include "reconcilers/engines/rest/parcels.h"
#include "reconcilers/plan/steps/side_operation.h"

namespace esaas::reconcile {
namespace {

constexpr std::string_view kPutContent = "put_content";

class ContentRun {
 public:
  ContentRun(SideOperation& operation, const Observation& seen)
      : operation_(operation),
        seen_(seen),
        cluster_(operation.view().cluster()),
        declared_(cluster_.spec().content().items()),
        wanted_(operation.request().content().items()),
        applied_(declared_) {
    model::sort_items(wanted_);
  }

  void run() {
    if (!is_known(wanted_) || !is_known(declared_) || !keeps_used_files() || !adopt() || !deliver_files()) return;
    // An alias that rolls over brings an index, which other aliases may name.
    for (const bool is_plain_alias : {false, true}) {
      for (const model::ContentItem& item : wanted_) {
        if (is_plain_alias == (item.kind() == model::CONTENT_KIND_ALIAS && !es::rolls_over(item)) && !put(item)) return;
      }
    }
    for (const model::ContentItem& item : declared_ | std::views::reverse) {
      if (model::find_item(wanted_, item) == nullptr && !remove(item)) return;
    }
    declare(applied_, false);
    const bool has_new_files = cluster_.files_seq() > operation_.record().started_seq();
    operation_.succeed(
        std::string("The engine has the content as it is declared.") +
        (has_new_files ? " Analyzers that it cannot reload read the files when their index is next opened." : ""));
  }

 private:
  bool is_known(const model::ContentItems& items) {
    for (const model::ContentItem& item : items) {
      if (es::find_definition(seen_, item).is_known) continue;
      operation_.hold(rule::kSideOperationWaitsForHealth,
                      "The engine has not told what it has as " + model::title_of(item) + ".");
      return false;
    }
    return true;
  }

  /// What somebody has put there by hand becomes declared first, so that an undo brings it back. False: not done yet.
  bool adopt() {
    model::ContentItems with_found = declared_;
    for (const model::ContentItem& item : wanted_) {
      const es::Found found = es::find_definition(seen_, item);
      if (!found.body || es::rolls_over(item) || !model::is_in_engine(item) ||
          model::find_item(declared_, item) != nullptr || is_asked(item))
        continue;
      if (!found.is_uniform) {
        operation_.fail("The indices of " + model::title_of(item) +
                        " have different properties, which would be lost. If it rolls over, declare it so.");
        return false;
      }
      *with_found.Add() = item;
      with_found.rbegin()->set_body(*found.body);
    }
    if (with_found.size() == declared_.size()) return true;
    model::Content content;
    *content.mutable_items() = with_found;
    if (content.ByteSizeLong() > 2 * command::kContentBytesMax) {
      operation_.fail("The definitions that would be replaced are too large to be saved for an undo.");
      return false;
    }
    declare(with_found, true);
    operation_.check_at(operation_.view().now());
    return false;
  }

  /// Without its file an index could not start again.
  bool keeps_used_files() {
    const auto in_use = seen_.definitions.find(es::kFilesInUsePath);
    for (const model::ContentItem& file : model::files_in(declared_)) {
      if (model::find_item(wanted_, file) != nullptr) continue;
      if (in_use == seen_.definitions.end()) {
        operation_.hold(rule::kSideOperationWaitsForHealth,
                        "The engine has not told which indices use " + model::title_of(file) + ".");
        return false;
      }
      const std::string index = es::index_using(file, in_use->second);
      if (index.empty()) continue;
      operation_.fail("Index " + index + " uses " + model::title_of(file) +
                      ", so it has to stay. Nothing was changed.");
      return false;
    }
    return true;
  }

  /// A file that the engine cannot load would keep its shards from starting, so it is taken back. False: not done.
  bool deliver_files() {
    if (const auto next = model::with_files_of(declared_, wanted_); !model::are_equal(next, declared_)) {
      declare(next, false);
      operation_.check_at(operation_.view().now());
      return false;
    }
    const std::optional<std::string> failure = state::outcome_of_reload(cluster_);
    if (!failure) {
      operation_.hold(rule::kSideOperationWaitsForAnother, "The nodes have not loaded the files yet.");
      return false;
    }
    if (failure->empty() || cluster_.files_seq() < operation_.record().started_seq()) return true;
    declare(model::with_files_of(declared_, operation_.record().spec_before().content().items()), false);
    operation_.fail("The engine cannot load the files, so the nodes get the earlier ones again: " + *failure);
    return false;
  }

  [[nodiscard]] bool is_asked(const model::ContentItem& item) const {
    return operation_.find(kPutContent, model::title_of(item)) != nullptr;
  }

  bool put(const model::ContentItem& item) {
    if (model::is_file(item)) return true;
    const es::Found found = es::find_definition(seen_, item);
    const model::ContentItem* before = model::find_item(declared_, item);
    const bool is_there =
        before != nullptr && before->body() == item.body() && es::drift_of(item, found, seen_).empty();
    if (!send(kPutContent, item,
              is_there ? std::nullopt : es::put_request(item, found, seen_, cluster_.spec().version())))
      return false;
    forget(item);
    *applied_.Add() = item;
    return true;
  }

  bool remove(const model::ContentItem& item) {
    if (!send(state::kRemoveContent, item, es::removal_request(item, es::find_definition(seen_, item)))) return false;
    forget(item);
    return true;
  }

  /// True: there was nothing to send, or it is accepted.
  bool send(std::string_view purpose, const model::ContentItem& item,
            const std::optional<es::SettingRequest>& request) {
    const std::string subject = model::title_of(item);
    if (!request && operation_.find(purpose, subject) == nullptr) return true;
    const es::SettingRequest sent = request.value_or(es::SettingRequest{});
    const RequestAnswered answer = operation_.ask({.purpose = std::string(purpose),
                                                   .subject = subject,
                                                   .method = sent.method,
                                                   .path = sent.path,
                                                   .body = sent.body});
    // A request that was sent twice may be refused because it has done its work.
    if (answer.progress != RequestProgress::kRefused || !request) return answer.progress != RequestProgress::kWaits;
    declare(applied_, false);
    operation_.fail(fmt::format("The engine refused {}; the items before it are applied. {}", subject, answer.why));
    return false;
  }

  void forget(const model::ContentItem& item) {
    if (const model::ContentItem* known = model::find_item(applied_, item))
      applied_.erase(std::ranges::find(applied_, known, [](const model::ContentItem& one) { return &one; }));
  }

  void declare(model::ContentItems items, bool adopts) {
    model::sort_items(items);
    event::Event event;
    event::ContentChanged& payload = *event.mutable_content_changed();
    *payload.mutable_before() = cluster_.spec().content();
    *payload.mutable_after()->mutable_items() = std::move(items);
    payload.set_adopts(adopts);
    if (payload.before().SerializeAsString() != payload.after().SerializeAsString())
      operation_.note("declare_content", std::move(event));
  }

  SideOperation& operation_;
  const Observation& seen_;
  const state::Cluster& cluster_;
  const model::ContentItems& declared_;
  model::ContentItems wanted_;
  model::ContentItems applied_;
};

}  // namespace

void reconcile_content(SideOperation& operation) {
  if (const Observation* seen = operation.seen()) ContentRun(operation, *seen).run();
}

}  // namespace esaas::reconcile

#include "store/log/renaming_log.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "core/events/event.pb.h"
#include "core/model/predecessor.h"

namespace esaas::store {
namespace {

/// In every field called `tenant`, at any depth.
void rename_fields(google::protobuf::Message& message, const std::string& from, const std::string& to) {
  using Field = google::protobuf::FieldDescriptor;
  const google::protobuf::Reflection& reflection = *message.GetReflection();
  std::vector<const Field*> fields;
  reflection.ListFields(message, &fields);
  for (const Field* field : fields) {
    if (field->is_repeated()) continue;
    if (field->type() == Field::TYPE_MESSAGE) rename_fields(*reflection.MutableMessage(&message, field), from, to);
    if (field->type() == Field::TYPE_STRING && field->name() == "tenant" &&
        reflection.GetString(message, field) == from)
      reflection.SetString(&message, field, to);
  }
}

/// Null: the event is of no predecessor.
const std::string* new_name_in(const event::Event& event, const Predecessors& predecessors) {
  const auto of_name = predecessors.find(event.tenant());
  if (of_name == predecessors.end()) return nullptr;
  const auto found = of_name->second.upper_bound(event.seq());
  return found == of_name->second.end() ? nullptr : &found->second;
}

class RenamingCursor final : public Cursor {
 public:
  RenamingCursor(std::unique_ptr<Cursor> cursor, std::shared_ptr<const Predecessors> predecessors)
      : cursor_(std::move(cursor)), predecessors_(std::move(predecessors)) {}

  Result<const event::Event*> next() override {
    ESAAS_TRY(const event::Event* event, cursor_->next());
    const std::string* name = event == nullptr ? nullptr : new_name_in(*event, *predecessors_);
    if (name == nullptr) return event;
    renamed_ = *event;
    rename_fields(renamed_, event->tenant(), *name);
    return &renamed_;
  }

 private:
  std::unique_ptr<Cursor> cursor_;
  std::shared_ptr<const Predecessors> predecessors_;
  event::Event renamed_;
};

/// The seq from which the owner before `end` had the name.
std::uint64_t owned_since(const Predecessors& predecessors, std::string_view name, std::uint64_t end) {
  const auto of_name = predecessors.find(name);
  if (of_name == predecessors.end()) return 1;
  const auto next = of_name->second.lower_bound(end);
  return next == of_name->second.begin() ? 1 : std::prev(next)->first;
}

}  // namespace

Result<std::shared_ptr<const Predecessors>> RenamingLog::predecessors() const {
  const std::lock_guard lock(mutex_);
  const std::uint64_t last = log_.last_seq();
  if (last <= known_through_) return known_;
  const bool is_indexed = log_.events_to_index() == 0;
  ESAAS_TRY(const auto seqs, log_.read_index({.kind = IndexKind::kBook,
                                              .value = "predecessor",
                                              .from_seq = known_through_ + 1,
                                              .to_seq = last,
                                              .limit = std::numeric_limits<std::uint32_t>::max()}));
  if (!seqs.empty()) {
    Predecessors more = *known_;
    for (const std::uint64_t seq : seqs) {
      ESAAS_TRY(const event::Event event, log_.read_one(seq));
      more[event.tenant_created().name()][seq] = event.tenant_created().predecessor();
    }
    known_ = std::make_shared<const Predecessors>(std::move(more));
  }
  if (is_indexed) known_through_ = last;
  return known_;
}

Result<void> RenamingLog::append(Batch batch) { return log_.append(std::move(batch)); }

Result<std::optional<IdempotencyEntry>> RenamingLog::find_idempotency(std::string_view key) const {
  ESAAS_TRY(auto entry, log_.find_idempotency(key));
  ESAAS_TRY(const auto known, predecessors());
  if (entry &&
      entry->seq < owned_since(*known, key.substr(0, key.find('/')), std::numeric_limits<std::uint64_t>::max()))
    entry.reset();
  return entry;
}

Result<std::unique_ptr<Cursor>> RenamingLog::read(std::uint64_t from_seq, ReadOptions options) const {
  ESAAS_TRY(auto cursor, log_.read(from_seq, options));
  if (options.verify_chain || options.as_logged) return cursor;
  ESAAS_TRY(auto known, predecessors());
  if (known->empty()) return cursor;
  return std::make_unique<RenamingCursor>(std::move(cursor), std::move(known));
}

Result<event::Event> RenamingLog::read_one(std::uint64_t seq) const {
  ESAAS_TRY(event::Event event, log_.read_one(seq));
  ESAAS_TRY(const auto known, predecessors());
  if (const std::string* name = new_name_in(event, *known)) rename_fields(event, std::string(event.tenant()), *name);
  return event;
}

Result<std::vector<std::uint64_t>> RenamingLog::read_index(const IndexQuery& query) const {
  if (query.kind != IndexKind::kTenant && query.kind != IndexKind::kTenantAudit) return log_.read_index(query);
  ESAAS_TRY(const auto known, predecessors());
  const auto [name, until] = model::ownership_of(query.value);
  IndexQuery as_owner = query;
  as_owner.value = name;
  as_owner.from_seq = std::max(query.from_seq, owned_since(*known, name, until));
  as_owner.to_seq = std::min(query.to_seq, until - 1);
  std::vector<std::uint64_t> seqs;
  if (as_owner.from_seq <= as_owner.to_seq) {
    ESAAS_TRY(seqs, log_.read_index(as_owner));
  }
  if (name == query.value) return seqs;
  // Its last invoices are logged under its new name.
  ESAAS_TRY(const auto later, log_.read_index(query));
  seqs.insert(query.newest_first ? seqs.begin() : seqs.end(), later.begin(), later.end());
  seqs.resize(std::min(seqs.size(), query.limit));
  return seqs;
}

event::Event with_logged_names(event::Event event) {
  const std::string shown = event.tenant();
  const auto [name, until] = model::ownership_of(shown);
  if (name != shown && event.seq() < until) rename_fields(event, shown, std::string(name));
  return event;
}

}  // namespace esaas::store

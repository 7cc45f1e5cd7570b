#include "api/routes/log/audit_text.h"

#include <string>
#include <utility>
#include <vector>

#include "api/routes/read_pool.h"
#include "store/export/text_record.h"
#include "store/views/audit_details.h"
#include "store/views/user_names.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;

constexpr std::size_t kPageEntries = 100;

/// Used on the pool's thread, one page at a time. Shared, because a read that took too long outlives its stream.
class AuditPages {
 public:
  AuditPages(const store::EventLog& log, std::shared_ptr<const state::Fleet> head, store::AuditQuery query,
             TimeZone zone)
      : log_(log), names_(log, std::move(head)), query_(std::move(query)), zone_(std::move(zone)) {
    query_.limit = kPageEntries;
  }

  /// Empty: there is no more.
  Result<std::string> next() {
    std::string text;
    while (text.empty() && !is_over_) {
      ESAAS_TRY(const store::AuditPage page, store::AuditView(log_).list(query_));
      if (!has_begun_) append_csv_header(fields({}, {}, {}), text);
      has_begun_ = true;
      for (const store::AuditEntry& entry : page.entries) {
        ESAAS_TRY(const std::string name, names_.of(entry));
        ESAAS_TRY(const store::AuditDetails details, store::details_of(log_, entry));
        append_csv(fields(entry, name, details), text);
      }
      query_.cursor = page.next_cursor;
      is_over_ = page.next_cursor == 0;
    }
    return text;
  }

 private:
  [[nodiscard]] std::vector<store::Field> fields(const store::AuditEntry& entry, const std::string& name,
                                                 const store::AuditDetails& details) const {
    const auto clock = [&](std::int64_t at_us) {
      return at_us == 0 ? std::string() : zone_.clock_text(from_us(at_us));
    };
    return {{"time", clock(entry.at_us)},
            {"time_zone", zone_.name()},
            {"person", name.empty() ? entry.user : name},
            {"token", entry.user},
            {"address", entry.address},
            {"action", entry.action},
            {"tenant", entry.tenant},
            {"cluster", entry.cluster},
            {"what", details.what},
            {"before", details.before},
            {"after", details.after},
            {"reason", entry.reason},
            {"outcome", entry.outcome},
            {"detail", entry.detail},
            {"finished", clock(entry.finished_at_us)},
            {"method", entry.method},
            {"url", entry.url},
            {"operation", entry.operation_id},
            {"event", std::to_string(entry.seq), true}};
  }

  const store::EventLog& log_;
  store::UserNames names_;
  store::AuditQuery query_;
  const TimeZone zone_;
  bool has_begun_ = false;
  bool is_over_ = false;
};

class AuditStream final : public http::BodyStream {
 public:
  AuditStream(const Call& call, store::AuditQuery query, TimeZone zone)
      : reads_(call.foundation.reads),
        exchange_(call.exchange),
        pages_(std::make_shared<AuditPages>(call.foundation.log, call.foundation.front.head(), std::move(query),
                                            std::move(zone))) {}

  asio::awaitable<Result<bool>> next(std::string& piece) override {
    if (exchange_->stopping()) co_return fail(ErrorCode::kUnavailable, "the server is stopping");
    std::function<Result<std::string>()> read = [pages = pages_] { return pages->next(); };
    ESAAS_CO_TRY(piece, co_await reads_.run<std::string>(exchange_, std::move(read)));
    co_return !piece.empty();
  }

 private:
  const Reads reads_;
  std::shared_ptr<http::Exchange> exchange_;
  std::shared_ptr<AuditPages> pages_;
};

}  // namespace

std::unique_ptr<http::BodyStream> make_audit_stream(const Call& call, store::AuditQuery query, TimeZone zone) {
  return std::make_unique<AuditStream>(call, std::move(query), std::move(zone));
}

}  // namespace esaas::api

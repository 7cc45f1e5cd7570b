#include "api/routes/data/audited_read.h"

#include "api/routes/submit.h"

namespace esaas::api {

boost::asio::awaitable<Result<void>> audit_read(const Call& call, const state::Cluster& cluster,
                                                command::NoteDocumentsRead read) {
  RecentReads& audited = call.foundation.shares->audited_reads;
  const Time now = call.foundation.now();
  std::string key =
      call.caller.actor() + " " + std::to_string(cluster.created_seq()) + " " + read.endpoint + " " + read.indices;
  if (audited.has(key, now)) co_return Result<void>{};
  loop::Submission submission = make_submission(call, std::move(read), ChangeOptions());
  ESAAS_CO_CHECK(co_await submit(call, std::move(submission)));
  audited.add(std::move(key), now);
  co_return Result<void>{};
}

}  // namespace esaas::api

// Lets contract_test.py call the library. Calls and results are lines of JSON on standard input and output. So are the
// library's requests, each followed by its body, which lets the test count them and damage their answers.

#include <iostream>
#include <mutex>

#include "reconcilers/engines/copy/json.h"
#include "reconcilers/runtime/copy/copier.h"

namespace esaas::copy {
namespace {

Json read_line() {
  std::string line;
  std::getline(std::cin, line);
  return parse_json(line).value_or(Json());
}

Side side_of(const Json& call, const char* name) {
  return {
      text_at(call, {name}),
      [name](const std::string& method, const std::string& path, const std::string& body) -> Result<es::RequestAnswer> {
        static std::mutex one_at_a_time;
        const std::scoped_lock lock(one_at_a_time);
        std::cout << Object{{"side", name}, {"method", method}, {"path", path}, {"bytes", body.size()}} << '\n'
                  << body << std::flush;
        const Json head = read_line();
        es::RequestAnswer answer{static_cast<unsigned>(number_at(head, {"status"})), {}};
        answer.body.resize(static_cast<std::size_t>(number_at(head, {"bytes"})));
        std::cin.read(answer.body.data(), std::ssize(answer.body));
        if (answer.status == 0) return fail(ErrorCode::kUnavailable, "no answer");
        return answer;
      }};
}

/// `kept` and `purged` have uuids by name.
Terms terms_of(const Json& call) {
  Terms terms{
      .permit_drop = [](const Drop& drop) { return gate::pass(gate::Act::kDeleteIndex, gate::by_policy(drop.why)); }};
  terms.has_receipts = is_true(call, {"has_receipts"});
  terms.is_source_foreign = is_true(call, {"is_foreign"});
  terms.shards_at_once = static_cast<std::size_t>(number_at(call, {"shards_at_once"}, 4));
  if (!json_at(call, {"at_s"}).is_null()) terms.began_at = Time{} + std::chrono::seconds{number_at(call, {"at_s"})};
  for (const std::string_view list : {"kept", "purged"}) {
    for (const auto& entry : object_at(call, {list})) {
      model::Kept& kept = terms.kept.emplace_back();
      kept.set_name(std::string(entry.key()));
      kept.set_index_uuid(text_at(entry.value()));
      kept.set_purge_seq(list == "purged" ? 1 : 0);
    }
  }
  return terms;
}

Result<Object> run(Copier& copier, const Json& call) {
  const Side from = side_of(call, "from");
  const Side to = side_of(call, "to");
  const std::string name = text_at(call, {"call"});
  std::vector<std::string> indices;
  for (const Json& index : array_at(call, {"indices"})) indices.push_back(text_at(index));
  if (name == "pass") {
    ESAAS_TRY(const Pass pass, copier.pass(from, to, terms_of(call)));
    if (!pass.troubles.empty() && !is_true(call, {"goes_on"})) return std::unexpected(pass.troubles.front());
    Array troubles;
    for (const Error& trouble : pass.troubles) troubles.emplace_back(trouble.detail);
    Object to_keep;
    for (const model::Kept& kept : pass.to_keep) to_keep[kept.name()] = kept.index_uuid();
    return Object{{"troubles", troubles},
                  {"complete", pass.is_complete},
                  {"to_keep", to_keep},
                  {"kept_gone", boost::json::value_from(pass.kept_gone)},
                  {"obstacles", boost::json::value_from(pass.obstacles)},
                  {"documents", pass.documents},
                  {"written", pass.written},
                  {"deleted", pass.deleted},
                  {"writable", boost::json::value_from(pass.writable)},
                  {"notes", boost::json::value_from(pass.notes)}};
  }
  if (name == "parity") {
    copier.forget_comparisons();
    ESAAS_TRY(const Parity parity, copier.compare_contents(from, to));
    return Object{{"obstacles", boost::json::value_from(parity.obstacles)},
                  {"notes", boost::json::value_from(parity.notes)}};
  }
  if (name == "restore") {
    ESAAS_CHECK(restore_index(to, from, indices.at(0)));
    return Object();
  }
  if (name == "compare") {
    std::vector<Query> queries;
    for (const Json& query : array_at(call, {"queries"}))
      queries.push_back({text_at(query, {"path"}), text_at(query, {"body"})});
    ESAAS_TRY(const auto sentences, copier.compare(from, to, queries));
    return Object{{"differences", boost::json::value_from(sentences)}};
  }
  if (name == "mark") {
    ESAAS_CHECK(mark_as_leader(to, text_at(call, {"switch"})));
    return Object();
  }
  if (name == "rescue") {
    ESAAS_TRY(const auto lost, rescue_lost_writes(from, to, text_at(call, {"switch"})));
    return Object{{"lost", lost}};
  }
  ESAAS_CHECK(name == "block" ? block_writes(from, indices) : unblock_writes(from, indices));
  return Object();
}

}  // namespace
}  // namespace esaas::copy

int main() {
  namespace copy = esaas::copy;
  copy::Copier copier;
  for (copy::Json call = copy::read_line(); !call.is_null(); call = copy::read_line()) {
    const auto result = copy::run(copier, call);
    std::cout << (result ? *result
                         : copy::Object{{"error", name_of(result.error().code)}, {"detail", result.error().detail}})
              << '\n'
              << std::flush;
  }
}

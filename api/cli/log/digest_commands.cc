// esaas digest ..., esaas event proof

#include <iostream>
#include <memory>

#include "api/cli/commands.h"
#include "api/cli/data_file.h"
#include "core/base/hash.h"
#include "core/events/event_kind.h"
#include "store/digests/digest_record.h"
#include "store/digests/proof.h"
#include "store/log/record_codec.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// What goes into a file is JSON whether it is asked for or not.
int print_json(const Session& session, const Result<json::object>& answer) {
  if (!answer) return print_error(answer.error());
  session.print_data(*answer);
  return kSuccess;
}

int sign_now(const Session& session) {
  ChangeOptions none;
  const auto answer = send_change(session, none, "POST", "/v1/digests", {});
  if (!answer || session.json) return print_json(session, answer);
  std::cout << "digest " << cell(*answer, "seq") << " covers events " << cell(*answer, "first_seq") << " to "
            << cell(*answer, "through_seq") << "; keep it elsewhere: esaas log digest show " << cell(*answer, "seq")
            << "\n";
  return kSuccess;
}

Result<store::Proof> proof_of_file(const std::string& path) {
  ESAAS_TRY(auto object, read_data_object(path));
  return store::proof_from_json(std::move(object));
}

int run_check(const Session& session, const std::string& path, const std::string& key_hex) {
  const auto proof = proof_of_file(path);
  if (!proof) return print_error(proof.error());
  const auto key = store::bytes_of_hex(key_hex, "public_key");
  if (!key) return print_error(key.error());
  const auto checked = store::check_proof(*proof, *key);
  if (!checked) {
    print_error(checked.error());
    return kOperationFailed;
  }
  const auto& digest = proof->under.digest;
  if (session.json) {
    session.print_data(json::object{{"seq", proof->seq}, {"proven", true}, {"digest", proof->under.seq}});
    return kSuccess;
  }
  event::Event event;
  const bool is_shown = !proof->record.empty() && store::decode_record(proof->record, proof->seq, event);
  std::cout << "event " << proof->seq << (is_shown ? " (" + std::string(event::kind_of(event)) + ")" : std::string())
            << " was in the log when key " << digest.key_id() << " signed it up to event " << digest.through_seq()
            << " at " << to_rfc3339(from_us(digest.signed_at_us())) << "\n";
  return kSuccess;
}

struct DigestOptions {
  std::uint64_t seq = 0;
  std::size_t limit = 100;
  std::string file;
  std::string public_key;
};

}  // namespace

void add_digest_commands(CLI::App& app, Session& session, Action& action) {
  auto options = std::make_shared<DigestOptions>();
  auto* digest = app.add_subcommand("digest", "Manage signatures over the log, which reveal later changes to it");
  digest->require_subcommand(1);
  auto* list = digest->add_subcommand("list", "All digests, oldest first");
  add_limit(*list, options->limit);
  list->callback([options, &session, &action] {
    action = [options, &session] {
      return session.print_list("/v1/digests", options->limit,
                                {{"DIGEST", "seq"},
                                 {"FROM", "first_seq"},
                                 {"TO", "through_seq"},
                                 {"SIGNED", "signed_at"},
                                 {"KEY", "key_id"},
                                 {"ROOT", "root", Shown::kInPipe}});
    };
  });
  auto* show = digest->add_subcommand("show", "Show one digest as JSON");
  show->add_option("seq", options->seq, "Event number of the digest")->required();
  show->callback([options, &session, &action] {
    action = [options, &session] {
      return print_json(session, session.get("/v1/digests/" + std::to_string(options->seq)));
    };
  });
  auto* sign = digest->add_subcommand("sign", "Sign the log now");
  sign->callback([&session, &action] { action = [&session] { return sign_now(session); }; });
  auto* check = digest->add_subcommand(
      "check-proof", "Check a proof from `esaas log digest show --proof`; needs neither server nor log");
  check->add_option("file", options->file, "The proof")->required();
  check
      ->add_option("--public-key", options->public_key,
                   "Public key of the signature in hexadecimal, from your own copy")
      ->required();
  check->callback([options, &session, &action] {
    action = [options, &session] { return run_check(session, options->file, options->public_key); };
  });
  auto* event = app.add_subcommand("event", "Work with one event of the log");
  event->require_subcommand(1);
  auto* proof = event->add_subcommand("proof", "Print a proof that the event is covered by a signed digest");
  proof->add_option("seq", options->seq, "Event number")->required();
  proof->callback([options, &session, &action] {
    action = [options, &session] {
      return print_json(session, session.get("/v1/events/" + std::to_string(options->seq) + "/proof"));
    };
  });
}

}  // namespace esaas::api::cli

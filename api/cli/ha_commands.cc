// esaas controllers, and esaas log move

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <iostream>
#include <memory>

#include "api/cli/commands.h"
#include "api/config/load.h"
#include "api/ha/log_move.h"

namespace esaas::api::cli {
namespace {

struct MoveOptions {
  std::string config_file;
  bool to_kafka = false;
  bool from_kafka = false;
  bool again = false;
};

int move_log(const MoveOptions& options, bool as_json) {
  const auto config = config::load(options.config_file, config::read_environment());
  if (!config || !config->ha) {
    std::cerr << (config ? options.config_file + ": the table [ha] is missing: it names the brokers and the topic\n"
                         : config::to_text(config.error(), options.config_file));
    return kUsage;
  }
  const auto progress = [](const std::string& step) { std::cerr << step << "\n"; };
  const auto moved =
      options.to_kafka ? ha::move_to_kafka(*config, progress) : ha::move_from_kafka(*config, options.again, progress);
  if (!moved) return print_error(moved.error());
  const std::string hash = to_hex(to_bytes(moved->chain_hash));
  if (as_json) {
    std::cout << boost::json::serialize(
                     boost::json::object{{"events", moved->events}, {"chain_hash", hash}, {"secrets", moved->secrets}})
              << "\n";
    return kSuccess;
  }
  std::cout << moved->events << " events and " << moved->secrets << " secrets are in "
            << (options.to_kafka ? "topic " + config->ha->topic : config->data_dir.string())
            << ", verified; chain hash " << hash << "\n"
            << (options.to_kafka ? "Start the controllers now.\n"
                                 : "Remove [ha] and [ha.kafka] from the configuration, then start this controller "
                                   "alone. Leave the others stopped.\n");
  return kSuccess;
}

int show_controllers(const Session& session) {
  auto answer = session.get("/v1/controllers");
  if (!answer) return print_error(answer.error());
  if (cell(*answer, "log") == "embedded" && !session.json) {
    std::cout << "This controller runs alone, on an embedded log.\n";
    return kSuccess;
  }
  return session.print_items((*answer)["items"].as_array(), {{"NAME", "name"},
                                                             {"ROLE", "role"},
                                                             {"VERSION", "version"},
                                                             {"EVENT", "seq"},
                                                             {"LAG MS", "lag_ms"},
                                                             {"PLAN DIFFERENCES", "plan_differences"},
                                                             {"URL", "url"},
                                                             {"CANNOT LEAD", "problem"}});
}

}  // namespace

void add_move_command(CLI::App& log, const Session& session, Action& action) {
  auto options = std::make_shared<MoveOptions>();
  auto* move = log.add_subcommand(
      "move", "Move the log with its secrets into Kafka or back, and verify it; stop all controllers first");
  move->add_option("--config,-c", options->config_file, "Configuration file with the table [ha]")
      ->envname("ESAAS_CONFIG")
      ->required();
  auto* direction = move->add_option_group("Direction");
  direction->add_flag("--to-kafka", options->to_kafka, "From data_dir into the topic");
  auto* back = direction->add_flag("--from-kafka", options->from_kafka,
                                   "From the topic into data_dir, which becomes an embedded log");
  direction->require_option(1);
  move->add_flag("--again", options->again, "Although another controller has taken the log; only if that log is lost")
      ->needs(back);
  move->callback(
      [options, &session, &action] { action = [options, &session] { return move_log(*options, session.json); }; });
}

void add_controllers_command(CLI::App& app, const Session& session, Action& action) {
  app.add_subcommand("controllers", "List the controllers: which one leads, and how current the standbys are")
      ->callback([&session, &action] { action = [&session] { return show_controllers(session); }; });
}

}  // namespace esaas::api::cli

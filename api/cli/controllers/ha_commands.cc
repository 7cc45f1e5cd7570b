// esaas controllers, esaas log move and esaas log refill

#include <boost/json/array.hpp>
#include <iostream>
#include <memory>
#include <optional>

#include "api/cli/commands.h"
#include "api/config/load.h"
#include "reconcilers/runtime/ha/log_move.h"
#include "reconcilers/runtime/ha/log_refill.h"

namespace esaas::api::cli {
namespace {

struct MoveOptions {
  std::string config_file;
  bool to_kafka = false;
  bool from_kafka = false;
  bool again = false;
};

struct RefillOptions {
  std::string config_file;
  loop::RefillWish wish;
};

/// Nothing: what is wrong has been printed.
std::optional<config::Config> load_with_ha(const std::string& file) {
  auto config = config::load(file, config::read_environment());
  if (config && config->ha) return std::move(*config);
  std::cerr << (config ? file + ": the table [ha] is missing: it names the brokers and the topic\n"
                       : config::to_text(config.error(), file));
  return std::nullopt;
}

void add_config_option(CLI::App& command, std::string& file) {
  command.add_option("--config,-c", file, "Configuration file with the table [ha]")
      ->envname("ESAAS_CONFIG")
      ->required();
}

void print_step(const std::string& step) { std::cerr << step << "\n"; }

int refill_log(const RefillOptions& options, const Session& session) {
  const auto config = load_with_ha(options.config_file);
  if (!config) return kUsage;
  const auto refilled = ha::refill_kafka(*config->ha, config->data_dir, options.wish, print_step);
  if (!refilled) return print_error(refilled.error());
  if (session.json) {
    boost::json::object answer{{"refilled", !refilled->from.empty()}};
    if (!refilled->from.empty())
      answer.insert({{"from", refilled->from}, {"events", refilled->events}, {"secrets", refilled->secrets}});
    session.print_data(answer);
  } else if (refilled->from.empty()) {
    std::cout << "No controller misses anything in topic " << config->ha->topic << ", so nothing was refilled.\n";
  } else {
    std::cout << "Topic " << config->ha->topic << " holds the " << refilled->events << " events and "
              << refilled->secrets << " secrets of " << refilled->from
              << ", verified. The controllers go on by themselves.\n";
  }
  return kSuccess;
}

int move_log(const MoveOptions& options, const Session& session) {
  const auto config = load_with_ha(options.config_file);
  if (!config) return kUsage;
  const auto moved = options.to_kafka ? ha::move_to_kafka(*config->ha, config->data_dir, print_step)
                                      : ha::move_from_kafka(*config->ha, config->data_dir, options.again, print_step);
  if (!moved) return print_error(moved.error());
  const std::string hash = to_hex(to_bytes(moved->chain_hash));
  if (session.json) {
    session.print_data(
        boost::json::object{{"events", moved->events}, {"chain_hash", hash}, {"secrets", moved->secrets}});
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
  add_config_option(*move, options->config_file);
  auto* direction = move->add_option_group("Direction");
  direction->add_flag("--to-kafka", options->to_kafka, "From data_dir into the topic");
  auto* back = direction->add_flag("--from-kafka", options->from_kafka,
                                   "From the topic into data_dir, which becomes an embedded log");
  direction->require_option(1);
  move->add_flag("--again", options->again, "Although another controller has taken the log; only if that log is lost")
      ->needs(back);
  move->callback(
      [options, &session, &action] { action = [options, &session] { return move_log(*options, session); }; });
}

void add_refill_command(CLI::App& log, const Session& session, Action& action) {
  auto options = std::make_shared<RefillOptions>();
  auto* refill = log.add_subcommand(
      "refill", "Give Kafka back what it has lost of the log, from the best copy; leave all controllers running");
  add_config_option(*refill, options->config_file);
  refill
      ->add_option("--from", options->wish.from,
                   "The controller whose copy counts; by default the one with the best copy")
      ->type_name("NAME");
  refill->add_flag("--accept-loss", options->wish.accepts_loss,
                   "Give up what only another copy has, or a controller that does not run");
  refill->callback(
      [options, &session, &action] { action = [options, &session] { return refill_log(*options, session); }; });
}

void add_controllers_command(CLI::App& app, const Session& session, Action& action) {
  app.add_subcommand("controllers", "List the controllers: which one leads, and how current the standbys are")
      ->callback([&session, &action] { action = [&session] { return show_controllers(session); }; });
}

}  // namespace esaas::api::cli

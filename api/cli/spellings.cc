#include "api/cli/spellings.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "api/cli/command_tree.h"
#include "core/base/text.h"

namespace esaas::api::cli {
namespace {

using Words = std::vector<std::string>;
using Pair = std::pair<const char*, const char*>;

constexpr auto kNouns = std::to_array<Pair>({
    {"cluster proxy", "Give the cluster stable addresses, and say who may use them"},
    {"cluster rate-limit", "Limit how much a user may ask through each proxy"},
    {"cluster policy", "Schedule snapshots and drills; limit replicas and shards"},
    {"cluster repository", "Register and list the places where snapshots are kept"},
    {"cluster follower", "Copy a cluster into another while it serves, and switch to that"},
    {"tenant policy", "Set the policies of a tenant's clusters that have none of their own"},
});

/// From the released spelling to today's. The rows apply in their order.
constexpr auto kMoves = std::to_array<Pair>({
    {"advice checks", "advice list"},
    {"advice history", "advice show --history"},
    {"alert silences", "alert list --silences"},
    {"alert unsilence", "alert silence --off"},
    {"autoscale off", "autoscale remove"},
    {"backup take", "backup create"},
    {"restore", "backup restore"},
    {"bill bookings", "bill list --bookings"},
    {"bill print", "bill show --html"},
    {"bill rate", "bill show --rate"},
    {"bill terms get", "tenant show --terms"},
    {"bill terms", "tenant terms"},
    {"prices", "bill price"},
    {"bill price publish", "bill price set"},
    {"bill price end", "bill price remove"},
    {"export usage", "usage --export"},
    {"campaign steps", "campaign show --steps"},
    {"campaign ready", "campaign wait --ready"},
    {"cluster nodes", "cluster show --nodes"},
    {"cluster endpoints", "cluster show --endpoints"},
    {"cluster connection", "cluster show --connection"},
    {"cluster ca", "cluster show --ca"},
    {"cluster queries", "cluster show --queries"},
    {"cluster content show", "cluster show --content"},
    {"cluster lifecycle show", "cluster show --lifecycle"},
    {"cluster following", "cluster show --follower"},
    {"cluster copy", "cluster follower create"},
    {"cluster limit-copy", "cluster follower set"},
    {"cluster switch", "cluster follower switch"},
    {"cluster release", "cluster follower delete"},
    {"cluster companion kinds", "catalogue --companions"},
    {"cluster indices", "cluster index"},
    {"cluster index settings", "cluster index set"},
    {"cluster kibana install", "cluster kibana set"},
    {"cluster plugin install", "cluster plugin set"},
    {"cluster limit", "cluster rate-limit set"},
    {"cluster policies", "cluster policy set"},
    {"cluster proxies", "cluster proxy set"},
    {"cluster replace-ca", "cluster security --replace-ca"},
    {"cluster request", "cluster search --request"},
    {"cluster settings", "cluster configure --dynamic"},
    {"cluster snapshot repositories", "cluster repository list"},
    {"cluster snapshot register", "cluster repository set"},
    {"cluster snapshot take", "cluster snapshot create"},
    {"cluster unprotect", "cluster protect --off"},
    {"cluster reinstate", "cluster resume --planning"},
    {"import marathon", "cluster import"},
    {"cluster import", "cluster adopt --marathon"},
    {"nodes", "cluster list --nodes"},
    {"controllers", "installation show --controllers"},
    {"platforms", "installation show --platforms"},
    {"versions", "catalogue --in-use"},
    {"ledger", "capacity --ledger"},
    {"firewall", "agent firewall"},
    {"freeze add", "freeze create"},
    {"freeze lift", "freeze delete"},
    {"window clear", "window remove"},
    {"events", "log follow"},
    {"trace", "log trace"},
    {"diff", "log diff"},
    {"replay", "log replay"},
    {"plan", "log replay --plan"},
    {"whatif", "log replay --what-if"},
    {"advice replay", "log replay --advice"},
    {"log fold", "log verify --fold"},
    {"digest check-proof", "log verify --proof"},
    {"digest", "log digest"},
    {"log digest sign", "log digest create"},
    {"event proof", "log digest show --proof"},
    {"operation force", "operation override --all"},
    {"undo", "operation undo"},
    {"person remove", "person delete"},
    {"tenant budget get", "tenant show --budget"},
    {"tenant quota get", "tenant show --quota"},
    {"tenant policies", "tenant policy set"},
    {"token issue", "token create"},
    {"token revoke", "token delete"},
});

/// Another command does their job, or all below them has moved.
constexpr std::array kUnlisted{"cluster holds", "cluster replicas", "cluster resize", "version",
                               "event",         "export",           "import"};

/// One of the jobs of a command that shows, sets or removes, depending on its flags.
struct Shorthand {
  const char* words;
  const char* command;
  const char* flag;  ///< empty: it only reads
  const char* description;
};
constexpr auto kShorthands = std::to_array<Shorthand>({
    {"cluster show --settings", "cluster configure --dynamic", "", "Show Elasticsearch's cluster settings"},
    {"cluster show --policy", "cluster policy set", "", "Show the policies"},
    {"cluster show --rate-limits", "cluster rate-limit set", "", "Show how much each user may ask"},
    {"tenant show --policy", "tenant policy set", "", "Show the policies of its clusters"},
    {"tenant show --retention", "tenant retention", "", "Show how long its deleted clusters are kept"},
    {"cluster policy remove", "cluster policy set", "--none", "Remove all policies of the cluster"},
    {"cluster proxy remove", "cluster proxy set", "--count=0", "Remove the proxies"},
    {"cluster rate-limit remove", "cluster rate-limit set", "--remove", "Remove a user's limit"},
    {"tenant policy remove", "tenant policy set", "--none", "Remove all policies of the tenant"},
    {"tenant quota remove", "tenant quota set", "--none", "Remove the quota"},
});

struct Job {
  const char* below;
  const char* title;
  const char* commands;
};
constexpr auto kJobs = std::to_array<Job>({
    {"", "Run clusters", "cluster apply autoscale kept catalogue"},
    {"", "Steer changes", "operation campaign calendar window freeze"},
    {"", "Find out what is wrong", "doctor why advice alert top audit"},
    {"", "Serve tenants", "tenant person token usage bill"},
    {"", "Run the service", "serve gateway installation agent capacity backup log sink completion"},
    {"cluster", "Look", "list show timeline logs search"},
    {"cluster", "Create and delete", "create adopt edit label suspend resume protect delete undelete"},
    {"cluster", "Nodes", "scale group restart upgrade configure plugin keystore move old-node node-lost"},
    {"cluster", "Data", "index indexer content lifecycle policy snapshot repository follower"},
    {"cluster", "Access", "proxy rate-limit security user kibana companion"},
});

/// The names of the commands on the way: "cluster", "show --nodes".
Words path_from(std::string_view words) {
  Words path;
  for (const std::string_view word : split(words, ' ')) {
    if (word.starts_with('-')) {
      path.back().append(" ").append(word);
    } else if (!word.empty()) {
      path.emplace_back(word);
    }
  }
  return path;
}

CLI::App* child_of(CLI::App& parent, const std::string& name) {
  const auto found = parent.get_subcommands([&](CLI::App* one) { return one->get_name() == name; });
  return found.empty() || name.empty() ? nullptr : found.front();
}

CLI::App& command_at(CLI::App& app, const Words& path) {
  CLI::App* command = &app;
  for (const std::string& name : path) command = command->get_subcommand(name);
  return *command;
}

void place(CLI::App& app, CLI::App& command, Words path) {
  const std::string name = path.back();
  path.pop_back();
  CLI::App& parent = command_at(app, path);
  const CLI::App_p kept = command.get_parent()->get_subcommand_ptr(&command);
  command.get_parent()->remove_subcommand(&command);
  // CLI11 checks a name against the top commands when it is set, and against its siblings when it is added.
  CLI::App nowhere;
  nowhere.add_subcommand(kept)->name(name);
  parent.add_subcommand(kept);
  if (!is_variant(command)) return;
  command.group("");
  // For --help and completion. The switch alone never reaches the parser.
  const std::string flag = name.substr(name.find(' ') + 1);
  parent.get_subcommand(name.substr(0, name.find(' ')))
      ->add_flag_function(
          flag, [flag](std::int64_t) { throw CLI::ValidationError(flag, "takes no value"); }, command.get_description())
      ->group("Variants, each with a --help of its own");
}

CLI::App& add_at(CLI::App& app, const char* words, const char* description) {
  CLI::App& command = *app.add_subcommand("unplaced", description);
  place(app, command, path_from(words));
  return command;
}

/// It only declares what may be typed: the words are then parsed again by the command that does the work.
void add_shorthand(CLI::App& app, const Shorthand& shorthand) {
  const Words of_changes{"--reason", "--emergency", "--idempotency-key", "--if-match",
                         "--wait",   "--timeout",   "--dry-run",         "--confirm"};
  CLI::App& added = add_at(app, shorthand.words, shorthand.description);
  CLI::App& command = command_at(app, path_from(shorthand.command));
  const bool is_change = *shorthand.flag != '\0';
  for (const CLI::Option* option : options_of(command)) {
    const std::string what = option->get_description();
    if (option->get_positional()) {
      if (is_change || option->get_required()) added.add_option(option->get_name())->description(what)->required();
    } else if (is_change && std::ranges::count(of_changes, option->get_name()) > 0) {
      const std::string names = option->get_name(false, true);
      (option->get_items_expected_max() == 0 ? added.add_flag(names) : added.add_option(names))->description(what);
    }
  }
  if (is_change && !std::string_view(shorthand.flag).contains('=')) command.get_option(shorthand.flag)->group("");
}

bool takes_value(const CLI::App& command, const std::string& word) {
  const CLI::Option* option = word.starts_with('-') ? command.get_option_no_throw(word) : nullptr;
  return option != nullptr && option->get_items_expected_max() > 0;
}

/// A command line in three parts.
struct Line {
  Words common;  ///< options before and between the names of commands
  Words path;
  Words rest;
};

/// Applies the moves to the beginning of `path`.
Words respelt(Words path) {
  for (const auto& [released, today] : kMoves) {
    const Words old = path_from(released);
    if (path.size() < old.size() || !std::equal(old.begin(), old.end(), path.begin())) continue;
    Words moved = path_from(today);
    moved.insert(moved.end(), path.begin() + std::ssize(old), path.end());
    path = std::move(moved);
  }
  return path;
}

CLI::App* find_command(CLI::App& app, const Words& path) {
  CLI::App* command = &app;
  for (const std::string& name : path) command = command == nullptr ? nullptr : child_of(*command, name);
  return command;
}

/// Stops at the first word that is no command, so that the user's own names are never respelt.
Line take_apart(CLI::App& app, const Words& words) {
  Line line;
  Words typed;
  auto word = words.begin();
  for (; word != words.end() && command_at(app, line.path).get_require_subcommand_min() > 0; ++word) {
    if (word->starts_with('-')) {
      if (takes_value(app, *word) && word + 1 != words.end())
        line.common.push_back(*word++);
      else if (takes_value(app, *word) || *word == "--")
        break;
      line.common.push_back(*word);
      continue;
    }
    typed.push_back(*word);
    Words path = respelt(typed);
    if (find_command(app, path) == nullptr) break;
    line.path = std::move(path);
  }
  line.rest.assign(word, words.end());
  return line;
}

void choose_variant(CLI::App& app, Line& line) {
  if (line.path.empty()) return;
  CLI::App& command = command_at(app, line.path);
  for (auto word = line.rest.begin(); word != line.rest.end() && *word != "--"; ++word) {
    if (const CLI::App* variant = child_of(*command.get_parent(), command.get_name() + " " + *word)) {
      line.path.back() = variant->get_name();
      line.rest.erase(word);
      return;
    }
    if (takes_value(command, *word) && word + 1 != line.rest.end()) ++word;
  }
}

void parse_line(CLI::App& app, const Line& line) {
  Words reversed;
  for (const Words* part : {&line.rest, &line.path, &line.common})
    reversed.insert(reversed.end(), part->rbegin(), part->rend());
  app.parse(reversed);
}

}  // namespace

void arrange_commands(CLI::App& app) {
  for (const auto& [words, description] : kNouns) add_at(app, words, description).require_subcommand(1);
  for (const auto& [released, today] : kMoves) place(app, command_at(app, path_from(released)), path_from(today));
  for (const Shorthand& shorthand : kShorthands) add_shorthand(app, shorthand);
  for (const char* words : kUnlisted) command_at(app, path_from(words)).group("");
  for (const Job& job : kJobs) {
    for (const std::string& name : path_from(job.commands)) {
      const Words path = path_from(std::string(job.below) + " " + name);
      // Placing it again puts it last, which gives --help the order of the table.
      place(app, *command_at(app, path).group(job.title), path);
    }
  }
}

void parse_words(CLI::App& app, const Words& words) {
  Line line = take_apart(app, words);
  choose_variant(app, line);
  parse_line(app, line);
  for (const Shorthand& shorthand : kShorthands) {
    if (line.path != path_from(shorthand.words)) continue;
    line.path = path_from(shorthand.command);
    if (*shorthand.flag != '\0') line.rest.insert(line.rest.begin(), shorthand.flag);
    parse_line(app, line);
  }
}

std::string released_spellings() {
  std::string text;
  for (const auto& [released, today] : kMoves)
    text += fmt::format("  {:<32}{}\n", released, fmt::join(respelt(path_from(released)), " "));
  return text;
}

}  // namespace esaas::api::cli

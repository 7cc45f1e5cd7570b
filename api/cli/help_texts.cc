#include "api/cli/help_texts.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <functional>
#include <vector>

#include "api/cli/command_tree.h"
#include "api/cli/spellings.h"
#include "api/cli/unit_text.h"

namespace esaas::api::cli {
namespace {

std::vector<const CLI::Option*> shown_options(const CLI::App& app) {
  auto options = options_of(app);
  std::erase_if(options, [](const CLI::Option* option) { return option->get_group().empty(); });
  return options;
}

/// "-w,--wait". Long names after the first are released spellings.
std::string names_of(const CLI::Option& option, bool with_released = false) {
  std::string names = option.get_positional() ? option.get_name(true) + "," : "";
  for (const std::string& name : option.get_snames()) names += "-" + name + ",";
  for (const std::string& name : option.get_lnames()) {
    if (with_released || name == option.get_lnames().front()) names += "--" + name + ",";
  }
  names.pop_back();
  return names;
}

std::string type_of(const CLI::Option& option) {
  if (option.get_items_expected_max() == 0) return {};
  const std::string type = option.get_type_name();
  for (const char* unit : {kDurationType, kSizeType, "CPU"}) {
    if (type.contains(unit)) return std::string(" ") + unit;
  }
  if (type.starts_with("TEXT:{")) return " " + type.substr(5);
  return type.contains("INT") || type.contains("FLOAT") ? " NUMBER" : " TEXT";
}

std::string help_row(const std::string& left, const std::string& right, std::size_t width) {
  return left.size() < width ? fmt::format("  {:<{}}{}\n", left, width, right)
                             : fmt::format("  {}\n  {:<{}}{}\n", left, "", width, right);
}

std::string help_row(const CLI::Option& option, bool with_released) {
  std::string left = names_of(option, with_released) + type_of(option);
  if (option.get_items_expected_max() > 1) left += " ...";
  if (option.get_required()) left += " REQUIRED";
  std::string right = option.get_description();
  if (!option.get_default_str().empty()) right += "; default " + option.get_default_str();
  for (const CLI::Option* other : option.get_needs()) right += "; needs " + other->get_name();
  if (!option.get_envname().empty()) right += " [" + option.get_envname() + "]";
  return help_row(left, right, 28);
}

/// The app first, then each command before those below it. `path` begins with a space: " cluster create".
void visit(const CLI::App& app, const std::string& path,
           const std::function<void(const CLI::App&, const std::string&)>& each) {
  each(app, path);
  for (const CLI::App* command : app.get_subcommands(nullptr)) {
    if (is_variant(*command) || (!command->get_name().empty() && !command->get_group().empty()))
      visit(*command, path + " " + command->get_name(), each);
  }
}

std::string words_after(const CLI::App& app) {
  std::string words;
  for (const CLI::App* command : shown_commands(app)) words += command->get_name() + " ";
  for (const CLI::Option* option : shown_options(app)) {
    if (option->nonpositional()) words += option->get_name() + " ";
  }
  return words + "--help";
}

std::string arguments_of(const CLI::App& app) {
  std::string names;
  for (const CLI::Option* option : shown_options(app)) {
    if (option->get_positional()) names += option->get_name() + " ";
  }
  return names;
}

std::string options_with_values(const CLI::App& app) {
  std::string names = " ";
  for (const CLI::Option* option : shown_options(app)) {
    if (option->get_items_expected_max() == 0) continue;
    for (const std::string& name : option->get_lnames()) names += "--" + name + " ";
    for (const std::string& name : option->get_snames()) names += "-" + name + " ";
  }
  return names;
}

/// " --format=csv,jsonl " for each option that takes one of some words.
std::string choices_of(const CLI::App& app) {
  std::string choices = " ";
  for (const CLI::Option* option : shown_options(app)) {
    const std::string type = option->get_type_name();
    if (!type.starts_with("TEXT:{")) continue;
    const std::string words = "=" + type.substr(6, type.find('}') - 6) + " ";
    for (const std::string& name : option->get_lnames()) choices.append("--").append(name).append(words);
    for (const std::string& name : option->get_snames()) choices.append("-").append(name).append(words);
  }
  return choices;
}

/// Runs in bash, and in zsh through bashcompinit. Bash splits words at = and :, so it joins them again.
constexpr std::string_view kCompleter = R"script(_esaas() {
  local command=esaas current=${COMP_WORDS[COMP_CWORD]} word option='' kind='' cluster='' last='' given=0
  local -a line=() server=()
  for word in "${COMP_WORDS[@]:1:$((COMP_CWORD - 1))}"; do
    if [[ $word == : || $last == *: ]]; then last+=$word
    elif [[ $word != = ]]; then line+=("$last"); last=$word; fi
  done
  [[ $current != = ]] || current=''
  for word in "${line[@]}" "$last"; do
    if [[ -z $word ]]; then continue
    elif [[ -n $option ]]; then
      [[ " --server --token-file --ca-file " != *" $option "* ]] || { word=${word//[\"\']/}; server+=("$option" "${word/#\~/$HOME}"); }
      [[ $option != --cluster ]] || cluster=$word
      option=''
    elif [[ -n ${_esaas_words[$command $word]+known} ]]; then command+=" $word"
    elif [[ $word == -* ]]; then
      [[ ${_esaas_valued[$command]}${_esaas_valued[esaas]} != *" $word "* ]] || option=$word
    else
      [[ $given != 0 ]] || cluster=$word
      given=$((given + 1))
    fi
  done
  if [[ -n $option ]]; then kind=${option#--}
  elif [[ $current != -* ]]; then kind=$(cut -d ' ' -f $((given + 1)) <<<"${_esaas_arguments[$command]} "); fi
  COMPREPLY=()
  if [[ -n $kind && $_esaas_kinds == *" $kind "* ]]; then
    compopt +o default 2>/dev/null
    COMPREPLY=($(timeout 3 "${COMP_WORDS[0]}" "${server[@]}" list-names "$kind" --cluster "$cluster" --begin "$current" 2>/dev/null))
  elif [[ -n $option ]]; then
    word=${_esaas_choices[$command]}
    [[ ${_esaas_valued[$command]} == *" $option "* ]] || word=${_esaas_choices[esaas]}
    if [[ $word == *" $option="* ]]; then
      word=${word#*" $option="}
      word=${word%% *}
      COMPREPLY=($(compgen -W "${word//,/ }" -- "$current"))
    fi
  else
    word=${_esaas_words[$command]}
    [[ $command == esaas ]] || word+=" --server --token-file --ca-file --output --at"
    COMPREPLY=($(compgen -W "$word" -- "$current"))
  fi
}
complete -o default -F _esaas esaas
)script";

/// Where words stand for themselves: a backslash, a hyphen that is typed, and a dot that begins a line.
std::string escaped(std::string_view text) {
  std::string safe;
  bool begins = true;
  for (const char c : text) {
    if (begins && (c == '.' || c == '\'')) safe += "\\&";
    if (c == '\\') {
      safe += "\\e";
    } else if (c == '-') {
      safe += "\\-";
    } else {
      safe += c;
    }
    begins = c == '\n';
  }
  return safe;
}

std::string describe(const CLI::Option& option) {
  const std::string name = names_of(option) + (option.get_positional() ? "" : type_of(option));
  std::string text = ".TP\n\\fB" + escaped(name) + "\\fR\n" + escaped(option.get_description());
  if (!option.get_default_str().empty()) text += " (" + escaped(option.get_default_str()) + ")";
  if (!option.get_envname().empty()) text += " [" + escaped(option.get_envname()) + "]";
  return text + "\n";
}

std::string describe(const CLI::App& app) {
  std::string text;
  for (const CLI::Option* option : shown_options(app)) text += describe(*option);
  return text;
}

}  // namespace

std::string help_page(const CLI::App* app, const std::string& words, CLI::AppFormatMode mode) {
  const bool is_all = mode == CLI::AppFormatMode::All;
  std::vector<std::pair<std::string, std::string>> sections;
  const auto section = [&](const std::string& title) -> std::string& {
    const auto found = std::ranges::find(sections, title, [](const auto& one) { return one.first; });
    return found != sections.end() ? found->second : sections.emplace_back(title, "").second;
  };
  for (const CLI::App* command : shown_commands(*app)) {
    section(command->get_group() == "Subcommands" ? "Commands" : command->get_group()) +=
        help_row(command->get_name(), command->get_description(), 14);
  }
  std::string text = app->get_description() + "\nUsage: " + words + (sections.empty() ? "" : " COMMAND");
  for (const CLI::Option* option : is_all ? options_of(*app) : shown_options(*app)) {
    std::string name = option->get_name(true);
    for (char& c : name) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    if (option->get_positional()) text += option->get_required() ? " " + name : " [" + name + "]";
    const std::string& group = option->get_group();
    section(option->get_positional() ? "Arguments" : group.empty() ? "Options" : group) += help_row(*option, is_all);
  }
  text += " [OPTIONS]\n";
  for (const CLI::App* group : app->get_subcommands([](const CLI::App* one) { return one->get_name().empty(); })) {
    if (group->get_require_option_min() == 0) continue;
    text += group->get_require_option_max() == 1 ? "Needs one of" : "Needs at least one of";
    for (const CLI::Option* option : shown_options(*group)) text += " " + option->get_name();
    text += "\n";
  }
  const bool is_top = app->get_parent() == nullptr;
  if (is_all && is_top) section("Earlier spellings, which keep working") = released_spellings();
  for (const auto& [title, rows] : sections) text.append(is_top ? "" : "\n").append(title).append(":\n").append(rows);
  return is_top ? text + app->get_footer() + "\n" : text;
}

std::string completion_for_bash(const CLI::App& app) {
  std::string words;
  std::string arguments;
  std::string valued;
  std::string choices;
  visit(app, "", [&](const CLI::App& command, const std::string& path) {
    const std::string key = "  ['" + app.get_name() + path + "']='";
    words += key + words_after(command) + "'\n";
    // The name of what is created is not there yet.
    if (path != " cluster create") arguments += key + arguments_of(command) + "'\n";
    valued += key + options_with_values(command) + "'\n";
    choices += key + choices_of(command) + "'\n";
  });
  return fmt::format(
      "declare -A _esaas_words=(\n{})\ndeclare -A _esaas_arguments=(\n{})\ndeclare -A _esaas_valued=(\n{})\n"
      "declare -A _esaas_choices=(\n{})\n_esaas_kinds=' {} '\n{}",
      words, arguments, valued, choices, fmt::join(kNamedKinds, " "), kCompleter);
}

std::string completion_for_zsh(const CLI::App& app) {
  return "#compdef esaas\nautoload -U +X bashcompinit && bashcompinit\n" + completion_for_bash(app);
}

std::string man_page(const CLI::App& app, std::string_view version) {
  std::string text = ".TH ESAAS 1 \"\" \"esaas " + std::string(version) + "\" \"User Commands\"\n.SH NAME\nesaas \\- " +
                     escaped(app.get_description()) +
                     "\n.SH SYNOPSIS\n\\fBesaas\\fR \\fICOMMAND\\fR [\\fIOPTION\\fR]...\n.SH OPTIONS\n" +
                     describe(app) + ".SH COMMANDS\n";
  visit(app, "", [&](const CLI::App& command, const std::string& path) {
    if (path.empty() || !shown_commands(command).empty()) return;
    text += ".SS esaas" + escaped(path) + "\n" + escaped(command.get_description()) + "\n" + describe(command);
  });
  return text + ".SH EXIT STATUS\n" + escaped(app.get_footer()) +
         "\n.SH FILES\n.TP\n/etc/esaas/esaas.toml\nthe configuration of the service; each key is explained in it\n"
         ".TP\n/var/lib/esaas/admin\\-token\nthe first administrator's token\n";
}

}  // namespace esaas::api::cli

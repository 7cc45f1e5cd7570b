#include "api/cli/help_texts.h"

#include <fmt/format.h>

#include <functional>
#include <vector>

namespace esaas::api::cli {
namespace {

std::vector<const CLI::App*> shown_commands(const CLI::App& app) {
  return app.get_subcommands([](const CLI::App* command) { return !command->get_group().empty(); });
}

std::vector<const CLI::Option*> shown_options(const CLI::App& app) {
  return app.get_options([](const CLI::Option* option) { return !option->get_group().empty(); });
}

/// The app first, then each command before those below it. `path` begins with a space: " cluster create".
void visit(const CLI::App& app, const std::string& path,
           const std::function<void(const CLI::App&, const std::string&)>& each) {
  each(app, path);
  for (const CLI::App* command : shown_commands(app)) visit(*command, path + " " + command->get_name(), each);
}

std::string words_after(const CLI::App& app) {
  std::string words;
  for (const CLI::App* command : shown_commands(app)) words += command->get_name() + " ";
  for (const CLI::Option* option : shown_options(app)) {
    for (const std::string& name : option->get_lnames()) words += "--" + name + " ";
  }
  if (!words.empty()) words.pop_back();
  return words;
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
    elif [[ $word == -* ]]; then
      [[ ${_esaas_valued[$command]}${_esaas_valued[esaas]} != *" $word "* ]] || option=$word
    elif [[ -n ${_esaas_words[$command $word]+known} ]]; then command+=" $word"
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
    [[ $command == esaas ]] || word+=" --server --token-file --ca-file --json --output --at"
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
  std::string name = option.get_positional() ? option.get_name() : option.get_name(false, true);
  if (!option.get_positional() && option.get_items_expected_max() > 0) name += " " + option.get_type_name();
  std::string text = ".TP\n\\fB" + escaped(name) + "\\fR\n" + escaped(option.get_description());
  if (!option.get_default_str().empty()) text += " (" + escaped(option.get_default_str()) + ")";
  if (!option.get_envname().empty()) text += " [" + escaped(option.get_envname()) + "]";
  return text + "\n";
}

std::string describe(const CLI::App& app) {
  std::string text;
  for (const CLI::Option* option : shown_options(app)) {
    if (option->get_lnames() != std::vector<std::string>{"help"}) text += describe(*option);
  }
  return text;
}

}  // namespace

std::string completion_for_bash(const CLI::App& app) {
  std::string words;
  std::string arguments;
  std::string valued;
  std::string choices;
  visit(app, "", [&](const CLI::App& command, const std::string& path) {
    const std::string key = "  ['" + app.get_name() + path + "']='";
    words += key + words_after(command) + "'\n";
    // The name of what is created is not there yet.
    if (command.get_name() != "create") arguments += key + arguments_of(command) + "'\n";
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

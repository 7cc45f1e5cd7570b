#include "reconcilers/engines/launch/java.h"

#include <fmt/format.h>

#include "core/model/upgrade_path.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::es {

std::string choose_java(std::string_view version, const Artifact& artifact) {
  if (artifact.java_uri.empty()) return {};
  const model::JavaRange range = model::java_for(version);
  // The fetcher of Mesos knows no conditions, so the task downloads by itself.
  return fmt::format(
      R"sh(suits() {{ java=$1; release=$("$java"/bin/java -Xmx16m -version 2>&1 | )sh"
      R"sh(sed -n 's/.* version "\(1\.\)\{{0,1\}}\([0-9]*\).*/\2/p'); )sh"
      R"sh([ -n "$java" ] && [ "${{release:-0}}" -ge {oldest} ] && [ "$release" -le {newest} ]; }} && )sh"
      R"sh(own=$(readlink -f "$(command -v java)" || :) && )sh"
      R"sh({{ suits "$JAVA_HOME" || suits "$home"/jdk || suits "${{own%/bin/java}}" || {{ )sh"
      R"sh(echo "The agent has no suitable Java: downloading one." && )sh"
      R"sh(curl --fail --silent --show-error --location --max-time 600 --output java.tar.gz --url {uri} && )sh"
      R"sh(echo {sum} | sha256sum --check --quiet - && mkdir -p java && )sh"
      R"sh(tar -xzf java.tar.gz --no-same-owner --strip-components 1 -C java && rm java.tar.gz && )sh"
      R"sh(suits "$PWD"/java; }} || {{ echo {failure} >&2; exit 1; }}; }} && )sh"
      R"sh(export JAVA_HOME="$java" ES_JAVA_HOME="$java" OPENSEARCH_JAVA_HOME="$java" && )sh",
      fmt::arg("oldest", range.oldest), fmt::arg("newest", range.newest),
      fmt::arg("uri", shell_word(artifact.java_uri)),
      fmt::arg("sum", shell_word(artifact.java_sha256 + "  java.tar.gz")),
      fmt::arg("failure",
               shell_word(fmt::format("ERROR: Neither the agent nor java_uri provides a Java for {}, such as Java {}.",
                                      model::engine_title(version), range.oldest))));
}

}  // namespace esaas::es

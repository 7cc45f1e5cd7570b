#pragma once
// How Elasticsearch 5 and later are started: settings by -E, the Java virtual machine by a file of options. What 6.x
// and 7.x do differently is in the subclasses.

#include <string>
#include <vector>

#include "reconcilers/engines/launch/launch_dialect.h"

namespace esaas::es {

class LaunchDialectV5 : public LaunchDialect {
 protected:
  NodeSettings settings(const LaunchInput& input, const Artifact& artifact) const override;
  std::string prepare(const LaunchInput& input, const Artifact& artifact) const override;
  NodeSettings environment(const LaunchInput& input, const Artifact& artifact) const override;
  std::string_view option_prefix() const override { return "-E"; }
  std::string_view plugin_tool() const override { return R"("$home"/bin/elasticsearch-plugin install --batch)"; }
  std::string_view plugin_folder() const override { return R"("$home"/plugins)"; }
  std::string_view attribute_prefix() const override { return "node.attr."; }

  /// Options of the Java virtual machine that only this line of versions needs; each begins with a dash, or with the
  /// Java versions that it is for.
  [[nodiscard]] virtual std::vector<std::string> own_jvm_options() const;
  /// Where the configuration is: by settings, and as the shell exports it, each assignment with a blank before it.
  [[nodiscard]] virtual NodeSettings configuration_settings() const;
  [[nodiscard]] virtual std::string_view exports() const;
  /// A plugin's folder is fixed below the program, which is shared and never written to, so a node with plugins gets a
  /// program of its own at ./program. True: of links, where the version follows them; false: of copies.
  [[nodiscard]] virtual bool follows_links() const { return false; }
  /// Shell commands, ending in " && ", that bring a volume into the layout that the version reads; or none.
  [[nodiscard]] virtual std::string arrange_volume(const LaunchInput& input) const;
  [[nodiscard]] virtual NodeSettings role_settings(const LaunchInput& input) const;
  /// Where the masters are, and how one is elected.
  [[nodiscard]] virtual NodeSettings discovery_settings(const LaunchInput& input, const Artifact& artifact) const;
  /// Of a node that is secured.
  [[nodiscard]] virtual NodeSettings security_settings() const { return {}; }
  /// Of the port between nodes.
  [[nodiscard]] virtual std::string_view transport_port_key() const { return "transport.tcp.port"; }
};

class LaunchDialectV6 : public LaunchDialectV5 {
 protected:
  std::vector<std::string> own_jvm_options() const override;
  NodeSettings configuration_settings() const override { return {}; }
  std::string_view exports() const override;
  bool follows_links() const override { return true; }
  NodeSettings security_settings() const override;
  std::string security(const LaunchInput& input) const override;
  std::string arrange_volume(const LaunchInput& input) const override;
};

class LaunchDialectV7 : public LaunchDialectV6 {
 protected:
  NodeSettings discovery_settings(const LaunchInput& input, const Artifact& artifact) const override;
  NodeSettings environment(const LaunchInput& input, const Artifact& artifact) const override;
  /// Its launcher knows the others, and this one from 7.16 on.
  std::vector<std::string> own_jvm_options() const override { return {"-Dlog4j2.formatMsgNoLookups=true"}; }
  std::string_view transport_port_key() const override { return "transport.port"; }
};

/// What both successors of 7.x share: roles as a list, and options that the distribution needs.
class LaunchDialectAfter7 : public LaunchDialectV7 {
 protected:
  NodeSettings role_settings(const LaunchInput& input) const override;
  std::string prepare(const LaunchInput& input, const Artifact& artifact) const override;
  std::string arrange_volume(const LaunchInput& /*input*/) const override { return {}; }

  /// Those for master and data.
  [[nodiscard]] virtual std::vector<std::string> roles(const LaunchInput& input) const = 0;
};

}  // namespace esaas::es

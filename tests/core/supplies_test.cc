// What tenants may bring onto the agents: settings, plugins and destinations.

#include "core/commands/supplies.h"

#include <google/protobuf/text_format.h>
#include <gtest/gtest.h>

#include "core/commands/validate_settings.h"
#include "core/model/companion_kind.h"

namespace esaas::command {
namespace {

std::string rule_of(const Result<void>& result) { return result ? "" : result.error().rule; }

std::string rule_for_setting(const std::string& key, const std::string& value) {
  Settings settings;
  model::Setting& setting = *settings.Add();
  setting.set_key(key);
  setting.set_value(value);
  setting.set_unset(value.empty());
  return rule_of(validate_node_settings(settings, "settings", true));
}

TEST(SuppliedSettings, WhatTheControllerKeepsIsRefusedInEverySpelling) {
  for (const char* key :
       {"default.path.repo.0", "force.path.data", "es.default.path.home", "default.security.manager.enabled",
        "default.tribe.t1.cluster.name", "http.bindHost", "node.maxLocalStorageNodes", "http.host.0", "Path.repo",
        "discovery.zen.minimumMasterNodes", ".path.repo", "name"}) {
    EXPECT_EQ(rule_for_setting(key, "x"), "kept_by_controller") << key;
  }
}

TEST(SuppliedSettings, AnAnalyzersNameIsNoSecret) {
  EXPECT_EQ(rule_for_setting("index.analysis.analyzer.secretary.type", "standard"), "");
  EXPECT_EQ(rule_for_setting("cloud.aws.secret_key", "x"), "no_secret");
}

TEST(SuppliedSettings, FilesOutsideOfTheNodesFoldersAreRefused) {
  const std::vector<std::pair<std::string, std::string>> refused{
      {"pidfile", "node.pid"},
      {"default.pidfile", "/x"},
      {"node.pidfile", "/x"},
      {"appender.file.file", "x"},
      {"index.data_path", "/var/lib"},
      {"index.dataPath", "../../other"},
      {"reindex.ssl.certificate_authorities", "own.pem, /etc/esaas/api.key"},
      {"repositories.url.allowed_urls.0", "file:///mnt/snapshots/*"},
      {"indices.analysis.hunspell.dictionary.location", "${HOME}/x"}};
  for (const auto& [key, value] : refused) {
    EXPECT_EQ(rule_for_setting(key, value), "own_files") << key;
    EXPECT_EQ(rule_for_setting(key, ""), "") << key << " can be removed where it is stored";
  }
  const std::vector<std::pair<std::string, std::string>> accepted{
      {"http.cors.allow-origin", "/https?:..localhost/"},
      {"node.attr.path", "/racks/4"},
      {"reindex.ssl.certificate", "certs/own.pem"},
      {"repositories.s3.base_path", "/logs"},
      {"script.default_lang", "painless"},
      {"repositories.url.allowed_urls", "https://example.com/*"}};
  for (const auto& [key, value] : accepted) EXPECT_EQ(rule_for_setting(key, value), "") << key;
}

class SuppliesTest : public testing::Test {
 protected:
  SuppliesTest() {
    cluster_.mutable_spec()->set_version("2.3.3");
    kinds_.kinds.push_back({.name = "graphite", .parameters = {{.name = "address", .is_destination = true}}});
  }

  std::string rule(const std::string& text) {
    model::Request request;
    EXPECT_TRUE(google::protobuf::TextFormat::ParseFromString(text, &request)) << text;
    const Context context{
        .now = {}, .caller = caller_, .plugins = &listed_, .companions = &kinds_, .isolation = &isolation_};
    return rule_of(check_supplies(fleet_, request.has_create() ? nullptr : &cluster_, request, context));
  }
  std::string install(const std::string& name, const std::string& uri) {
    return rule("install_plugin { plugin { name: '" + name + "' uri: '" + uri + "' } }");
  }
  std::string send_to(const std::string& address) {
    return rule("set_companion { kind: 'graphite' parameters { key: 'address' value: '" + address + "' } }");
  }

  state::FleetState fleet_;
  state::Cluster cluster_;
  state::Isolation isolation_;
  model::CompanionCatalogue kinds_;
  std::set<std::pair<std::string, std::string>> listed_{{"2.3.3", "listed"}};
  Caller caller_{.token_id = "tok-1", .tenant = "a", .role = model::TOKEN_ROLE_ADMIN, .address = {}};
};

TEST_F(SuppliesTest, AnExistingInstallationTakesPluginsFromAnywhere) {
  for (const char* uri : {"", "/srv/own.zip", "https://app:secret@example.com/own.zip"})
    EXPECT_EQ(install("own", uri), "") << uri;
  EXPECT_EQ(send_to("10.0.0.1:2003"), "");
}

TEST_F(SuppliesTest, ANewInstallationTakesOnlyFilesThatItsNodesCanRead) {
  fleet_.head.set_safe_defaults(true);
  isolation_.readable = {"/srv", "/srv/data/plugins"};
  isolation_.hidden = {"/srv/data"};
  for (const char* uri : {"/srv/own.zip", "file:///srv/data/plugins/own.zip", "https://example.com/own.zip"})
    EXPECT_EQ(install("own", uri), "") << uri;
  for (const char* uri : {"/etc/esaas/api.key", "/srv/data/admin-token", "file:///srv/../etc/x", "/srvx/own.zip"})
    EXPECT_EQ(install("own", uri), "readable_file") << uri;
  EXPECT_EQ(rule("create { spec { plugins { name: 'own' uri: '/etc/x' } } }"), "readable_file");
  EXPECT_EQ(install("own", "https://app:secret@example.com/own.zip"), "no_secret");
}

TEST_F(SuppliesTest, OnlyANewInstallationRefusesSecretsInOtherSpellingsAndInValues) {
  for (const bool is_new : {false, true}) {
    fleet_.head.set_safe_defaults(is_new);
    for (const std::string setting :
         {"key: 'cloud.aws.accessKey' value: 'x'", "key: 'cloud.azure.storage.my.key' value: 'x'",
          "key: 'marvel.agent.exporters.x.host' value: 'http://me:word@example.com'"})
      EXPECT_EQ(rule("configure { settings { " + setting + " } }"), is_new ? "no_secret" : "") << setting;
  }
}

TEST_F(SuppliesTest, PluginsCanBeRestrictedToTheCatalogue) {
  isolation_.only_catalogue_plugins = true;
  EXPECT_EQ(install("listed", ""), "");
  EXPECT_EQ(install("listed", "https://example.com/own.zip"), "plugin_in_catalogue");
  EXPECT_EQ(install("analysis-icu", ""), "plugin_in_catalogue");
  caller_.tenant.clear();
  EXPECT_EQ(install("analysis-icu", ""), "") << "an administrator of all tenants";
}

TEST_F(SuppliesTest, DestinationsCanBeRestrictedToAList) {
  isolation_.destinations = {"*.example.com", "carbon", "10.8.0.0/16"};
  for (const char* address : {"a.b.Example.com:2003", "carbon:2003", "10.8.1.2:2003"})
    EXPECT_EQ(send_to(address), "") << address;
  for (const char* address :
       {"example.com:1", "badexample.com:1", "carbon.example.org:1", "10.9.0.1:1", "10.8.0.1.x:1"})
    EXPECT_EQ(send_to(address), "allowed_destination") << address;
  EXPECT_EQ(install("own", "https://files.example.com/own.zip"), "");
  for (const char* uri : {"https://files.example.com@example.org/own.zip", "http://example.org/.example.com"})
    EXPECT_EQ(install("own", uri), "allowed_destination") << uri;
}

TEST_F(SuppliesTest, AValueIsNoOptionOfTheStartScript) {
  const std::string request = "configure { settings { key: 'node.note' value: 'x -d y' } }";
  EXPECT_EQ(rule(request), "no_option_in_value");
  EXPECT_EQ(rule("configure { settings { key: 'node.note' value: 'rack-d' } }"), "");
  cluster_.mutable_spec()->set_version("7.17.28");
  EXPECT_EQ(rule(request), "");
}

}  // namespace
}  // namespace esaas::command

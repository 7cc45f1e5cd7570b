// The one line that names the cause, from the ends of logs. Unless a test says otherwise they are what the programs
// wrote when they were started with wrong settings, without most lines of their stack traces.
#include "reconcilers/engines/rest/error_lines.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/text.h"

namespace esaas::es {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;
using ::testing::StartsWith;

std::string why(std::string_view text) { return error_lines(text).why; }

constexpr std::string_view kUnknownSetting716 =
    R"([2026-12-19T00:07:31,700][INFO ][o.e.n.Node               ] [n1] JVM arguments [-Xms128m, -XX:+UseSerialGC]
[2026-12-19T00:07:31,727][ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [n1] uncaught exception in thread [main]
org.elasticsearch.bootstrap.StartupException: java.lang.IllegalArgumentException: unknown setting [foo.bar] please check that any required plugins are installed
	at org.elasticsearch.bootstrap.Elasticsearch.init(Elasticsearch.java:173) ~[elasticsearch-7.17.28.jar:7.17.28]
Caused by: java.lang.IllegalArgumentException: unknown setting [foo.bar] please check that any required plugins are installed
	at org.elasticsearch.common.settings.AbstractScopedSettings.validate(AbstractScopedSettings.java:561) ~[elasticsearch-7.17.28.jar:7.17.28]
	... 6 more
	Suppressed: java.lang.IllegalArgumentException: unknown setting [thread_pool.bulk.queue_size] did you mean any of [thread_pool.get.queue_size]?
		at org.elasticsearch.common.settings.AbstractScopedSettings.validate(AbstractScopedSettings.java:561) ~[elasticsearch-7.17.28.jar:7.17.28]

warning: no-jdk distributions that do not bundle a JDK are deprecated and will be removed in a future release
uncaught exception in thread [main]
java.lang.IllegalArgumentException: unknown setting [foo.bar] please check that any required plugins are installed
	at org.elasticsearch.common.settings.AbstractScopedSettings.validate(AbstractScopedSettings.java:561)
For complete error details, refer to the log at /sandbox/logs/lab.log
)";

TEST(ErrorLines, AnUnknownSettingIsToldOnceHoweverOftenItIsWritten) {
  const ErrorLines said = error_lines(kUnknownSetting716);
  EXPECT_EQ(said.why, "unknown setting [foo.bar] please check that any required plugins are installed");
  EXPECT_THAT(said.lines, ElementsAre(StartsWith("org.elasticsearch.bootstrap.StartupException: "),
                                      HasSubstr("Suppressed: java.lang.IllegalArgumentException: unknown setting "
                                                "[thread_pool.bulk.queue_size]")));
}

TEST(ErrorLines, TheLauncherOf9xDoesNotHideTheCause) {
  EXPECT_EQ(why("[2026-12-25T05:51:00,314][ERROR][o.e.b.Elasticsearch      ] [n1] fatal exception while booting "
                "Elasticsearch java.lang.IllegalArgumentException: unknown setting [a.b]\n"
                "ERROR: Elasticsearch died while starting up, with exit code 1\n"),
            "unknown setting [a.b]");
}

TEST(ErrorLines, AWrongValueOf2xIsBehindItsException) {
  EXPECT_EQ(why(R"([2026-12-19 00:03:47,396][WARN ][env                      ] [n1] max file descriptors [20000] too low
WARNING: A terminally deprecated method in java.lang.System has been called
Exception in thread "main" SettingsException[Failed to parse int setting [size] with value [abc]]; nested: NumberFormatException[For input string: "abc"];
Likely root cause: java.lang.NumberFormatException: For input string: "abc"
	at java.base/java.lang.NumberFormatException.forInputString(NumberFormatException.java:67)
Refer to the log for complete error details.
)"),
            "Failed to parse int setting [size] with value [abc]");
}

TEST(ErrorLines, TheRootCauseIsAddedWhereItSaysMore) {
  EXPECT_EQ(
      why(R"(Exception in thread "main" BindHttpException[Failed to bind to [39099]]; nested: ChannelException[Failed to bind to: /127.0.0.1:39099]; nested: BindException[Address already in use];
Likely root cause: java.net.BindException: Address already in use
Refer to the log for complete error details.)"),
      "Failed to bind to [39099] (BindException: Address already in use)");
}

TEST(ErrorLines, FailedBootstrapChecksAreAllNamed) {
  const ErrorLines said = error_lines(
      "[2026-12-19T00:06:48,124][WARN ][o.e.b.JNANatives         ] Unable to lock JVM Memory: error=12\n"
      "ERROR: [2] bootstrap checks failed\n"
      "[1]: memory locking requested for elasticsearch process but memory is not locked\n"
      "[2]: max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]\n"
      "ERROR: Elasticsearch did not exit normally - check the logs at /sandbox/logs/lab.log\n");
  EXPECT_EQ(said.why,
            "memory locking requested for elasticsearch process but memory is not locked; max virtual memory areas "
            "vm.max_map_count [65530] is too low, increase to at least [262144]");
  EXPECT_THAT(said.lines, SizeIs(2));
  EXPECT_EQ(
      why("ERROR: [1] bootstrap checks failed. You must address the points described in the following [1] lines "
          "before starting Elasticsearch.\n"
          "bootstrap check failure [1] of [1]: the default discovery settings are unsuitable for production use\n"),
      "the default discovery settings are unsuitable for production use");
}

TEST(ErrorLines, DataOf2xInTheWayOf68) {
  EXPECT_THAT(why("ERROR: Cluster name [tiny] subdirectory exists in data paths [/data/tiny]. All data under these "
                  "paths must be moved up one directory to paths [/data]\n"),
              StartsWith("Cluster name [tiny] subdirectory exists in data paths [/data/tiny]. All data"));
}

TEST(ErrorLines, IndexSettingsOnANodeAreNamed) {
  EXPECT_EQ(why(R"([2026-12-19T00:06:53,942][WARN ][o.e.c.s.SettingsModule   ] [n1] 
curl -XPUT 'http://localhost:9200/_all/_settings?preserve_existing=true' -d '{
  "index.number_of_shards" : "2"
}'
[2026-12-19T00:06:53,970][WARN ][o.e.b.ElasticsearchUncaughtExceptionHandler] [n1] uncaught exception in thread [main]
org.elasticsearch.bootstrap.StartupException: java.lang.IllegalArgumentException: node settings must not contain any index level settings
)"),
            "node settings must not contain any index level settings: index.number_of_shards");
}

TEST(ErrorLines, AJavaThatIsTooOld) {
  constexpr const char* kLine =
      "the minimum required Java version is 8; your Java version from [/opt/java-7] does not meet this requirement";
  EXPECT_EQ(why(kLine), kLine);
}

TEST(ErrorLines, JavasOwnErrors) {
  EXPECT_EQ(why("Error occurred during initialization of VM\nCould not reserve enough space for 94371840000KB object "
                "heap\n"),
            "Could not reserve enough space for 94371840000KB object heap");
  EXPECT_EQ(why("[2026-12-19T00:05:58,661][ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [n1] fatal error in "
                "thread [main], exiting\njava.lang.OutOfMemoryError: Java heap space\n\tat java.util.A.b(A.java:1)\n"),
            "OutOfMemoryError: Java heap space");
}

TEST(ErrorLines, WhatANodeSurvivedDoesNotEndIt) {
  std::string started(kUnknownSetting716);
  started += "[2026-12-19T00:06:09,720][INFO ][o.e.n.Node               ] [n1] started\n";
  started += "[2026-12-19T00:07:09,720][ERROR][o.e.x.Y                  ] [n1] cannot do it\n";
  started += "java.lang.IllegalStateException: no\n";
  EXPECT_EQ(why(started), "");
  started += "java.lang.OutOfMemoryError: GC overhead limit exceeded\n";
  EXPECT_EQ(why(started), "OutOfMemoryError: GC overhead limit exceeded");
  EXPECT_EQ(why("[2026-12-19 00:04:06,364][INFO ][node                     ] [n1] started\nError: no\n"), "");
}

TEST(ErrorLines, PluginsAndWhatTheShellSays) {
  EXPECT_EQ(why("-> Downloading file:///plugin.zip\nERROR: This plugin was built with an older plugin structure.\n"),
            "This plugin was built with an older plugin structure.");
  EXPECT_EQ(why("sh: 1: java: not found\nCommand exited with status 127 (pid: 5)\n"), "sh: 1: java: not found");
  EXPECT_EQ(why("I1219 00:00:00.000000  7 exec.cpp:164] Version: 1.11.0\nI1219 failed\nStarting task t\n"), "");
}

/// As src/launcher/fetcher.cpp of Mesos says it.
TEST(ErrorLines, WhatMesosCouldNotFetchIsNamed) {
  EXPECT_EQ(why("I1219 00:03:47.000001   123 fetcher.cpp:459] Fetching URI 'http://repo.example/es.tar.gz'\n"
                "E1219 00:03:47.396221   123 fetcher.cpp:615] EXIT with status 1: Failed to fetch "
                "'http://repo.example/es.tar.gz': Error downloading resource: 404\n"),
            "Failed to fetch 'http://repo.example/es.tar.gz': Error downloading resource: 404");
}

TEST(ErrorLines, HAProxyTellsTheCauseFirst) {
  const ErrorLines said = error_lines(
      "[NOTICE]   (5434) : haproxy version is 2.6.12-1+deb12u4\n"
      "[ALERT]    (5434) : config : parsing [haproxy.cfg:3] : unknown keyword 'nbthred' in 'global' section\n"
      "[ALERT]    (5434) : config : Error(s) found in configuration file : haproxy.cfg\n"
      "[ALERT]    (5434) : config : Fatal errors found in configuration.\n");
  EXPECT_EQ(said.why, "config : parsing [haproxy.cfg:3] : unknown keyword 'nbthred' in 'global' section");
  EXPECT_THAT(said.lines, SizeIs(3));
}

/// As its users report it.
TEST(ErrorLines, KibanaIsFatal) {
  EXPECT_EQ(why("  log   [14:29:29.040] [info][listening] Server running at http://localhost:5601\n\n"
                " FATAL  Error: Port 5601 is already in use. Another instance of Kibana may be running!\n"),
            "Port 5601 is already in use. Another instance of Kibana may be running!");
  EXPECT_EQ(why(R"({"type":"log","tags":["fatal"],"pid":1,"message":"listen EADDRNOTAVAIL 10.0.0.1:5601"})"),
            "listen EADDRNOTAVAIL 10.0.0.1:5601");
}

TEST(ErrorLines, WhatIsToldIsShortPrintableAndFew) {
  std::string text = "\x1b[31mERROR: \xff\x07red\x1b[0m " + std::string(1000, 'x') + "\n";
  for (int i = 0; i < 20; ++i) text += "ERROR: number " + std::to_string(i) + "\n";
  const ErrorLines said = error_lines(text);
  EXPECT_THAT(said.why, StartsWith("\xef\xbf\xbdred xxx"));
  EXPECT_THAT(said.lines, SizeIs(5));
  EXPECT_EQ(said.lines.back(), "ERROR: number 19");
  std::string wide;
  for (int i = 0; i < 400; ++i) wide += "\xc3\xa9";
  const std::string cut = why("ERROR: " + wide);
  EXPECT_EQ(cut.size(), 600U);
  EXPECT_TRUE(is_valid_utf8(cut));
}

TEST(ErrorLines, CredentialsInUrlsAreMasked) {
  EXPECT_EQ(printable("Fetching 'https://es:s3cret@repo.example/es.tar.gz' and http://a:b@c, not http://d/e@f or x@y"),
            "Fetching 'https://***@repo.example/es.tar.gz' and http://***@c, not http://d/e@f or x@y");
  EXPECT_EQ(printable(R"({"value":"https:\/\/es:s3cret@repo.example\/es.tar.gz"})"),
            R"({"value":"https:\/\/***@repo.example\/es.tar.gz"})");
  EXPECT_EQ(printable("a://b@"), "a://***@");
  EXPECT_EQ(printable("://@ ://"), "://@ ://");
}

TEST(ErrorLines, NothingIsMadeOfNothing) {
  for (const std::string_view text : {"", "\n\n", "[", "[1]: ", "Exception in thread \"", "Caused by: ", "a: b\n",
                                      "Likely root cause: ", "[ALERT]", "{\"tags\":[\"fatal\"],\"message\":\""}) {
    EXPECT_THAT(error_lines(text).lines.size(), ::testing::Le(1U)) << text;
  }
  EXPECT_THAT(error_lines("Starting task t\n").lines, IsEmpty());
}

}  // namespace
}  // namespace esaas::es

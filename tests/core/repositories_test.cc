// Of the clusters that share a snapshot repository one writes: who that is, and what the others are refused.

#include "core/commands/repositories.h"

#include "tests/core/requests.h"
#include "tests/core/story.h"

namespace esaas {
namespace {

using command::RepositoryRoots;
using test::Story;

const RepositoryRoots kRoots{.by_version = {{"2.3.3", "/mnt/s/"}, {"7.17.28", "/mnt/s"}}};

model::Repository repository(const std::string& name, const std::string& location, bool read_only = false,
                             const std::string& type = "fs") {
  model::Repository one;
  one.set_name(name);
  one.set_type(type);
  one.set_location(location);
  one.set_read_only(read_only);
  return one;
}

/// Clusters `logs` and `search` of tenant shop, and `far` of another.
class RepositoriesTest : public ::testing::Test {
 protected:
  RepositoriesTest() {
    story_.given_search();
    story_.accept(command::CreateTenant{"games"});
    for (const auto& [name, tenant] : {std::pair("logs", "shop"), std::pair("far", "games")}) {
      model::CreateCluster create = test::create_search();
      create.set_name(name);
      create.set_tenant(tenant);
      story_.accept(test::submit(create));
      story_.finish_active(name);
    }
  }

  /// Elasticsearch lists these.
  void found(const std::string& cluster, const std::vector<model::Repository>& repositories) {
    event::Event event;
    event.set_cluster(cluster);
    for (const model::Repository& one : repositories) *event.mutable_repositories_found()->add_repositories() = one;
    event.mutable_repositories_found();
    story_.fold(std::move(event));
  }

  Result<std::vector<event::Event>> ask(const std::string& cluster, const std::string& request) {
    command::SubmitOperation command = test::submit_json(request);
    command.cluster = cluster;
    return command::decide(
        story_.state, command,
        {.now = story_.now, .caller = story_.caller, .next_seq = story_.state.seq() + 1, .repository_roots = &kRoots});
  }
  Error refusal(const std::string& cluster, const std::string& request) {
    const auto events = ask(cluster, request);
    return events ? Error{.code = ErrorCode::kInternal, .detail = "accepted", .field = {}, .rule = {}} : events.error();
  }
  /// An open registration; its id.
  std::string registers(const std::string& cluster, const std::string& location, bool read_only = false) {
    auto events = ask(cluster, R"({"register_repository":{"repository":"nightly","location":")" + location +
                                   R"(","read_only":)" + (read_only ? "true" : "false") + "}}");
    if (!events) {
      ADD_FAILURE() << events.error().detail;
      return {};
    }
    for (event::Event& event : *events) story_.fold(event);
    return events->front().operation_id();
  }
  /// The writer that keeps the registration from writing; empty: none.
  std::string writer_for(const std::string& operation_id) {
    const state::Operation operation = story_.operation(operation_id);
    const auto* writer = command::other_writer(story_.state, story_.cluster(operation.cluster()), operation, kRoots);
    return writer == nullptr ? "" : writer->name();
  }
  /// The same of a repository that is there.
  std::string writer_of(const std::string& cluster, int index = 0) {
    const auto* writer = command::other_writer(command::clusters_of(story_.state), story_.cluster(cluster),
                                               story_.cluster(cluster).repositories(index), kRoots);
    return writer == nullptr ? "" : writer->name();
  }

  Story story_;
};

TEST_F(RepositoriesTest, APlaceInABucketHasOneWriter) {
  found("far", {repository("nightly", "backups/shared/", false, "s3")});
  const auto writer_of = [&](const std::string& cluster, const std::string& type, const std::string& location) {
    return writer_for(registers(cluster, location + R"(","type":")" + type));
  };
  EXPECT_EQ(writer_of("search", "s3", "backups/shared"), "far");
  EXPECT_EQ(writer_of("search", "s3", "backups/own"), "");
  EXPECT_EQ(writer_of("search", "gcs", "backups/shared"), "");
  EXPECT_EQ(writer_of("logs", "s3", "backups//own/"), "search") << "its registration is still open";
  for (const std::string location : {"", "/backups", "s3://backups"})
    EXPECT_EQ(
        refusal("logs", R"({"register_repository":{"repository":"a","type":"s3","location":")" + location + "\"}}")
            .rule,
        "bucket");
}

TEST_F(RepositoriesTest, AreInAFolderOfTheClustersOwnUnlessALocationIsNamed) {
  model::RegisterRepository request;
  request.set_repository("nightly");
  EXPECT_EQ(command::wanted_location(story_.cluster("logs"), request, kRoots), "/mnt/s/shop/logs/nightly");
  request.set_location("/mnt/s/shop/./shared//");
  EXPECT_EQ(command::wanted_location(story_.cluster("logs"), request, kRoots), "/mnt/s/shop/shared");
  EXPECT_EQ(writer_for(registers("logs", "")), "");
  EXPECT_EQ(writer_for(registers("search", "")), "");
}

/// Two installations may have a tenant, a cluster and a repository_root of the same names.
TEST_F(RepositoriesTest, AnInstallationWithANameHasAFolderOfItsOwnForNewOnes) {
  story_.state.head.set_installation("1f3a9c2b");
  const RepositoryRoots roots{.by_version = kRoots.by_version,
                              .own_folder = command::own_repositories_folder(story_.state.head)};
  model::RegisterRepository request;
  request.set_repository("nightly");
  EXPECT_EQ(command::wanted_location(story_.cluster("logs"), request, roots), "/mnt/s/shop/1f3a9c2b/logs/nightly");
  story_.state.head.set_has_unnamed_ids(true);
  EXPECT_EQ(command::own_repositories_folder(story_.state.head), "") << "as before there were names";
}

TEST_F(RepositoriesTest, ALocationOutsideOfTheTenantsFolderIsRefusedAndToldWhereItMayBe) {
  for (const std::string location : {"/elsewhere", "/mnt/s", "/mnt/s/games/shared", "/mnt/s/shopping"}) {
    const Error error =
        refusal("logs", R"({"register_repository":{"repository":"nightly","location":")" + location + R"("}})");
    EXPECT_EQ(error.code, ErrorCode::kInvalidArgument) << location;
    EXPECT_EQ(error.field, "location");
    EXPECT_EQ(error.rule, "below_repository_root");
    EXPECT_NE(error.detail.find("/mnt/s/shop or a folder below it"), std::string::npos) << error.detail;
    EXPECT_NE(error.detail.find("/mnt/s/shop/logs/nightly"), std::string::npos) << error.detail;
  }
  EXPECT_EQ(refusal("logs", R"({"register_repository":{"repository":"nightly","location":"/mnt/s/shop"}})").detail,
            "accepted");
}

TEST_F(RepositoriesTest, AVersionWithoutARootHasNone) {
  const RepositoryRoots none;
  command::SubmitOperation command = test::submit_json(R"({"register_repository":{"repository":"nightly"}})");
  const auto events = command::decide(
      story_.state, command,
      {.now = story_.now, .caller = story_.caller, .next_seq = story_.state.seq() + 1, .repository_roots = &none});
  ASSERT_FALSE(events);
  EXPECT_NE(events.error().detail.find("2.3.3 has no repository_root"), std::string::npos) << events.error().detail;
}

TEST_F(RepositoriesTest, TheSamePlaceIsKnownHoweverItIsWritten) {
  for (const std::string theirs : {"/mnt/s/shop/shared", "/mnt/s/shop/shared/", "/mnt/s/shop/./shared", "shared",
                                   "/mnt/s/shop/other/../shared", "/mnt/s/shop/shared/deeper", "/mnt/s/shop"}) {
    found("logs", {repository("theirs", theirs)});
    EXPECT_EQ(writer_for(registers("search", "/mnt/s/shop/shared")), "logs") << theirs;
  }
  for (const std::string theirs : {"/mnt/s/shop/share", "/mnt/s/shop/shared2", "/mnt/s/games/shared"}) {
    found("logs", {repository("theirs", theirs)});
    EXPECT_EQ(writer_for(registers("search", "/mnt/s/shop/shared")), "") << theirs;
  }
}

TEST_F(RepositoriesTest, OneAroundAClustersOwnFolderLeavesItThatFolder) {
  found("logs", {repository("all", "/mnt/s/shop")});
  EXPECT_EQ(writer_for(registers("search", "")), "");
  found("search", {repository("nightly", "/mnt/s/shop/search/nightly")});
  EXPECT_EQ(writer_of("search"), "");
  EXPECT_EQ(writer_of("logs"), "");
  found("logs", {repository("all", "/mnt/s/shop/search")});
  EXPECT_EQ(writer_of("logs"), "search") << "that is in the folder";
}

TEST_F(RepositoriesTest, WhoOnlyReadsIsNoWriter) {
  found("logs", {repository("theirs", "/mnt/s/shop/shared", true)});
  EXPECT_EQ(writer_for(registers("search", "/mnt/s/shop/shared")), "");
}

TEST_F(RepositoriesTest, OfTwoRegistrationsAtOnceTheFirstWrites) {
  const std::string reads = registers("far", "/mnt/s/games/shared", true);
  const std::string first = registers("logs", "/mnt/s/shop/shared");
  const std::string second = registers("search", "/mnt/s/shop/shared/");
  EXPECT_EQ(writer_for(first), "");
  EXPECT_EQ(writer_for(second), "logs");
  found("logs", {repository("nightly", "/mnt/s/shop/shared")});
  EXPECT_EQ(writer_for(first), "");
  story_.finish("logs", first);
  EXPECT_EQ(writer_for(second), "logs") << "though it was asked for before the state knew of the other";
}

TEST_F(RepositoriesTest, TheFirstToHaveItIsTheWriterOfWhatIsDouble) {
  found("search", {repository("nightly", "/mnt/s/shop/shared")});
  found("logs", {repository("nightly", "/mnt/s/shop/shared")});
  found("search", {repository("nightly", "/mnt/s/shop/shared"), repository("other", "/mnt/s/shop/other")});
  EXPECT_EQ(writer_of("search"), "");
  EXPECT_EQ(writer_of("logs"), "search");
  EXPECT_EQ(writer_for(registers("search", "/mnt/s/shop/shared")), "") << "again, by the writer";
  EXPECT_EQ(writer_for(registers("logs", "/mnt/s/shop/shared")), "search");
}

TEST_F(RepositoriesTest, OnlyTheWriterTakesAndDeletesSnapshots) {
  found("search", {repository("nightly", "/mnt/s/shop/shared")});
  found("logs", {repository("nightly", "/mnt/s/shop/shared"), repository("own", "/mnt/s/shop/logs/own")});
  for (const std::string request : {R"({"take_snapshot":{"repository":"nightly","snapshot":"a"}})",
                                    R"({"delete_snapshot":{"repository":"nightly","snapshot":"a"}})",
                                    R"({"upgrade":{"version":"2.4.6","repository":"nightly"}})"}) {
    EXPECT_EQ(refusal("search", request).detail, "accepted") << request;
    const Error error = refusal("logs", request);
    EXPECT_EQ(error.code, ErrorCode::kConflict) << request;
    EXPECT_EQ(error.rule, "repository_has_one_writer");
    EXPECT_NE(error.detail.find("cluster search writes to /mnt/s/shop/shared"), std::string::npos) << error.detail;
  }
  EXPECT_EQ(refusal("logs", R"({"take_snapshot":{"repository":"own","snapshot":"a"}})").detail, "accepted");
  EXPECT_EQ(refusal("logs", R"({"restore_snapshot":{"repository":"nightly","snapshot":"a"}})").detail, "accepted");
}

TEST_F(RepositoriesTest, WhenTheWriterIsGoneAnotherMayWrite) {
  found("search", {repository("nightly", "/mnt/s/shop/shared")});
  found("logs", {repository("nightly", "/mnt/s/shop/shared", true)});
  EXPECT_EQ(writer_for(registers("logs", "/mnt/s/shop/shared")), "search");
  found("search", {});
  EXPECT_EQ(writer_for(registers("logs", "/mnt/s/shop/shared")), "");
  EXPECT_EQ(writer_of("logs"), "");
}

TEST_F(RepositoriesTest, ABucketIsTheSameOneForAllAndNamesOfOtherTenantsAreKept) {
  found("far", {repository("cloud", "backups/shop", false, "s3")});
  found("logs", {repository("cloud", "backups/shop", false, "s3")});
  found("search", {repository("cloud", "backups", false, "s3"), repository("elsewhere", "backups/shop", false, "gcs")});
  EXPECT_EQ(writer_of("search", 0), "") << "beside it in the bucket";
  EXPECT_EQ(writer_of("search", 1), "") << "of another kind";
  const Error error = refusal("logs", R"({"take_snapshot":{"repository":"cloud","snapshot":"a"}})");
  EXPECT_EQ(error.rule, "repository_has_one_writer");
  EXPECT_NE(error.detail.find("a cluster of another tenant writes to backups/shop"), std::string::npos);
  EXPECT_EQ(error.detail.find("far"), std::string::npos) << error.detail;
}

}  // namespace
}  // namespace esaas

// The patch that sets up an indexer.

#include "core/definition/log_setup.h"

#include <gtest/gtest.h>

#include "core/base/json_reading.h"

namespace esaas::definition {
namespace {

model::ClusterSpec with_indexer_that_uses(const std::string& pipeline) {
  model::ClusterSpec spec;
  spec.set_version("8.19.0");
  model::NodeGroup& group = *spec.add_node_groups();
  group.set_name("web");
  group.set_count(1);
  model::Label& parameter = *group.mutable_companion()->add_parameters();
  parameter.set_key("pipeline");
  parameter.set_value(pipeline);
  return spec;
}

bool removes_the_pipeline(const model::ClusterSpec& spec) {
  const boost::json::object patch = patch_for({.name = "web"}, spec).value();
  const auto* pipeline = json_at(patch, {"companions", "web", "parameters"}).as_object().if_contains("pipeline");
  return pipeline != nullptr && pipeline->is_null();
}

TEST(IndexerSetup, WithoutAFormatDropsOnlyAPipelineThatTheEngineRefused) {
  model::ClusterSpec spec = with_indexer_that_uses("web");
  EXPECT_TRUE(removes_the_pipeline(spec));

  model::ContentItem& declared = *spec.mutable_content()->add_items();
  declared.set_kind(model::CONTENT_KIND_PIPELINE);
  declared.set_name("web");
  EXPECT_FALSE(removes_the_pipeline(spec));
  EXPECT_FALSE(removes_the_pipeline(with_indexer_that_uses("of-the-owner")));
}

}  // namespace
}  // namespace esaas::definition

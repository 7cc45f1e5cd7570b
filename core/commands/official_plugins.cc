#include "core/commands/official_plugins.h"

#include <algorithm>
#include <array>

#include "core/model/engine.h"

namespace esaas::command {
namespace {

using model::kAllVersions;
using model::since;

struct Official {
  std::string_view name;
  model::Engines engines;
};

constexpr std::array kOfficial{
    Official{"analysis-icu", {since({2}), kAllVersions}},
    Official{"analysis-kuromoji", {since({2}), kAllVersions}},
    Official{"analysis-nori", {since({6}), kAllVersions}},
    Official{"analysis-phonetic", {since({2}), kAllVersions}},
    Official{"analysis-smartcn", {since({2}), kAllVersions}},
    Official{"analysis-stempel", {since({2}), kAllVersions}},
    Official{"analysis-ukrainian", {since({5}), kAllVersions}},
    Official{"cloud-aws", {{{2}, {3}}}},
    Official{"cloud-azure", {{{2}, {3}}}},
    Official{"cloud-gce", {{{2}, {3}}}},
    Official{"delete-by-query", {{{2}, {3}}}},
    Official{"discovery-azure-classic", {since({5}), kAllVersions}},
    Official{"discovery-ec2", {since({5}), kAllVersions}},
    Official{"discovery-file", {{{5}, {7}}}},
    Official{"discovery-gce", {since({5}), kAllVersions}},
    Official{"discovery-multicast", {{{2}, {3}}}},
    Official{"graph", {{{2}, {3}}}},
    Official{"ingest-attachment", {{{5}, {8, 4}}, kAllVersions}},
    Official{"ingest-geoip", {{{5}, {7}}}},
    Official{"ingest-user-agent", {{{5}, {7}}}},
    Official{"lang-javascript", {{{2}, {6}}}},
    Official{"lang-python", {{{2}, {6}}}},
    Official{"license", {{{2}, {3}}}},
    Official{"mapper-annotated-text", {since({6}), kAllVersions}},
    Official{"mapper-attachments", {{{2}, {6}}}},
    Official{"mapper-murmur3", {since({2}), kAllVersions}},
    Official{"mapper-size", {since({2}), kAllVersions}},
    Official{"marvel-agent", {{{2}, {3}}}},
    Official{"repository-azure", {{{5}, {8}}, kAllVersions}},
    Official{"repository-gcs", {{{5}, {8}}, kAllVersions}},
    Official{"repository-hdfs", {since({5}), kAllVersions}},
    Official{"repository-s3", {{{5}, {8}}, kAllVersions}},
    Official{"shield", {{{2}, {3}}}},
    Official{"store-smb", {since({5}), kAllVersions}},
    Official{"transport-nio", {{{7}, {8}}, model::before({3})}},
    Official{"watcher", {{{2}, {3}}}},
    Official{"x-pack", {{{5}, {7}}}},
};

/// It is a part of these distributions.
struct Included {
  std::string_view name;
  model::Engines engines;
};

constexpr std::array kIncluded{
    Included{"ingest-geoip", {since({6, 7}), kAllVersions}},
    Included{"ingest-user-agent", {since({6, 7}), kAllVersions}},
    Included{"x-pack", {since({6, 3})}},
    Included{"ingest-attachment", {since({8, 4})}},
    Included{"repository-azure", {since({8})}},
    Included{"repository-gcs", {since({8})}},
    Included{"repository-s3", {since({8})}},
};

}  // namespace

bool is_official_plugin(std::string_view name, std::string_view version) {
  const auto found = std::ranges::find(kOfficial, name, &Official::name);
  return found != kOfficial.end() && found->engines.contains(version);
}

bool is_official_plugin(std::string_view name) {
  return std::ranges::find(kOfficial, name, &Official::name) != kOfficial.end();
}

bool is_included(std::string_view name, std::string_view version) {
  const auto found = std::ranges::find(kIncluded, name, &Included::name);
  return found != kIncluded.end() && found->engines.contains(version);
}

google::protobuf::RepeatedPtrField<model::Plugin> without_included(
    const google::protobuf::RepeatedPtrField<model::Plugin>& plugins, std::string_view version) {
  google::protobuf::RepeatedPtrField<model::Plugin> kept;
  for (const model::Plugin& plugin : plugins) {
    if (!is_included(plugin.name(), version)) *kept.Add() = plugin;
  }
  return kept;
}

}  // namespace esaas::command

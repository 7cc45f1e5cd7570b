#include "core/model/engine.h"

#include <algorithm>
#include <cctype>

namespace esaas::model {
namespace {

constexpr std::string_view kElasticsearchWord = "elasticsearch";
constexpr std::string_view kOpenSearchWord = "opensearch";

/// Removes the product and its separator from the front of the text.
bool take_product(std::string_view& text, std::string_view product) {
  const auto lower = [](unsigned char c) { return std::tolower(c); };
  if (text.size() <= product.size() || !std::string_view(" -:/@").contains(text[product.size()]) ||
      !std::ranges::equal(text.substr(0, product.size()), product, {}, lower)) {
    return false;
  }
  text.remove_prefix(product.size() + 1);
  return true;
}

}  // namespace

std::string_view engine_product(std::string_view name) {
  return take_product(name, kOpenSearchWord) ? kOpenSearchWord : kElasticsearchWord;
}

std::string_view engine_number(std::string_view name) {
  take_product(name, engine_product(name));
  return name;
}

std::optional<Engine> parse_engine(std::string_view text) {
  const auto version = parse_version(engine_number(text));
  if (!version) return std::nullopt;
  return Engine{engine_product(text) == kOpenSearchWord ? Product::kOpenSearch : Product::kElasticsearch, *version};
}

std::string engine_name(std::string_view text) {
  const auto engine = parse_engine(text);
  if (!engine) return std::string(text);
  return (engine->product == Product::kOpenSearch ? "opensearch " : "") + std::string(engine_number(text));
}

std::string engine_title(std::string_view name) {
  return (engine_product(name) == kOpenSearchWord ? "OpenSearch " : "Elasticsearch ") +
         std::string(engine_number(name));
}

bool is_older(std::string_view name, std::string_view than) {
  const auto one = parse_engine(name);
  const auto other = parse_engine(than);
  return one && other && *one < *other;
}

bool is_same_major(std::string_view name, std::string_view other) {
  const auto left = parse_engine(name);
  const auto right = parse_engine(other);
  return left && right && left->product == right->product && left->version.major == right->version.major;
}

bool Engines::contains(const Engine& engine) const {
  const Versions& versions = engine.product == Product::kOpenSearch ? opensearch : elasticsearch;
  return engine.version >= versions.from && engine.version < versions.until;
}

bool Engines::contains(std::string_view name) const {
  // A build such as "7.17.28-patched" can do what its release can.
  const std::string_view number = engine_number(name);
  name.remove_suffix(number.size() - std::min(number.find('-'), number.size()));
  const auto engine = parse_engine(name);
  return engine && contains(*engine);
}

}  // namespace esaas::model

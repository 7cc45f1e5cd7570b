#include "reconcilers/runtime/copy/users.h"

#include <sodium.h>

#include <algorithm>

#include "core/model/capabilities.h"
#include "reconcilers/engines/rest/security.h"
#include "reconcilers/runtime/copy/documents.h"
#include "reconcilers/runtime/copy/rest.h"

namespace esaas::copy {
namespace {

/// How one product calls things.
struct Dialect {
  const char* users;
  const char* roles;
  const char* hash;
  const char* roles_of_user;
};

constexpr Dialect kElasticsearch{"/_security/user", "/_security/role", "password_hash", "roles"};
constexpr Dialect kOpenSearch{"/_plugins/_security/api/internalusers", "/_plugins/_security/api/roles", "hash",
                              "opendistro_security_roles"};
constexpr char kRoleMappings[] = "/_plugins/_security/api/rolesmapping";
constexpr char kElasticsearchRoleMappings[] = "/_security/role_mapping";

const Dialect& dialect_of(const Side& side) {
  return can::kSecurityPlugin.contains(side.version) ? kOpenSearch : kElasticsearch;
}

/// Each cluster has its own of these: the controller's, its companions', and the product's.
bool is_the_clusters_own(std::string_view name, const Json& body) {
  return name == es::kControllerName || name.starts_with("esaas-companion-") || name.starts_with("esaas_") ||
         is_true(body, {"metadata", "_reserved"}) || is_true(body, {"reserved"}) || is_true(body, {"static"});
}

/// By name, as bodies that the API takes.
Object own_entries(const Json& all) {
  Object entries;
  for (const auto& entry : object_at(all)) {
    if (entry.key() == "_meta" || is_the_clusters_own(entry.key(), entry.value())) continue;
    Object body;
    for (const auto& member : object_at(entry.value())) {
      const bool is_derived =
          is_one_of(member.key(), {"username", "type", "reserved", "hidden", "static", "transient_metadata"});
      if (!is_derived && !member.value().is_null())
        body[member.key() == "password" ? kElasticsearch.hash : member.key()] = member.value();
    }
    entries[entry.key()] = std::move(body);
  }
  return entries;
}

Result<Json> from_base64(const std::string& text) {
  std::string plain(text.size(), '\0');
  std::size_t size = 0;
  if (sodium_base642bin(reinterpret_cast<unsigned char*>(plain.data()), plain.size(), text.data(), text.size(), nullptr,
                        &size, nullptr, sodium_base64_VARIANT_ORIGINAL) != 0)
    return fail(ErrorCode::kUnavailable, "the users of a cluster cannot be read");
  return parse_json(std::string_view(plain).substr(0, size));
}

/// The APIs show no hashes, so this reads the security index.
Result<Object> read_users(const Side& side) {
  if (&dialect_of(side) == &kOpenSearch) {
    ESAAS_TRY(const Json stored, ask(side, "GET", "/.opendistro_security/_doc/internalusers"));
    ESAAS_TRY(const Json users, from_base64(text_at(stored, {"_source", "internalusers"})));
    return own_entries(users);
  }
  Object users;
  const auto scanned = scan({side, ".security"}, {.query = Object{{"term", Object{{"type", "user"}}}}},
                            [&](Documents& page) -> Result<void> {
                              for (const Document& document : page) {
                                ESAAS_TRY(const Json user, parse_json(document.source));
                                users[text_at(user, {"username"})] = user;
                              }
                              return {};
                            });
  // The index comes with the first user.
  if (!scanned && !failed_with(scanned, ErrorCode::kNotFound)) return std::unexpected(scanned.error());
  return own_entries(users);
}

Result<Object> read_entries(const Side& side, const char* path) {
  ESAAS_TRY(const Json all, ask_if_there(side, "GET", path));
  return own_entries(all);
}

/// In the other product a user has only a password and the roles of `esaas`. Null: it has more.
Json for_other_product(const Json& user, const Dialect& from, const Dialect& to) {
  const Array& roles = array_at(user, {from.roles_of_user});
  const auto is_ours = [](const Json& role) { return text_at(role).starts_with("esaas_"); };
  std::string hash = text_at(user, {from.hash});
  if (!std::ranges::all_of(roles, is_ours) || !array_at(user, {"backend_roles"}).empty() || !hash.starts_with("$2") ||
      hash.size() < 4)
    return {};
  hash[2] = 'a';  // the variants of bcrypt differ in name only, and Elasticsearch knows this one
  return Object{{to.hash, hash}, {to.roles_of_user, roles}};
}

bool has_all_of(const Json& wanted, const Json& actual) {
  return std::ranges::all_of(object_at(wanted),
                             [&](const auto& member) { return json_at(actual, {member.key()}) == member.value(); });
}

struct Carrier {
  const Side& to;
  Notes obstacles = {};

  /// A null in `wanted` cannot be carried.
  Result<void> carry(const char* path, const std::string& noun, const Object& wanted, const Object& actual) {
    for (const auto& entry : wanted) {
      const std::string name(entry.key());
      const Json* there = actual.if_contains(name);
      if (entry.value().is_null()) {
        obstacles.insert(noun + " " + name + " cannot be carried to another product, and differs on the target.");
      } else if (there == nullptr || !has_all_of(entry.value(), *there)) {
        ESAAS_CHECK(send("PUT", path, noun, name, serialize(entry.value())));
      }
    }
    for (const auto& entry : actual) {
      if (!wanted.contains(entry.key())) ESAAS_CHECK(send("DELETE", path, noun, entry.key(), {}));
    }
    return {};
  }

  Result<void> send(const char* method, const char* path, const std::string& noun, const std::string& name,
                    std::string body) {
    ESAAS_TRY(const auto answer, to.request(method, path + path_of(name), std::move(body)));
    if (answer.status >= 500 || answer.status == 429)
      return fail(ErrorCode::kUnavailable,
                  "the target answered " + std::to_string(answer.status) + " for " + noun + " " + name);
    if (answer.status / 100 != 2 && answer.status != 404)
      obstacles.insert(noun + " " + name + " differs: the target refuses the source's with " +
                       std::to_string(answer.status) + ".");
    return {};
  }
};

/// No API of Elasticsearch takes the secret of one.
Result<void> note_api_keys(const Side& from, Notes& obstacles) {
  const Object is_over{{"range", Object{{"expiration_time", Object{{"lt", "now"}}}}}};
  const Object valid{{"filter", Object{{"terms", Object{{"doc_type", Array{"api_key", "service_account_token"}}}}}},
                     {"must_not", Array{is_over, Object{{"term", Object{{"api_key_invalidated", true}}}}}}};
  const auto count = count_documents({from, ".security"}, Object{{"bool", valid}});
  if (failed_with(count, ErrorCode::kNotFound)) return {};
  ESAAS_CHECK(count);
  if (*count > 0)
    obstacles.insert("API keys and service tokens cannot be carried, and stop working: " + std::to_string(*count) +
                     ".");
  return {};
}

/// Within one product.
Result<void> carry_role_mappings(const Side& from, Carrier& carrier) {
  const bool is_opensearch = &dialect_of(from) == &kOpenSearch;
  const char* path = is_opensearch ? kRoleMappings : kElasticsearchRoleMappings;
  ESAAS_TRY(const Object mappings, read_entries(from, path));
  ESAAS_TRY(const Object there, read_entries(carrier.to, path));
  return carrier.carry(path, is_opensearch ? "The mapping of role" : "Role mapping", mappings, there);
}

}  // namespace

Result<Notes> carry_users(const Side& from, const Side& to) {
  const Dialect& source = dialect_of(from);
  const Dialect& target = dialect_of(to);
  Carrier carrier{to};
  ESAAS_TRY(const Object roles, read_entries(from, source.roles));
  if (&source == &target) {
    ESAAS_TRY(const Object there, read_entries(to, target.roles));
    ESAAS_CHECK(carrier.carry(target.roles, "Role", roles, there));
    ESAAS_CHECK(carry_role_mappings(from, carrier));
  } else {
    for (const auto& role : roles)
      carrier.obstacles.insert("Role " + std::string(role.key()) + " cannot be carried to another product.");
  }
  if (&source == &kElasticsearch) ESAAS_CHECK(note_api_keys(from, carrier.obstacles));
  ESAAS_TRY(Object users, read_users(from));
  ESAAS_TRY(const Object there, read_users(to));
  if (&source != &target) {
    // OpenSearch cannot disable a user, so it must not have one that is disabled.
    Object translated;
    for (const auto& user : users) {
      if (text_at(user.value(), {"enabled"}) != "false")
        translated[user.key()] = for_other_product(user.value(), source, target);
    }
    users = std::move(translated);
  }
  ESAAS_CHECK(carrier.carry(target.users, "User", users, there));
  return std::move(carrier.obstacles);
}

}  // namespace esaas::copy

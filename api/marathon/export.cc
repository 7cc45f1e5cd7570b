#include "api/marathon/export.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <set>

#include "core/commands/checks.h"

namespace esaas::marathon {
namespace {

namespace json = boost::json;

std::string scalar_text(const json::value& value) {
  if (value.is_string()) return std::string(value.get_string());
  if (value.is_bool()) return value.get_bool() ? "true" : "false";
  return value.is_number() ? fmt::format("{}", value.to_number<double>()) : "";
}

bool is_set(const json::value& value) {
  if (value.is_array()) return !value.get_array().empty();
  if (value.is_object()) return !value.get_object().empty();
  const std::string text = scalar_text(value);
  return !text.empty() && text != "false" && text != "0";
}

/// An object's members. Each is taken once, so that what is left is what nobody read. The first error is kept.
class Members {
 public:
  Members(json::value value, std::string path, Result<void>& status) : path_(std::move(path)), status_(status) {
    if (value.is_object()) {
      rest_ = std::move(value.get_object());
    } else if (!value.is_null()) {
      wrong(path_, "an object");
    }
  }

  Members object(const char* key) { return {take(key), path_of(key), status_}; }
  Members item(const char* key, const json::value& value) { return {value, path_of(key), status_}; }

  json::array array(const char* key) {
    json::value value = take(key);
    if (value.is_array()) return std::move(value.get_array());
    if (!value.is_null()) wrong(path_of(key), "a list");
    return {};
  }

  std::string text(const char* key) {
    const json::value value = take(key);
    if (value.is_structured()) wrong(path_of(key), "a text");
    return scalar_text(value);
  }

  void read(const char* key, double& number) {
    static const RE2 kNumber(R"((\d{1,12}(?:\.\d+)?))");
    const json::value value = take(key);
    if (!value.is_null() && !RE2::FullMatch(scalar_text(value), kNumber, &number))
      wrong(path_of(key), "a number that is not negative");
  }

  [[nodiscard]] Texts texts() const {
    Texts all;
    for (const auto& member : rest_) all.emplace(member.key(), scalar_text(member.value()));
    return all;
  }

  void list_rest(std::vector<std::string>& paths) const {
    for (const auto& member : rest_) {
      if (is_set(member.value())) paths.push_back(path_of(std::string(member.key())));
    }
  }

  void wrong(const std::string& path, const std::string& expected) {
    if (status_) status_ = command::refuse(path, "must be " + expected, "type");
  }

 private:
  json::value take(const char* key) {
    json::value value = std::move(rest_[key]);
    rest_.erase(key);
    return value;
  }
  [[nodiscard]] std::string path_of(const std::string& key) const { return path_.empty() ? key : path_ + "." + key; }

  json::object rest_;
  std::string path_;
  Result<void>& status_;
};

void read_container(Members container, App& app) {
  container.text("type");
  Members docker = container.object("docker");
  app.image = docker.text("image");
  docker.list_rest(app.other_fields);
  for (const json::value& item : container.array("volumes")) {
    Members mount = container.item("volumes", item);
    Members persistent = mount.object("persistent");
    Volume volume{.type = persistent.text("profileName")};
    persistent.read("size", volume.size_mib);
    if (const std::string type = persistent.text("type"); volume.type.empty() && type != "root") volume.type = type;
    persistent.list_rest(app.other_fields);
    if (volume.size_mib > 0) {
      app.volumes.push_back(volume);
    } else {
      app.other_fields.push_back("container.volumes at " + mount.text("containerPath"));
    }
  }
  container.list_rest(app.other_fields);
}

void read_command(Members& members, App& app) {
  app.command = members.text("cmd");
  for (const json::value& argument : members.array("args")) {
    std::string word = scalar_text(argument);
    RE2::GlobalReplace(&word, R"([\\"])", R"(\\\0)");
    app.command += " \"" + word + "\"";
  }
  std::set<std::string> files;
  const auto add = [&](std::string uri) {
    RE2::GlobalReplace(&uri, "^.*@|[?#;].*", "");
    files.insert(leaf_of(uri));
  };
  for (const json::value& uri : members.array("uris")) add(scalar_text(uri));
  for (const json::value& item : members.array("fetch")) add(members.item("fetch", item).text("uri"));
  app.files.assign(files.begin(), files.end());
}

App read_app(Members& members, std::string id) {
  static const RE2 kStatus("version(Info)?|tasks.*|taskStats|deployments|lastTaskFailure|readinessCheckResults");
  App app;
  app.id = std::move(id);
  members.read("instances", app.instances);
  members.read("cpus", app.cpus);
  members.read("mem", app.mem_mib);
  members.read("disk", app.disk_mib);
  app.env = members.object("env").texts();
  app.labels = members.object("labels").texts();
  read_command(members, app);
  read_container(members.object("container"), app);
  for (const json::value& constraint : members.array("constraints")) {
    const json::array* parts = constraint.if_array();
    if (parts == nullptr || parts->size() < 2 || parts->size() > 3) {
      members.wrong("constraints", "lists of a field, an operator and an optional value");
    } else {
      std::ranges::transform(*parts, std::back_inserter(app.constraints.emplace_back()), scalar_text);
    }
  }
  members.list_rest(app.other_fields);
  std::erase_if(app.other_fields, [](const std::string& field) { return RE2::FullMatch(field, kStatus); });
  std::ranges::sort(app.other_fields);
  return app;
}

std::string absolute(const std::string& group, std::string id) {
  if (!id.starts_with('/')) id.insert(0, group + "/");
  while (id.ends_with('/')) id.pop_back();
  return id;
}

Result<void> read_into(Export& all, const json::value& value, const std::string& group) {
  if (value.is_array()) {
    for (const json::value& item : value.get_array()) ESAAS_CHECK(read_into(all, item, group));
    return {};
  }
  const json::object* object = value.if_object();
  if (object != nullptr && object->contains("app")) return read_into(all, object->at("app"), group);
  const bool is_group =
      object != nullptr && (object->contains("apps") || object->contains("groups") || object->contains("pods"));
  Result<void> status;
  Members members(value, "", status);
  const std::string id = absolute(group, members.text("id"));
  if (is_group) {
    for (const json::value& pod : members.array("pods"))
      all.pods.push_back(absolute(id, members.item("pods", pod).text("id")));
    for (const char* key : {"apps", "groups"}) ESAAS_CHECK(read_into(all, members.array(key), id));
  } else if (id == group) {
    return command::refuse("id", "is missing in an entry of " + group + "/: expected Marathon's apps or groups",
                           "required");
  } else {
    all.apps.push_back(read_app(members, id));
  }
  if (!status) status.error().detail.insert(0, (id.empty() ? "/" : id) + ": ");
  return status;
}

}  // namespace

Result<Export> read_export(const json::value& value) {
  Export all;
  ESAAS_CHECK(read_into(all, value, ""));
  std::ranges::sort(all.apps, {}, &App::id);
  if (const auto twice = std::ranges::adjacent_find(all.apps, {}, &App::id); twice != all.apps.end())
    return command::refuse("id", twice->id + " is given twice; import each Marathon by itself", "unique");
  return all;
}

}  // namespace esaas::marathon

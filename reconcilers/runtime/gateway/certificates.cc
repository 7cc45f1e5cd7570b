#include "reconcilers/runtime/gateway/certificates.h"

#include <algorithm>

#include "store/os/durable_file.h"

namespace esaas::gateway {
namespace {

constexpr Duration kExpiryNotice = std::chrono::days{14};

/// A wildcard stands for one label.
bool covers(const std::string& pattern, const std::string& name) {
  const std::size_t dot = name.find('.');
  return pattern == name || (dot != std::string::npos && pattern == "*" + name.substr(dot));
}

Result<tls::Contents> read_supplied(const std::string& text, bool is_authority) {
  ESAAS_TRY(tls::Contents contents, tls::inspect(text));
  if (is_authority && !contents.is_authority)
    return fail(ErrorCode::kInvalidArgument, "its first certificate may not issue others");
  if (!is_authority && contents.names.empty())
    return fail(ErrorCode::kInvalidArgument, "its first certificate has no subject alternative names");
  if (is_authority && !tls::issue({contents.chain, contents.key}, {.name = "trial"}))
    return fail(ErrorCode::kInvalidArgument, "its key cannot sign with SHA-256, or has no identifier");
  return contents;
}

}  // namespace

void Certificates::read(const std::string& path, bool is_authority, Time now) {
  const auto renew = [&]() -> Result<void> {
    ESAAS_TRY(std::string text, store::read_whole(path));
    if (const auto known = files_.find(path); known != files_.end() && known->second.text == text) return {};
    ESAAS_TRY(tls::Contents contents, read_supplied(text, is_authority));
    if (files_.contains(path) && (now < contents.begins_at || now >= contents.expires_at)) {
      return fail(ErrorCode::kInvalidArgument, "it or its issuer is valid only from " + to_rfc3339(contents.begins_at) +
                                                   " to " + to_rfc3339(contents.expires_at));
    }
    files_.insert_or_assign(path, File{std::move(text), std::move(contents)});
    return {};
  };
  if (const auto renewed = renew(); !renewed) {
    problems_.push_back("The gateways cannot use " + path + ": " + renewed.error().detail);
  } else if (const Time end = files_.at(path).contents.expires_at; now + kExpiryNotice >= end) {
    problems_.push_back("The certificate in " + path + " is valid only until " + to_rfc3339(end) + ".");
  }
}

void Certificates::refresh(const tls::KeyPair& own_authority, Time now) {
  problems_.clear();
  for (const std::string& path : gateways_.certificate_files) read(path, false, now);
  if (gateways_.authority_file.empty()) {
    authority_ = {own_authority.certificate, own_authority.certificate, own_authority.key, {}};
    return;
  }
  read(gateways_.authority_file, true, now);
  const auto supplied = files_.find(gateways_.authority_file);
  if (supplied == files_.end() || (authority_ && authority_->chain == supplied->second.contents.chain)) return;
  authority_ = supplied->second.contents;
  issued_.clear();
}

bool Certificates::lacks_a_file() const {
  return !std::ranges::all_of(gateways_.certificate_files,
                              [&](const std::string& path) { return files_.contains(path); });
}

const tls::Contents* Certificates::supplied_for(const std::string& name) const {
  for (const std::string& path : gateways_.certificate_files) {
    const auto file = files_.find(path);
    if (file == files_.end()) continue;
    const tls::Contents& contents = file->second.contents;
    if (std::ranges::any_of(contents.names, [&](const std::string& one) { return covers(one, name); }))
      return &contents;
  }
  return nullptr;
}

std::optional<std::string> Certificates::issued_for(const std::string& name, Time now) {
  if (const auto known = issued_.find(name); known != issued_.end()) {
    const Duration age = now - known->second.at;
    if (age >= Duration::zero() && age < lifetime_ * 2 / 3) return known->second.pem;
  }
  if (!authority_) return std::nullopt;
  const auto pair = tls::issue({authority_->chain, authority_->key}, {"gateway", tls::Use::kServer, {name}, lifetime_});
  if (!pair) return std::nullopt;
  std::string pem = pair->certificate + authority_->chain + pair->key;
  issued_.insert_or_assign(name, Issued{pem, now});
  return pem;
}

std::vector<Served> Certificates::serving(const std::set<std::string>& names, Time now) {
  if (lacks_a_file()) return {};
  const std::string all = gateways_.host_of("*");
  std::erase_if(issued_, [&](const auto& one) { return one.first != all && !names.contains(one.first); });
  std::vector<Served> served;
  if (const tls::Contents* supplied = supplied_for(all)) {
    served.push_back({supplied->chain + supplied->key, {all}});
  } else if (auto pem = issued_for(all, now)) {
    served.push_back({std::move(*pem), {all}});
  } else {
    return {};
  }
  const tls::Contents* for_all = supplied_for(all);
  for (const std::string& name : names) {
    const tls::Contents* supplied = supplied_for(name);
    if (is_ip_address(name) || (covers(all, name) && supplied == for_all)) continue;
    // HAProxy would prefer a wildcard with a better kind of key.
    if (covers(all, name)) served.front().names.push_back("!" + name);
    if (supplied != nullptr) {
      served.push_back({supplied->chain + supplied->key, {name}});
    } else if (auto pem = gateways_.admits(name) ? issued_for(name, now) : std::nullopt) {
      served.push_back({std::move(*pem), {name}});
    }
  }
  return served;
}

std::string Certificates::authority_for(const std::string& host) const {
  if (const tls::Contents* supplied = supplied_for(host)) return supplied->has_root ? supplied->last : "";
  return authority_ && !lacks_a_file() ? authority_->last : "";
}

}  // namespace esaas::gateway

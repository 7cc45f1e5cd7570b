#pragma once
// Certificates: what the gateways show to clients. A name gets the first supplied certificate that covers it, and
// otherwise one that is issued here, and renewed after two thirds of its life. Thread-compatible.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/model/gateways.h"
#include "reconcilers/runtime/tls/authority.h"

namespace esaas::gateway {

struct Served {
  std::string pem;                 ///< chain and key
  std::vector<std::string> names;  ///< that select it; one with a leading "!" does not
};

class Certificates {
 public:
  Certificates(const model::Gateways& gateways, Duration lifetime) : gateways_(gateways), lifetime_(lifetime) {}

  /// Reads the supplied files again. One that cannot be used keeps what it held before.
  void refresh(const tls::KeyPair& own_authority, Time now);
  /// For the domain, which is first, and these names. Without a usable authority only the supplied ones. None while a
  /// supplied file has never been usable: an issued certificate would take its place.
  std::vector<Served> serving(const std::set<std::string>& names, Time now);

  /// What a client has to trust for this host, in PEM; empty: a root that a supplied file does not have.
  [[nodiscard]] std::string authority_for(const std::string& host) const;
  /// Sentences about files that cannot be used, or expire soon.
  [[nodiscard]] const std::vector<std::string>& problems() const { return problems_; }

 private:
  struct File {
    std::string text;
    tls::Contents contents;
  };
  struct Issued {
    std::string pem;
    Time at;
  };
  void read(const std::string& path, bool is_authority, Time now);
  [[nodiscard]] bool lacks_a_file() const;
  [[nodiscard]] const tls::Contents* supplied_for(const std::string& name) const;
  std::optional<std::string> issued_for(const std::string& name, Time now);

  const model::Gateways& gateways_;
  Duration lifetime_;
  std::map<std::string, File> files_;
  std::optional<tls::Contents> authority_;
  std::map<std::string, Issued> issued_;
  std::vector<std::string> problems_;
};

}  // namespace esaas::gateway

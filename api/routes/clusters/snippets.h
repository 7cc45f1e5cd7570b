#pragma once
// Code that connects to a cluster with its engine's official client, and asks for its health. Pure.

#include <string>

namespace esaas::api {

/// No member has a quote or a blank, except `version`.
struct Destination {
  std::string url;
  std::string version;
  std::string user;     ///< empty: no password is needed. The password is read from ES_PASSWORD
  std::string ca_file;  ///< empty: the system's authorities do
};

std::string curl_snippet(const Destination& to);
std::string python_snippet(const Destination& to);
/// Statements for the low-level REST client, which every version of the Java clients is built on.
std::string java_snippet(const Destination& to);

}  // namespace esaas::api

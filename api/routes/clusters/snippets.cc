#include "api/routes/clusters/snippets.h"

#include <fmt/format.h>

#include "core/model/capabilities.h"

namespace esaas::api {

std::string curl_snippet(const Destination& to) {
  return "curl" + (to.ca_file.empty() ? "" : " --cacert " + to.ca_file) +
         (to.user.empty() ? "" : " -u \"" + to.user + ":$ES_PASSWORD\"") + " " + to.url + "/_cluster/health\n";
}

std::string python_snippet(const Destination& to) {
  const bool is_opensearch = model::engine_product(to.version) == "opensearch";
  const std::string_view number = model::engine_number(to.version);
  std::string options;
  if (to.url.starts_with("https:") && !can::kPythonVerifies.contains(to.version)) options += ", verify_certs=True";
  if (!to.ca_file.empty()) options += fmt::format(", ca_certs=\"{}\"", to.ca_file);
  if (!to.user.empty()) {
    options += fmt::format(R"(, {}=("{}", os.environ["ES_PASSWORD"]))",
                           can::kPythonBasicAuth.contains(to.version) ? "basic_auth" : "http_auth", to.user);
  }
  return fmt::format(
      "# pip install {0}\n{1}from {2} import {3}\n\nclient = {3}([\"{4}\"]{5})\nprint(client.cluster.health())\n",
      is_opensearch ? "opensearch-py" : fmt::format("'elasticsearch=={}.*'", number.substr(0, number.find('.'))),
      to.user.empty() ? "" : "import os\n", is_opensearch ? "opensearchpy" : "elasticsearch",
      is_opensearch ? "OpenSearch" : "Elasticsearch", to.url, options);
}

std::string java_snippet(const Destination& to) {
  const bool is_opensearch = model::engine_product(to.version) == "opensearch";
  std::string text = fmt::format(
      "// Maven: org.{0}.client:{0}-rest-client{2}\n"
      "import java.io.*; import java.security.KeyStore; import java.security.cert.*; import java.util.Base64;\n"
      "import org.apache.http.*; import org.apache.http.message.*; import org.apache.http.ssl.*;\n"
      "import org.apache.http.util.*; import org.{0}.client.*;\n\n"
      "var builder = RestClient.builder(HttpHost.create(\"{1}\"));\n",
      is_opensearch ? "opensearch" : "elasticsearch", to.url, is_opensearch ? ", 2.x" : ", 7.x or 8.x");
  if (!to.user.empty()) {
    text += fmt::format(
        "var login = Base64.getEncoder().encodeToString((\"{}:\" + System.getenv(\"ES_PASSWORD\")).getBytes());\n"
        "builder.setDefaultHeaders(new Header[] {{new BasicHeader(\"Authorization\", \"Basic \" + login)}});\n",
        to.user);
  }
  if (!to.ca_file.empty()) {
    text += fmt::format(
        "var trusted = KeyStore.getInstance(\"PKCS12\");\n"
        "trusted.load(null, null);\n"
        "for (var ca : CertificateFactory.getInstance(\"X.509\").generateCertificates(new FileInputStream(\"{}\")))\n"
        "  trusted.setCertificateEntry(\"ca\" + trusted.size(), ca);\n"
        "var tls = SSLContexts.custom().loadTrustMaterial(trusted, null).build();\n"
        "builder.setHttpClientConfigCallback(http -> http.setSSLContext(tls));\n",
        to.ca_file);
  }
  return text +
         "try (var client = builder.build()) {\n"
         "  var answer = client.performRequest(new Request(\"GET\", \"/_cluster/health\"));\n"
         "  System.out.println(EntityUtils.toString(answer.getEntity()));\n"
         "}\n";
}

}  // namespace esaas::api

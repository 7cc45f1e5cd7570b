// UrlUser URL CA_FILE NAME plain|sniff TYPE: as url_user.py, with the official REST client and its sniffer.

import java.io.FileInputStream;
import java.net.URI;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import org.apache.http.Header;
import org.apache.http.HttpHost;
import org.apache.http.message.BasicHeader;
import org.apache.http.ssl.SSLContexts;
import org.elasticsearch.client.Request;
import org.elasticsearch.client.RestClient;
import org.elasticsearch.client.sniff.ElasticsearchNodesSniffer;
import org.elasticsearch.client.sniff.Sniffer;

public class UrlUser {
  public static void main(String[] words) throws Exception {
    var url = URI.create(words[0]);
    var trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    for (var ca : CertificateFactory.getInstance("X.509").generateCertificates(new FileInputStream(words[1])))
      trusted.setCertificateEntry("ca" + trusted.size(), ca);
    var tls = SSLContexts.custom().loadTrustMaterial(trusted, null).build();
    var builder = RestClient.builder(new HttpHost(url.getHost(), url.getPort(), "https"))
        .setHttpClientConfigCallback(http -> http.setSSLContext(tls));
    if (url.getUserInfo() != null) {
      var login = Base64.getEncoder().encodeToString(url.getUserInfo().getBytes());
      builder.setDefaultHeaders(new Header[] {new BasicHeader("Authorization", "Basic " + login)});
    }
    var client = builder.build();
    if (words[3].equals("sniff")) {
      var nodes = new ElasticsearchNodesSniffer(client, 30_000, ElasticsearchNodesSniffer.Scheme.HTTPS);
      client.setNodes(nodes.sniff());
      Sniffer.builder(client).setNodesSniffer(nodes).setSniffIntervalMillis(2000).build();
    }
    var input = new Thread(() -> {
      try {
        System.in.read();
      } catch (java.io.IOException ended) {
        // That ends it too.
      }
    });
    input.start();
    for (int number = 1; input.isAlive(); Thread.sleep(200), ++number) {
      var request = new Request("PUT", "/documents/" + words[4] + "/" + words[2] + "-" + number);
      request.setJsonEntity("{\"number\": " + number + "}");
      try {
        client.performRequest(request);
        System.out.println(words[2] + "-" + number);
      } catch (Exception problem) {
        System.out.println("failed " + problem.toString().replace('\n', ' '));
      }
    }
    System.exit(0);
  }
}

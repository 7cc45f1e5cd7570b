"""A plugin that shows what its node has loaded, and a script in the place of Kibana."""

import re
import subprocess
import tarfile
import tempfile
import zipfile
from pathlib import Path

from engines import number, product
from installation import elasticsearch_archive, java_home
from plugin_archives import DESCRIPTOR

PLUGIN = """package probe;
import java.util.*; import org.apache.lucene.analysis.*; import org.PRODUCT.common.settings.*; import org.PRODUCT.index.analysis.*;
import org.PRODUCT.index.analysis.TokenFilterFactory; import org.PRODUCT.indices.analysis.AnalysisModule.AnalysisProvider;
import org.PRODUCT.plugins.*;
public class Probe extends Plugin implements ReloadablePlugin, AnalysisPlugin {
  public Map<String, AnalysisProvider<TokenFilterFactory>> getTokenFilters() {
    return Map.of("probe", AnalysisPlugin.requiresAnalysisSettings((index, environment, name, settings) -> {
      List<String> words = Analysis.WORDS;
      if (words.contains("broken")) throw new IllegalArgumentException("a broken line");
      return new TokenFilterFactory() {
        public String name() { return name; }
        public TokenStream create(TokenStream in) { return new StopFilter(in, new CharArraySet(words, false)); }
        public AnalysisMode getAnalysisMode() { return AnalysisMode.SEARCH_TIME; }
      };
    }));
  }
  static final Setting<? extends CharSequence> SECRET = SecureSetting.secureString("probe.secret", null);
  public Probe(Settings settings) { show(settings); }
  public List<Setting<?>> getSettings() { return List.of(SECRET); }
  public void reload(Settings settings) {
    if (SECRET.get(settings).toString().equals("unusable")) throw new IllegalArgumentException("no such account");
    show(settings);
  }
  static void show(Settings settings) { System.out.println("PROBE " + new StringBuilder(SECRET.get(settings)).reverse()); }
}
"""
KIBANA = r"""#!/usr/bin/python3
import base64, http.server, re, ssl, urllib.request
setting = lambda end: re.search(re.escape(end) + r': \[?"?([^"\n]*)', open("kibana.yml").read())[1]
login = base64.b64encode(f"{setting('.username')}:{setting('.password')}".encode()).decode()
class Status(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        request = urllib.request.Request(setting(".hosts") + "/_nodes/_local/http", headers={"Authorization": "Basic " + login})
        body = urllib.request.urlopen(request, context=ssl.create_default_context(cafile=setting(".certificateAuthorities"))).read()
        self.send_response(200), self.end_headers(), self.wfile.write(body)
server, tls = http.server.HTTPServer((setting("server.host"), int(setting("server.port"))), Status), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(setting("server.ssl.certificate"), setting("server.ssl.key"))
server.socket = tls.wrap_socket(server.socket, server_side=True)
server.serve_forever()
"""
KIBANA_4 = r"""#!/usr/bin/python3
import http.server, re, urllib.request
setting = lambda key: re.search(re.escape(key) + r': "?([^"\n]*)', open("kibana.yml").read())[1]
class Status(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        urllib.request.urlopen(setting("elasticsearch.url")).read()
        body = b'{"status": {"overall": {"state": "green"}}}'
        self.send_response(200), self.end_headers(), self.wfile.write(body)
http.server.HTTPServer((setting("server.host"), int(setting("server.port"))), Status).serve_forever()
"""


def reloading_plugin(version, folder):
    words = 'getWordList(environment, settings, "words")'
    if product(version) == "opensearch":
        words = 'parseWordList(environment, settings, "words", line -> line)'
    with tempfile.TemporaryDirectory() as work, tarfile.open(elasticsearch_archive(version)) as tar:
        tar.extractall(work, (one for one in tar if re.fullmatch(r"(\./)?[^/]+/lib/[^/]+\.jar", one.name)))
        Path(work, "Probe.java").write_text(PLUGIN.replace("PRODUCT", product(version)).replace("WORDS", words))
        subprocess.run([Path(java_home(version), "bin/javac"), "-nowarn", "-proc:none", "-cp",
                        ":".join(map(str, Path(work).glob("*/lib/*.jar"))), "-d", work, "Probe.java"], cwd=work, check=True)
        with zipfile.ZipFile(Path(work, "probe.jar"), "w") as jar:
            for compiled in Path(work).glob("probe/*.class"):
                jar.write(compiled, compiled.relative_to(work))
        with zipfile.ZipFile(folder / "probe.zip", "w") as plugin:
            plugin.write(Path(work, "probe.jar"), "probe.jar")
            plugin.writestr("plugin-descriptor.properties", DESCRIPTOR.format(product=product(version), version=number(version)))
    return folder / "probe.zip"


def kibana_version(esaas):
    return "4.5.1" if esaas.version == "2.3.3" else esaas.version


def kibana_table(esaas):
    table, program = ("dashboards", "opensearch-dashboards") if product(esaas.version) == "opensearch" else ("kibana", "kibana")
    script = esaas.root / program
    script.write_text(KIBANA_4 if esaas.version == "2.3.3" else KIBANA)
    script.chmod(0o755)
    with tarfile.open(esaas.root / "kibana.tar.gz", "w:gz") as tar:
        tar.add(script, f"{program}-{number(kibana_version(esaas))}/bin/{program}")
    return f'[[{table}]]\nversion = "{number(kibana_version(esaas))}"\nuri = "file://{esaas.root}/kibana.tar.gz"\n'

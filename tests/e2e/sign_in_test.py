"""sign_in_test.py ESAAS: local accounts and single sign-on with a real provider (oidc-provider), against the real program."""

import http.cookiejar
import json
import re
import ssl
import subprocess
import sys
import urllib.parse
import urllib.request

from console_test import driver
from installation import TOP, Installation, fetched_tool, free_port

CLIENT_SECRET = "an example secret: with + and %"
PASSWORD = "an example password 密码"


class EveryStatus(urllib.request.HTTPErrorProcessor):
    def http_response(self, request, response):
        return response

    https_response = http_response


class Browser:
    """Keeps cookies, and follows no redirect by itself."""

    def __init__(self, esaas):
        self.base = f"http://127.0.0.1:{esaas.port}"
        self.cookies = http.cookiejar.CookieJar()
        tls = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=esaas.root / "provider.pem"))
        self.opener = urllib.request.build_opener(EveryStatus, tls, urllib.request.HTTPCookieProcessor(self.cookies))

    def open(self, url, data=None, headers=None):
        return self.opener.open(urllib.request.Request(urllib.parse.urljoin(self.base, url), data, headers or {}), timeout=60)

    def session(self):
        return json.load(self.open("/v1/session"))

    def post(self, path, body):
        headers = {"Content-Type": "application/json", "X-CSRF-Token": self.session().get("csrf_token", "")}
        return self.open(path, json.dumps(body).encode(), headers)

    def sign_in(self, name, password):
        return self.post("/v1/session", {"name": name, "password": password})

    def callback_for(self, subject, page="/"):
        """Fills in the provider's forms, and returns where it sends the browser."""
        url = self.open("/v1/oidc/start?return_to=" + urllib.parse.quote(page)).headers["Location"]
        for _ in range(10):
            if url.startswith(self.base):
                return url
            response = self.open(url)
            if response.status == 200:
                prompt = re.search(r'name="prompt" value="(\w+)"', response.read().decode())[1]
                response = self.open(url, urllib.parse.urlencode({"prompt": prompt, "login": subject, "password": "any"}).encode())
            url = urllib.parse.urljoin(url, response.headers["Location"])
        raise AssertionError("the provider does not send the browser back: " + url)

    def sign_on(self, subject, page="/"):
        return self.open(self.callback_for(subject, page)).headers["Location"]


def make_certificate(esaas):
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", "provider.key", "-out", "provider.pem",
                    "-subj", "/CN=provider", "-addext", "subjectAltName=IP:127.0.0.1"], cwd=esaas.root, check=True, capture_output=True)


def configure(esaas, port):
    make_certificate(esaas)
    (esaas.root / "client.secret").write_text(CLIENT_SECRET + "\r\n")
    groups = [("shop-team", "shop", "operator"), ("finance", "*", "billing"), ("shop-team", "not-yet", "admin")]
    with open(esaas.root / "esaas.toml", "a") as config:
        config.write(f"""[controller]
private_cluster_names = true
[sign_in]
public_url = "http://127.0.0.1:{esaas.port}"
[sign_in.oidc]
issuer = "https://127.0.0.1:{port}"
client_id = "esaas"
client_secret_file = "client.secret"
ca_file = "provider.pem"
""")
        config.writelines(f'[[sign_in.oidc.group]]\nname = "{name}"\ntenant = "{tenant}"\nrole = "{role}"\n'
                          for name, tenant, role in groups)


def local_accounts(esaas):
    file = esaas.data / "admin-password"
    first = file.read_text().strip()
    assert file.stat().st_mode & 0o777 == 0o600
    admin = Browser(esaas)
    assert admin.sign_in("admin", first).status == 200
    assert admin.post("/v1/tenants", {"name": "shop"}).status == 201
    (esaas.root / "password").write_text("\ufeff" + PASSWORD + "\r\n", encoding="utf-8")
    esaas.run("person", "create", "--role", "viewer:shop", "Viewer", "--password-file", esaas.root / "password")
    assert "viewer:shop" in esaas.run("person", "list").stdout
    esaas.kill()
    esaas.start()
    assert admin.session()["user"] == "admin", "a session outlives a crash"
    assert file.read_text().strip() == first
    viewer = Browser(esaas)
    assert viewer.sign_in("viewer", PASSWORD).status == 200
    esaas.run("person", "sign-out", "viewer")
    assert viewer.session()["status"] == 401
    return [first, PASSWORD, *(cookie.value for cookie in admin.cookies)]


def single_sign_on(esaas):
    def provide(subject, name, *groups):
        (esaas.root / "accounts.json").write_text(json.dumps({subject: {"preferred_username": name, "name": "运维", "groups": groups}}))

    provide("1", "Operator@example.com", "shop-team", "finance", "unmapped")
    browser = Browser(esaas)
    callback = browser.callback_for("1", "/log?text=a%20b")
    assert Browser(esaas).open(callback).headers["Location"].endswith("sign_in_expired"), "the code is bound to its browser"
    assert browser.open(callback.replace("state=", "state=x")).headers["Location"].endswith("sign_in_expired")
    assert browser.open(callback.replace("code=", "code=x")).headers["Location"].endswith("provider_failed")
    assert browser.open(callback + "&session_state=1").headers["Location"] == "/#/log?text=a%20b"
    assert browser.open(callback).headers["Location"].endswith("sign_in_expired"), "it works once"
    person = browser.session()["person"]
    assert (person["name"], person["display_name"], person["source"]) == ("operator@example.com", "运维", "oidc"), person
    assert person["grants"] == [{"tenant": "", "role": "billing"}, {"tenant": "shop", "role": "operator"}], person
    assert Browser(esaas).sign_on("1", "//elsewhere.example").startswith("/#")
    assert Browser(esaas).sign_in("operator@example.com", "any").status == 401
    story = {"story": "single_sign_on", "driver": driver(), "server": browser.base, "subject": "1", "display_name": "运维"}
    subprocess.run(["node", TOP / "tests/e2e/browser/run.mjs"], input=json.dumps(story), text=True, check=True)
    cluster_names_are_private(esaas, browser)

    provide("2", "admin", "shop-team")
    assert Browser(esaas).sign_on("2").endswith("name_is_taken"), "the provider cannot take over a local account"
    provide("3", "guest")
    assert Browser(esaas).sign_on("3").endswith("no_role")
    token = json.load(browser.post("/v1/me/tokens", {"role": "viewer"}))
    provide("1", "operator@example.com")
    assert Browser(esaas).sign_on("1").endswith("no_role")
    assert browser.session()["status"] == 401 and token["token_id"] not in esaas.run("token", "list").stdout
    esaas.run("person", "set", "operator@example.com", "--disable")
    provide("1", "renamed", "shop-team")
    assert Browser(esaas).sign_on("1").endswith("account_disabled"), "a new name is the same person"
    return [CLIENT_SECRET, token["token"], re.search("code=([^&]+)", callback)[1]]


def cluster_names_are_private(esaas, browser):
    def create(name):
        group = {"name": "data", "roles": ["master", "data"], "count": 1, "resources": {"cpus_milli": 500, "mem_mib": 512, "disk_mib": 1024}}
        return json.load(browser.post("/v1/clusters?dry_run=true", {"name": name, "spec": {"version": esaas.version, "node_groups": [group]}}))

    esaas.run("tenant", "create", "games")
    esaas.run("cluster", "create", "games--logs", "--tenant", "games", "--version", esaas.version, "--cpus-milli", "64000")  # fits no agent
    assert create("games--logs") == create("games--none") == create("shop--a--b")
    assert create("games--logs")["rule"] == "private_cluster_names" and create("shop--logs")["dry_run"]


def behind_tls(esaas):
    """And without trust in the provider's certificate."""
    esaas.stop()
    config = esaas.root / "esaas.toml"
    config.write_text(config.read_text().replace('public_url = "http:', 'public_url = "https:').replace('ca_file = "provider.pem"', ""))
    esaas.start()
    cookie = Browser(esaas).sign_in("viewer", PASSWORD).headers["Set-Cookie"]
    assert cookie.startswith("__Host-esaas_session=") and cookie.endswith("; Secure"), cookie
    pair = cookie.split(";")[0]
    assert Browser(esaas).open("/v1/session", headers={"Cookie": pair}).status == 200
    assert Browser(esaas).open("/v1/session", headers={"Cookie": pair.removeprefix("__Host-")}).status == 401
    assert Browser(esaas).open("/v1/oidc/start").headers["Location"].endswith("provider_failed")
    esaas.wait("the cause is in the audit log", lambda: "certificate" in esaas.run("audit", "--json").stdout)


def main(binary):
    packages = fetched_tool("provider")
    esaas = Installation(binary, "127.0.21.11", agents=1)
    port = free_port()
    configure(esaas, port)
    provider = subprocess.Popen(["node", TOP / "tests/e2e/provider/provider.mjs", packages, esaas.root, str(port),
                                 f"http://127.0.0.1:{esaas.port}/v1/oidc/callback"], stdout=subprocess.PIPE, text=True)
    try:
        assert "listening\n" in provider.stdout, "the provider did not start"
        esaas.start()
        secrets = local_accounts(esaas) + single_sign_on(esaas)
        files = [esaas.root / "esaas.log", *(esaas.data / "log").rglob("*"), *(esaas.data / "secrets").rglob("*")]
        stored = b"".join(file.read_bytes() for file in files if file.is_file()) + esaas.run("audit", "--format", "csv").stdout.encode()
        assert not [secret for secret in secrets if secret.encode() in stored]
        behind_tls(esaas)
        print(f"local accounts, single sign-on and secure cookies work; none of {len(secrets)} secrets is stored")
    finally:
        provider.kill()
        esaas.close()


if __name__ == "__main__":
    main(sys.argv[1])

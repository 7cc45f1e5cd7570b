"""keycloak_test.py ESAAS: single sign-on with a real Keycloak, set up as the manual says."""

import contextlib
import html
import http.client
import json
import os
import re
import shutil
import signal
import ssl
import subprocess
import sys
import urllib.parse

from installation import Installation, fetched_tool, free_port, java_home
from sign_in_test import CLIENT_SECRET, PASSWORD, Browser, make_certificate

GROUPS_MAPPER = {"name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper",
                 "config": {"claim.name": "groups", "full.path": "false", "id.token.claim": "true"}}


def user(name, *groups):
    return {"username": name, "enabled": True, "email": f"{name}@example.com", "emailVerified": True, "firstName": "运维",
            "lastName": name, "groups": groups, "credentials": [{"type": "password", "value": PASSWORD}]}


def start_keycloak(esaas, port, **client_settings):
    home = esaas.root / "keycloak"
    shutil.copytree(fetched_tool("keycloak"), home)
    (home / "data/import").mkdir(parents=True)
    client = {"clientId": "esaas", "secret": CLIENT_SECRET, "redirectUris": [f"http://127.0.0.1:{esaas.port}/v1/oidc/callback"],
              "attributes": {"pkce.code.challenge.method": "S256"}, "protocolMappers": [GROUPS_MAPPER], **client_settings}
    (home / "data/import/company-realm.json").write_text(json.dumps({
        "realm": "company", "enabled": True, "clients": [client], "groups": [{"name": "shop-team"}, {"name": "on-call"}],
        "users": [user("operator", "shop-team", "on-call"), user("guest")]}))
    with open(esaas.root / "keycloak.log", "w") as log:
        return subprocess.Popen(
            [home / "bin/kc.sh", "start-dev", "--import-realm", "--cache=local", "--http-host=127.0.0.1", f"--http-port={free_port()}",
             f"--https-port={port}", f"--https-certificate-file={esaas.root}/provider.pem",
             f"--https-certificate-key-file={esaas.root}/provider.key"],
            env={**os.environ, "JAVA_HOME": str(java_home("opensearch 2.19.1"))}, stdout=log, stderr=log, start_new_session=True)


def serves(esaas, port):
    tls = ssl.create_default_context(cafile=esaas.root / "provider.pem")
    with contextlib.suppress(OSError), contextlib.closing(http.client.HTTPSConnection("127.0.0.1", port, context=tls)) as connection:
        connection.request("GET", "/realms/company/.well-known/openid-configuration")
        return connection.getresponse().status == 200
    return False


def sign_on(browser, name):
    form = browser.open(browser.open("/v1/oidc/start?return_to=/log").headers["Location"])
    assert form.status == 200, form.headers
    action = html.unescape(re.search(r'action="([^"]+)"', form.read().decode())[1])
    callback = browser.open(action, urllib.parse.urlencode({"username": name, "password": PASSWORD}).encode()).headers["Location"]
    return browser.open(callback).headers["Location"]


def main():
    with contextlib.ExitStack() as stack:
        esaas, port = Installation(sys.argv[1], "127.0.144.1", agents=1), free_port()
        stack.callback(esaas.close)
        make_certificate(esaas)
        (esaas.root / "client.secret").write_text(CLIENT_SECRET)
        with open(esaas.root / "esaas.toml", "a") as config:
            config.write(f'[sign_in]\npublic_url = "http://127.0.0.1:{esaas.port}"\n[sign_in.oidc]\nclient_id = "esaas"\n'
                         f'issuer = "https://127.0.0.1:{port}/realms/company"\nclient_secret_file = "client.secret"\n'
                         'ca_file = "provider.pem"\n')
            config.writelines(f'[[sign_in.oidc.group]]\nname = "{group}"\ntenant = "shop"\nrole = "{role}"\n'
                              for group, role in (("shop-team", "operator"), ("on-call", "searcher")))
        keycloak = stack.enter_context(start_keycloak(esaas, port))
        stack.callback(os.killpg, keycloak.pid, signal.SIGKILL)
        esaas.start()
        esaas.run("tenant", "create", "shop")
        esaas.wait("Keycloak serves its realm", lambda: serves(esaas, port), timeout=600)
        browser = Browser(esaas)
        assert sign_on(browser, "operator") == "/#/log"
        session = browser.session()
        assert (session["role"], session["is_searcher"], session["person"]["display_name"]) == ("operator", True, "运维 operator"), session
        assert sign_on(Browser(esaas), "guest").endswith("no_role")
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()

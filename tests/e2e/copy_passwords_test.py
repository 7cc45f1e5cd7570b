"""copy_passwords_test.py ESAAS: credentials that were made or changed through the API of Elasticsearch 8.19.

A changed password stays changed after a copy, a switch back and a change of the user's role. An API key is not lost in silence.
"""

import sys

from cluster_story import PASSWORD, USER
from documents import Secured, ask
from followers import installed, pair, says
from security_test import status

VERSION = "8.19.0"
SECOND, THIRD = "a-second-password", "a-third-password"


def signed_in(a, password, user="app"):
    return Secured(a.address, a.authority, user, password)


def accepted(a):
    return [password for password in (PASSWORD, SECOND, THIRD) if status(signed_in(a, password), "/orders/_count") == 200]


def change_password(a, old, new):
    ask(signed_in(a, old), "/_security/user/_password", {"password": new}, "POST", 60)
    assert accepted(a) == [new]


def copy(a, b):
    a.fill("orders", 5)
    a.set_user("app", "writer")
    change_password(a, PASSWORD, SECOND)
    a.ask("/_security/role/clerk", {"indices": [{"names": ["orders"], "privileges": ["read"]}]}, "PUT")
    a.ask("/_security/user/clerk", {"password": PASSWORD, "roles": ["clerk"]}, "PUT")
    a.ask("/_security/role_mapping/clerks", {"roles": ["clerk"], "enabled": True, "rules": {"field": {"groups": "office"}}}, "PUT")
    b.do("copy a")
    assert ask(signed_in(a, PASSWORD, USER), "/_security/role_mapping/clerks")["clerks"]["roles"] == ["clerk"]
    assert ask(signed_in(a, SECOND), "/")["cluster_name"] == "b" and accepted(a) == [SECOND]
    clerk = signed_in(a, PASSWORD, "clerk")
    assert ask(clerk, "/orders/_count")["count"] == 5 and status(clerk, "/orders/_doc/9", {"number": 9}, "PUT") == 403
    b.report("only the changed password works in the target; a user and a role of the engine's own are there too")


def switch_back(a, b):
    a.follows(b)
    change_password(a, SECOND, THIRD)
    a.do("switch")
    assert ask(signed_in(a, THIRD), "/")["cluster_name"] == "a" and accepted(a) == [THIRD]
    a.report("a password that was changed just before the switch back is the only one that works")


def role_change(a, _):
    a.do("user set", "app", "--role", "reader")
    assert accepted(a) == [THIRD]
    assert status(signed_in(a, THIRD), "/orders/_doc/9", {"number": 9}, "PUT") == 403
    a.report("a change of the role leaves the password alone")


def api_key(a, b):
    b.follows(a)
    client = Secured(a.address, a.authority)
    client.headers = {"Authorization": "ApiKey " + a.ask("/_security/api_key", {"name": "shipper"}, "POST")["encoded"]}
    assert status(client, "/orders/_count") == 200
    blocked = b.do("switch", check=False)
    assert blocked.returncode == 1 and status(client, "/orders/_count") == 200, blocked
    says(blocked.stdout, "API key")
    b.report("an API key, which the target would refuse, blocks the switch")


def main():
    with installed(sys.argv[1], "127.0.67.101", VERSION) as esaas:
        a, b = pair(esaas, VERSION, VERSION)
        for step in (copy, switch_back, role_change, api_key):
            step(a, b)


if __name__ == "__main__":
    main()

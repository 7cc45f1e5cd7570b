"""restored_secrets_test.py ESAAS: a restore to an earlier point names the passwords that were changed after it."""

import json
import sys

from backup_test import restore, with_backups
from installation import Installation


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.178.11", agents=1)
    try:
        with_backups(esaas, esaas.root / "backups")
        esaas.start()
        esaas.run("tenant", "create", "shop")
        password = esaas.root / "password"
        password.write_text("the first of two passwords\n")
        for name in ("changes", "stays"):
            esaas.run("person", "create", name, "--role", "viewer:shop", "--password-file", password)
        esaas.run("backup", "take", "--name", "early", "--wait")
        before = esaas.json("backup", "list")[0]["through_seq"]
        password.write_text("the second of two passwords\n")
        esaas.run("person", "set", "changes", "--password-file", password)
        esaas.stop()
        esaas.start()  # a start erases what is no longer needed
        esaas.run("backup", "take", "--name", "late", "--secrets", "--wait")
        cut = restore(esaas, esaas.root / "backups", esaas.root / "cut", "--name", "late", "--until", str(before), "--json")
        assert json.loads(cut.stdout)["missing_secrets"] == ["password/changes"], cut
        assert "Set them again" in cut.stderr and "password/changes" in cut.stderr, cut
        assert restore(esaas, esaas.root / "backups", esaas.root / "whole", "--name", "late").stderr == ""
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()

"""first_start_test.py ESAAS: mistakes before a first start, on 2.3.3.

A cluster that fits on no agent is made smaller, and starts. --check-config refuses a task_user that the start would refuse.
"""

import sys

from followers import Side, installed, says

FORM_DEFAULTS = ("--cpus-milli", "1000", "--mem-mib", "2048", "--disk-mib", "10240")  # of the console
AGENTS = "[mesos.embedded_mesos]\nmem_mib = 1536\ndisk_mib = 4096\n"


def too_large(esaas, name, nodes):
    cluster = Side(esaas, name)
    create = esaas.json("cluster", "create", name, "--tenant", "shop", "--nodes", str(nodes), *FORM_DEFAULTS)["operation_id"]
    esaas.wait("it fits nowhere", lambda: "waits_for_offer" in cluster.holds())
    # Far below the 10 minutes after which a create gives up.
    esaas.run("cluster", "resize", name, "--mem-mib", "512", "--disk-mib", "1024", "--wait", "--timeout", "240")
    cluster.wait_whole(nodes, "with smaller nodes")
    assert cluster.status(create) == "cancelled"
    says(esaas.run("operation", "show", create).stdout, "replaced by", "fits on no agent")
    cluster.learn_addresses()
    cluster.fill("orders", 3)
    assert cluster.count("orders") == 3
    cluster.report(f"nodes: {nodes}; too large, made smaller, and green")
    return cluster


def other_task_user(esaas):
    other = esaas.root / "other.toml"
    usual = (esaas.root / "esaas.toml").read_text()
    other.write_text("\n".join('task_user = "daemon"' if line.startswith("task_user") else line for line in usual.splitlines()))

    def check():
        assert "is valid" in esaas.run("serve", "--config", esaas.root / "esaas.toml", "--check-config").stdout
        refused = esaas.run("serve", "--config", other, "--check-config", check=False)
        assert refused.returncode != 0, refused
        says(refused.stderr, "task_user", "daemon")

    check()  # beside the running controller, as before a restart
    esaas.stop()
    check()
    says(esaas.run("serve", "--config", other, check=False, timeout=60).stderr, "task_user", "daemon")
    esaas.start()
    print("--check-config refuses the task_user that the start refuses")


def main():
    with installed(sys.argv[1], "127.0.67.121", "2.3.3") as esaas:
        config = esaas.root / "esaas.toml"
        config.write_text(config.read_text().replace("[mesos.embedded_mesos]\n", AGENTS))
        esaas.start()
        esaas.run("tenant", "create", "shop")
        too_large(esaas, "three", 3).delete()
        too_large(esaas, "one", 1)
        other_task_user(esaas)


if __name__ == "__main__":
    main()

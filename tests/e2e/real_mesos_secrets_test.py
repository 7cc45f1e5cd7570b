"""real_mesos_secrets_test.py ESAAS: Mesos gets a node's key, and could pass it to a program, until `isolation.secrets_url` is set
as `esaas doctor` says. On a real Mesos with 8.19."""

from followers import Side, says
from installation import UNCONFINED
from real_mesos import AgentSpec, main


class Secrets:
    def __init__(self, esaas, lab):
        self.esaas, self.lab, self.cluster = esaas, lab, Side(esaas, "search")

    def mesos_has_the_key(self):
        """The agent writes down all that it knows of a task, and so all that it could pass to a program."""
        task = self.esaas.nodes("search")["data-0"]["task"]["task_id"]
        records = list(self.lab.root.glob(f"*/*/meta/slaves/*/frameworks/*/executors/{task}/**/*.info"))
        assert records
        return any(b"PRIVATE KEY" in one.read_bytes() for one in records)

    def findings(self):
        return [one for one in self.esaas.json("doctor", check=False) if one["check"] == "task_secrets"]

    def run(self):
        esaas, cluster = self.esaas, self.cluster
        esaas.start()
        esaas.run("tenant", "create", "shop")
        cluster.create_of(esaas.version, 1)
        assert self.mesos_has_the_key()
        cluster.fill("orders", 5)
        says(self.findings()[0]["remedy"], "isolation.secrets_url")
        esaas.stop()
        config = esaas.root / "esaas.toml"
        config.write_text(config.read_text().replace(UNCONFINED, f'confine = true\nsecrets_url = "http://127.0.0.1:{esaas.port}"'))
        esaas.start()
        cluster.do("suspend")
        cluster.do("resume")
        assert not self.mesos_has_the_key() and not self.findings()
        cluster.wait_count("orders", 5)
        says(esaas.run("cluster", "logs", "search", "data-0", "--lines", "500").stdout, "/v1/task-secrets/esaas_[redacted]")
        assert not list(self.lab.root.rglob("esaas-secrets"))
        cluster.report("the agent fetches the key, and Mesos is not given it")


if __name__ == "__main__":
    main(Secrets, first_agent_address="127.0.67.246", agents=[AgentSpec(cpus=4, mem_mib=4096, disk_mib=4096)], version="8.19.0")

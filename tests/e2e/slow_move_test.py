"""slow_move_test.py ESAAS VERSION: three masters and three data nodes move from a real Mesos to a real Kubernetes under writes,
with every answer to the controller delayed by 20 s."""

import sys

import engines
from on_kubernetes import KubernetesInstallation, main
from real_size import DELAY_S, LargeCluster


def slow_installation(*arguments, **options):
    esaas = KubernetesInstallation(*arguments, **options)
    esaas.slow_down(DELAY_S)
    return esaas


class SlowMove(LargeCluster):
    def __init__(self, esaas, _lab):
        super().__init__(esaas, "slow")

    def run(self):
        self.esaas.run("tenant", "create", "shop")
        with self.undelayed():
            self.create_of(self.esaas.version, 3, "--masters", "3", "--master-mem-mib", "1024", mem_mib=1024)
            self.create_index("documents", 4, {})
            self.do("proxies", "--count", "1", "--cpus-milli", "100")
        address = self.endpoint()
        self.start_writer(lambda: [address], pause=0.2 if self.is_old else 1)
        self.do("move", "--to", "kube")
        nodes = [node for node in self.esaas.nodes(self.name).values() if node["group"] != "proxy"]
        assert len(nodes) == 6 and all(node["place"]["agent_id"].endswith("@kube") for node in nodes), nodes
        self.expect_no_loss(address)


main(SlowMove, (engines.named(sys.argv[2]),), machines=6, with_mesos=True, platform={"reaches": ["mesos"]}, installation=slow_installation)

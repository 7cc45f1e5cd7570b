"""Kubernetes's scheduler spreads a cluster over three zones of two machines each, also when its nodes come one after the other.
A node that is replaced leaves its zone to its successor."""

from kubernetes_story import KubernetesStory
from on_kubernetes import main


class Zones(KubernetesStory):
    def zones(self):
        return sorted(node["place"]["zone"] for node in self.esaas.nodes(self.name).values())

    def run(self):
        self.esaas.run("tenant", "create", "shop")
        self.create_of(self.esaas.version, 1)
        for count in (2, 3):
            self.do("scale", str(count))
            assert len(set(self.zones())) == count, self.machines()
        self.report("scaled out")
        for machine in sorted(self.machines().values()):
            self.drain_machine(machine)
            assert self.zones() == ["z1", "z2", "z3"], self.machines()
        self.report("replaced")


main(Zones, machines=6)

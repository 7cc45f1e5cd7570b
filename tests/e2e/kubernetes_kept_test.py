"""A kept local volume on a real Kubernetes without a spare machine. A node is declared lost by mistake, and the node that restores
its volume is too large for that machine. A smaller size brings the documents back."""

from documents import ask
from kubernetes_story import KubernetesStory
from on_kubernetes import main

DOCUMENTS = 30


class Kept(KubernetesStory):
    def submit(self, verb, *words):
        self.esaas.run("cluster", verb, self.name, *words)

    def write(self):
        """Without replicas, so each node has documents that no other has."""
        ask(self.known[0], "/books", {"settings": {"number_of_shards": 3, "number_of_replicas": 0}}, "PUT", 60)
        ask(self.known[0], "/_cluster/health?wait_for_status=green&timeout=60s", timeout=70)
        for number in range(DOCUMENTS):
            ask(self.known[0], f"/books/_doc/{number}", {"number": number}, "PUT", 60)

    def lose_a_node(self):
        machine = self.lab.machines[self.machines()["data-2"]]
        machine.kill()
        self.esaas.wait("it is unreachable", lambda: self.esaas.nodes(self.name)["data-2"]["task"]["state"] == "unreachable", 180)
        self.submit("scale", "2")
        self.esaas.wait("it is to leave", lambda: self.esaas.nodes(self.name)["data-2"]["removing"])
        self.submit("node-lost", "data-2", "--confirm")
        machine.start()
        self.esaas.wait("its volume is kept", lambda: self.esaas.json("kept", "list", self.name))
        self.esaas.wait("the cluster is red", lambda: self.esaas.cluster(self.name)["health"]["status"] == "red")

    def restore_with_too_much_memory(self):
        self.submit("resize", "--mem-mib", "1000000")
        [kept] = self.esaas.json("kept", "list", self.name)
        self.esaas.run("kept", "restore", self.name, kept["name"])

        def waits_for_memory():
            cluster = self.esaas.cluster(self.name)
            restoring = {node["name"] for node in cluster["nodes"] if node.get("kept_volume")}
            return any(hold["node"] in restoring and "Insufficient memory" in hold["why"] for hold in cluster["holds"])
        self.esaas.wait("the restored node does not fit", waits_for_memory)

    def run(self):
        self.create_three()
        self.write()
        self.lose_a_node()
        self.restore_with_too_much_memory()
        self.submit("resize", "--mem-mib", "768")
        self.wait_whole(3, "restored")
        self.learn_addresses()
        ask(self.known[0], "/books/_refresh", method="POST", timeout=30)
        assert ask(self.known[0], "/books/_count")["count"] == DOCUMENTS


main(Kept, versions=("7.17.28",))

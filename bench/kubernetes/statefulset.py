"""Three Elasticsearch 2.3.3 nodes as a StatefulSet: the same image, archive, flags, resources and storage class as esaas uses.

The lab has no DNS, so each Pod has a Service. A Pod is ready when the cluster is green with three nodes, which is asked every second.
"""

import json

from installation import elasticsearch_archive, java_home
from on_kubernetes import IMAGE, KubernetesLab

NAMESPACE = "by-hand"
ADDRESSES = [f"10.42.128.{number}" for number in (10, 11, 12)]
SETTINGS = {
    "cluster.name": "by-hand", "node.name": "$HOSTNAME", "network.host": "0.0.0.0", "network.publish_host": "10.42.128.1${HOSTNAME##*-}",
    "path.data": "/data", "discovery.zen.ping.multicast.enabled": "false", "discovery.zen.ping.unicast.hosts": ",".join(ADDRESSES),
    "discovery.zen.minimum_master_nodes": 2, "discovery.zen.ping_timeout": "500ms", "gateway.expected_data_nodes": 3}


def stateful_set() -> dict:
    flags = " ".join(f"-Des.{key}={value}" for key, value in SETTINGS.items())
    environment = {"ES_HEAP_SIZE": "256m", "ES_GC_OPTS": "-XX:+UseSerialGC", "JAVA_HOME": java_home(),
                   "ES_JAVA_OPTS": "-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=/sandbox"}
    container = {
        "name": "main", "image": IMAGE, "env": [{"name": name, "value": value} for name, value in environment.items()],
        "command": ["bash", "-c", f"cd /sandbox && tar -xf {elasticsearch_archive('2.3.3')} && exec ./*/bin/elasticsearch {flags}"],
        "resources": {"requests": {"cpu": "200m", "memory": "512Mi"}, "limits": {"memory": "512Mi"}},
        "readinessProbe": {"httpGet": {"path": "/_cluster/health?wait_for_status=green&wait_for_nodes=3&timeout=500ms", "port": 9200},
                           "periodSeconds": 1},
        "volumeMounts": [{"name": "data", "mountPath": "/data"}, {"name": "sandbox", "mountPath": "/sandbox"}]}
    selector = {"matchLabels": {"app": "search"}}
    apart = {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "kubernetes.io/hostname", "labelSelector": selector}]}
    pod = {"containers": [container], "securityContext": {"runAsUser": 1000}, "volumes": [{"name": "sandbox", "emptyDir": {}}],
           "affinity": {"podAntiAffinity": apart}}
    claim = {"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "search"}, "spec": {
        "replicas": 3, "podManagementPolicy": "Parallel", "selector": selector, "volumeClaimTemplates": [claim],
        "template": {"metadata": {"labels": selector["matchLabels"]}, "spec": pod}}}


def service(number: int) -> dict:
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": f"search-{number}"}, "spec": {
        "clusterIP": ADDRESSES[number], "publishNotReadyAddresses": True, "selector": {"statefulset.kubernetes.io/pod-name": f"search-{number}"},
        "ports": [{"name": "http", "port": 9200}, {"name": "transport", "port": 9300}]}}


class StatefulSet:
    def __init__(self, lab: KubernetesLab) -> None:
        self.lab = lab
        lab.kubectl("create", "namespace", NAMESPACE)

    def kubectl(self, *words: str, **options: str) -> None:
        self.lab.kubectl(f"--namespace={NAMESPACE}", *words, **options)

    def create(self) -> str:
        """Returns the address of a node."""
        objects = {"apiVersion": "v1", "kind": "List", "items": [*map(service, range(3)), stateful_set()]}
        self.kubectl("create", "--filename=-", input=json.dumps(objects))
        return f"{ADDRESSES[0]}:9200"

    def restart(self) -> None:
        self.kubectl("rollout", "restart", "statefulset/search")
        self.kubectl("rollout", "status", "statefulset/search", "--timeout=600s")

    def delete(self) -> None:
        self.kubectl("delete", "statefulsets,pods,services,pvc", "--all")

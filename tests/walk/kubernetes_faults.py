"""Steps that break something on Kubernetes, in place of those for Mesos."""

import contextlib
import time

from faults import CRASH, may_stop_a_node
from on_kubernetes import NAMESPACE, PODS, Refused
from world import data_nodes, need, pick


def some_node(world, service, dice):
    need(not world.is_faulty("api server"))
    cluster = dice.choice(world.members(service))
    return cluster, pick(dice, (node for node in cluster["nodes"] if node.get("task", {}).get("joined") and "@" in node["place"]["agent_id"]))


def delete(world, service, dice, kinds):
    cluster, node = some_node(world, service, dice)
    pod = need(world.esaas.pods(cluster["name"]).get(node["name"]))["metadata"]["name"]
    need(may_stop_a_node(world, cluster, CRASH))
    world.shake([cluster], CRASH)
    world.journal.note(f"  kubectl delete {kinds} {pod}")
    world.kubernetes.kubectl(f"--namespace={NAMESPACE}", "delete", kinds, pod, "--wait=false", "--ignore-not-found")


def delete_pod(world, service, dice):
    need(not world.is_faulty("controller"))
    delete(world, service, dice, "pod")


def delete_place(world, service, dice):
    need(not world.is_faulty("controller"))
    delete(world, service, dice, "pvc,service,pod")


def some_machine(world, service, dice, fault):
    machine = world.kubernetes.machines[some_node(world, service, dice)[1]["place"]["hostname"]]
    need(not world.is_faulty(f"{fault} {machine.name}"))
    world.journal.note(f"  {machine.name}")
    return machine


def evict_pods(world, machine):
    for pod in world.kubernetes.api.items(f"{PODS}?fieldSelector=spec.nodeName={machine.name}"):
        name = pod["metadata"]["name"]
        with contextlib.suppress(Refused):
            world.kubernetes.api.call("POST", f"{PODS}/{name}/eviction", {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}})


def cordon(world, service, dice):
    machine = some_machine(world, service, dice, "cordon")

    def uncordon():
        need(not world.is_faulty("api server"))
        world.kubernetes.kubectl("uncordon", machine.name)
    world.kubernetes.kubectl("cordon", machine.name)
    if dice.random() < 0.7:  # as a drain does: the budgets decide
        world.journal.note("  its Pods are asked to leave")
        evict_pods(world, machine)
    world.begin_fault(f"cordon {machine.name}", uncordon, dice.randrange(3, 30))


def power_off(world, service, dice):
    machine = some_machine(world, service, dice, "disk")
    clusters = [cluster for cluster in world.clusters.values()
                if any(node.get("place", {}).get("hostname") == machine.name for node in data_nodes(cluster))]
    need(all(may_stop_a_node(world, cluster, CRASH) for cluster in clusters))
    world.shake(clusters, CRASH)
    machine.kill()
    world.begin_fault(f"disk {machine.name}", machine.start, dice.randrange(40))


def kill_api_server(world, service, dice):
    need(not world.is_faulty("api server"))
    world.kubernetes.kill_api_server()
    world.begin_fault("api server", world.kubernetes.start_api_server, dice.randrange(15))


def stale_services(lab):
    """The Services that do not list their running Pod. After an outage of the API server, Kubernetes may retry them only every 1,000 s."""
    slices = lab.api.items(f"/apis/discovery.k8s.io/v1/namespaces/{NAMESPACE}/endpointslices")
    listed = {(one["metadata"]["labels"]["kubernetes.io/service-name"], endpoint["targetRef"]["uid"])
              for one in slices for endpoint in one["endpoints"] or ()}
    pods = lab.api.items(f"{PODS}?labelSelector=esaas/purpose=task&fieldSelector=status.phase=Running")
    return [pod["metadata"]["name"] for pod in pods if (pod["metadata"]["name"], pod["metadata"]["uid"]) not in listed]


def refresh_service(lab, name):
    """Any change makes Kubernetes update a Service's endpoints at once."""
    lab.kubectl(f"--namespace={NAMESPACE}", "annotate", "--overwrite", "service", name, f"refreshed={time.time():.0f}", check=False)

"""generated_client_test.py ESAAS: a client that a public generator made of the API's description creates a cluster.

The description is taken from the running server, the generator (openapi-python-client) from Python's package index.
"""

import subprocess
import sys
import time
import urllib.request

from installation import Installation, fetched_tool

SCRIPT = """
import sys, time
sys.path.insert(0, sys.argv[1])
from esaas_client import AuthenticatedClient, models
from esaas_client.api.default import create_cluster, create_tenant, get_cluster, list_clusters, scale_cluster

client = AuthenticatedClient(base_url=sys.argv[2], token=sys.argv[3])
tenant = create_tenant.sync(client=client, body=models.Tenant(name="shop"))
assert tenant.name == "shop", tenant
size = models.AskedResources(cpus_milli=500, mem_mib=512, disk_mib=1024)
roles = [models.AskedNodeGroupRolesItem.MASTER, models.AskedNodeGroupRolesItem.DATA]
group = models.AskedNodeGroup(name="data", count=1, roles=roles, resources=size)
spec = models.AskedClusterSpec(version=sys.argv[4], node_groups=[group])
accepted = create_cluster.sync(client=client, body=models.CreateCluster(name="search", tenant="shop", spec=spec))
assert isinstance(accepted, models.Accepted) and accepted.cluster == "search", accepted
refused = create_cluster.sync(client=client, body=models.CreateCluster(name="search", tenant="shop", spec=spec))
assert isinstance(refused, models.Problem) and refused.rule == "unique", refused
preview = scale_cluster.sync("search", client=client, body=models.Scale(group="data", count=2), dry_run=True)
assert isinstance(preview, models.Preview) and preview.consequences, preview
deadline = time.monotonic() + 120
while time.monotonic() < deadline:
    [line] = list_clusters.sync(client=client).items
    if line.health == "green":
        break
    time.sleep(0.5)
cluster = get_cluster.sync("search", client=client)
assert cluster.health.status == "green" and cluster.nodes[0].task.joined, cluster
print("created, refused, previewed and green, all as typed objects")
"""


def main(binary):
    tools = fetched_tool("generator") / "bin"
    esaas = Installation(binary, "127.0.9.191", agents=2)
    try:
        esaas.start()
        server = f"http://127.0.0.1:{esaas.port}"
        description = esaas.root / "openapi.yaml"
        description.write_bytes(urllib.request.urlopen(server + "/v1/openapi.yaml", timeout=30).read())
        begun = time.monotonic()
        made = subprocess.run([tools / "python", "-m", "openapi_python_client", "generate", "--path", description, "--output-path",
                               esaas.root / "client/esaas_client", "--meta", "none"], capture_output=True, text=True,
                              env={"PATH": f"{tools}:/usr/bin:/bin"}, timeout=300)
        words = made.stdout + made.stderr
        assert made.returncode == 0 and "WARNING" not in words.upper(), words
        print(f"{time.monotonic() - begun:.0f} s for the client, without a warning", flush=True)
        token = (esaas.data / "admin-token").read_text().strip()
        used = subprocess.run([tools / "python", "-c", SCRIPT, esaas.root / "client", server, token, esaas.version],
                              capture_output=True, text=True, timeout=300)
        assert used.returncode == 0, used.stdout + used.stderr
        print(used.stdout.strip())
    finally:
        esaas.close()


if __name__ == "__main__":
    main(sys.argv[1])

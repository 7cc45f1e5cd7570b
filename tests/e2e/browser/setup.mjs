// What console_test.py has prepared, and the ways past the console to the API and to Elasticsearch.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

export const setup = await json(process.stdin);
export const fromDriver = createRequire(`${setup.driver}/`);

/** Long enough for a node to start on a machine that is busy with other tests. */
export const PATIENCE_MS = Number(process.env.ESAAS_PATIENCE_MS ?? 240_000);

/** Text that would show, and break the content security policy, if a page took it for HTML. */
export const MARKUP = "<img src=x onerror=alert(1)> 大促";

async function request(method, url, body, headers) {
  const response = await fetch(url, {
    method,
    body: JSON.stringify(body),
    headers: { "Content-Type": "application/json", Connection: "close", ...headers },
  });
  const answer = await response.json();
  assert(response.ok, `${method} ${url}: ${response.status} ${JSON.stringify(answer)}`);
  return answer;
}

export const api = (method, path, body, token = setup.token) =>
  request(method, setup.server + path, body, { Authorization: `Bearer ${token}` });

export async function elasticsearch(cluster, method, path, body) {
  const { nodes } = await api("GET", `/v1/clusters/${cluster}`);
  const { place } = nodes.find((node) => node.group === "data" && node.task?.joined);
  return request(method, `http://${place.address || place.hostname}:${place.http_port}${path}`, body);
}

export async function until(what, condition) {
  for (const deadline = Date.now() + PATIENCE_MS; !(await condition()); await sleep(250))
    assert(Date.now() < deadline, `never happened: ${what}`);
}

/** Clusters that no agent has room for: they fill the lists and start no process. */
export async function createWaitingClusters(count) {
  const resources = { cpus_milli: 8000, mem_mib: 32_768, disk_mib: 512_000 };
  const spec = { version: "2.3.3", node_groups: [{ name: "data", roles: ["master", "data"], count: 1, resources }] };
  const names = Array.from({ length: count }, (_, index) => `archive-${String(index).padStart(2, "0")}`);
  await api("POST", "/v1/operations/batch", {
    operations: names.map((name) => ({ request: { create: { name, tenant: "media", spec } } })),
  });
}

// generate.mjs DOCUMENT: writes the client's types and its table of routes from the OpenAPI document.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import openapiTS, { astToString } from "openapi-typescript";
import { parse } from "yaml";

const document = parse(readFileSync(process.argv[2], "utf8"));

const routes = {};
for (const [path, methods] of Object.entries(document.paths)) {
  for (const [method, operation] of Object.entries(methods)) {
    if (!operation.operationId) continue;
    const takes = (name) => operation.parameters?.some(({ $ref }) => $ref?.endsWith(`/${name}`)) ?? false;
    routes[operation.operationId] = {
      method: method.toUpperCase(),
      path,
      roles: operation["x-roles"],
      hasPast: takes("at"),
      takesKey: takes("IdempotencyKey"),
    };
  }
}

const folder = new URL("src/generated/", import.meta.url);
mkdirSync(folder, { recursive: true });
writeFileSync(new URL("routes.json", folder), JSON.stringify(routes));
writeFileSync(
  new URL("schema.d.ts", folder),
  astToString(await openapiTS(document, { defaultNonNullable: false, emptyObjectsUnknown: true })),
);

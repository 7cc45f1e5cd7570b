// generate.mjs DOCUMENT: writes the client's types from the OpenAPI document.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import openapiTS, { astToString } from "openapi-typescript";
import { parse } from "yaml";

const document = parse(readFileSync(process.argv[2], "utf8"));

const folder = new URL("src/generated/", import.meta.url);
mkdirSync(folder, { recursive: true });
writeFileSync(
  new URL("schema.d.ts", folder),
  astToString(await openapiTS(document, { defaultNonNullable: false, emptyObjectsUnknown: true })),
);

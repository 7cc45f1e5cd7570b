"""The declarations of the routes (*/routes.yaml; README.md has the format), as OpenAPI paths and as the server's table."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

Schema = dict[str, Any]
ROLES = {"V": "VIEWER", "O": "OPERATOR", "B": "BILLING", "A": "ADMIN", "S": "SEARCHER", "G": "GATEWAY"}
STANDBY = {"copy": "kCopy", "leader": "kLeader", "own": "kOwn"}
# They say how the server works, which is no part of the contract.
INTERNAL = ("x-handler", "x-change", "x-sync", "x-standby", "x-resource")


def load(file: Path) -> Schema:
    return dict(yaml.load(file.read_text(encoding="utf-8"), getattr(yaml, "CSafeLoader", yaml.SafeLoader)))


def operations_of(paths: Schema) -> Iterator[tuple[str, str, Schema]]:
    return ((path, verb, one) for path, item in paths.items() for verb, one in item.items() if verb != "parameters")


def spell_out_parameters(holder: Schema) -> None:
    if "parameters" in holder:
        holder["parameters"] = [{"$ref": f"#/components/parameters/{one}"} if isinstance(one, str) else one
                                for one in holder["parameters"]]


def read_paths() -> Schema:
    paths: Schema = {}
    for file in sorted(Path(__file__).parent.glob("*/routes.yaml")):
        for path, item in load(file).items():
            if path in paths:
                raise SystemExit(f"{file}: {path} is declared in another file too")
            spell_out_parameters(item)
            paths[path] = item
            resource = item.pop("x-resource", None)
            for _, _, operation in operations_of({path: item}):
                # Generators name a class after each tag, and code that was written for earlier versions uses "default".
                operation["tags"] = ["default", file.parent.name]
                if resource:
                    operation["x-resource"] = resource
    for path, verb, operation in operations_of(paths):
        # Whatever is refused because its cluster has changed may be refused because it is frozen.
        if "IfMatch" in operation.get("parameters", []) or operation["operationId"] == "submit_batch":
            operation["parameters"] = [*operation["parameters"], "Emergency"]
        if "x-resource" in operation and verb == "get":
            operation["responses"]["200"]["headers"] = {"ETag": {"schema": {"type": "string"}}}
        elif "x-resource" in operation:
            operation["parameters"] = [*operation["parameters"], "IfMatch"]
        spell_out_parameters(operation)
        operation["responses"].setdefault("default", {"$ref": "#/components/responses/problem"})
        if verb == "get" and takes(operation, "at") == ("x-no-at" in operation):
            raise SystemExit(f"GET {path}: give either the parameter `at`, or x-no-at with the reason")
    return paths


def without_internals(paths: Schema) -> Schema:
    return {path: {verb: one if verb == "parameters" else {key: one[key] for key in one if key not in INTERNAL}
                   for verb, one in item.items()} for path, item in paths.items()}


def takes(operation: Schema, name: str) -> bool:
    return any(one.get("$ref", "").endswith(f"/{name}") for one in operation.get("parameters", []))


def handler_of(operation: Schema) -> str:
    return str(operation.get("x-handler", "change_cluster" if "x-change" in operation else operation["operationId"]))


def access_of(operation: Schema) -> str:
    letters = operation["x-roles"]
    if letters == "open":
        return "{.open = true, .roles = {}}"
    if not set(letters.upper()) <= set(ROLES) or not (letters.isupper() or letters.islower()):
        raise SystemExit(f"{operation['operationId']}: x-roles is open, or letters of VOBASG in one case, not {letters}")
    roles = ", ".join(f"model::TOKEN_ROLE_{ROLES[one]}" for one in letters.upper())
    return f"{{.roles = {{{roles}}}, .all_tenants = {str(letters.islower()).lower()}}}"


def handlers_header(paths: Schema) -> str:
    lines = {f"{'Result<http::Response>' if one.get('x-sync') else 'Answer'} {handler_of(one)}(Call& call);"
             for _, _, one in operations_of(paths)}
    return '#pragma once\n#include "api/routes/call.h"\n\nnamespace esaas::api {\n' + "\n".join(sorted(lines)) + "\n}\n"


def table_source(paths: Schema) -> str:
    def row(path: str, verb: str, one: Schema) -> str:
        change = f"model::Request::k{one['x-change'].title().replace('_', '')}FieldNumber" if "x-change" in one else "0"
        resource = f"command::Resource::Kind::k{one['x-resource'].title().replace('_', '')}" if "x-resource" in one else "{}"
        return (f'    {{http::Verb::k{verb.title()}, "{path}", {access_of(one)}, Route::Handler(static_cast<'
                f'{"Sync" if one.get("x-sync") else "Async"}Handler>({handler_of(one)})), {str(takes(one, "at")).lower()}, '
                f'Route::Standby::{STANDBY[one.get("x-standby", "copy")]}, {change}, {resource}}},\n')

    rows = "".join(row(*one) for one in operations_of(paths))
    return ('#include "api/routes/handlers.h"\n\nnamespace esaas::api {\nstd::span<const Route> all_routes() {\n'
            f"  static constexpr Route kRoutes[] = {{\n{rows}  }};\n  return kRoutes;\n}}\n}}\n")

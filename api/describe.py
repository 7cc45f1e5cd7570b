"""describe.py TEXT SOURCE ROUTES HANDLERS TABLE: all that follows from the declarations of the routes. The description of the
HTTP API, as it is served at /v1/openapi.yaml: as a file and as a constant. The console's table of routes. The declarations of
the handlers, and the server's table of routes.

openapi.yaml and routes/*/*.yaml are written by hand. What they refer to as `state.Cluster`, `event.Event` and so on are messages of the .proto
files, as core/base/proto_json.h shows them, with the comments that stand there; `asked.ClusterSpec` is one of core/model in
a request. openapi_examples.json has an example for each request and answer, which tests/api/openapi_answers_test.py writes
and checks. As in protobuf, a message there leaves out the members that have their default; the description shows them.
"""

import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml
from routes.declarations import handlers_header, load, operations_of, read_paths, table_source, takes, without_internals

TOP = Path(__file__).resolve().parent.parent
PROTOS = ["core/model/model.proto", "core/model/billing.proto", "core/model/sink.proto", "core/events/event.proto",
          "core/events/values.proto", "core/state/state.proto", "core/model/monitoring.proto", "core/model/campaign.proto"]
Schema = dict[str, Any]

SCALARS: dict[str, Schema] = {
    "string": {"type": "string"}, "bool": {"type": "boolean"}, "bytes": {"type": "string", "description": "Hexadecimal digits"},
    "double": {"type": "number"}, "int32": {"type": "integer"}, "int64": {"type": "integer"},
    "uint32": {"type": "integer", "minimum": 0}, "uint64": {"type": "integer", "minimum": 0},
}
DEFAULTS: dict[str, type] = {"string": str, "boolean": bool, "integer": int, "number": int, "array": list}
# In a request a message of core/model may lack any member: there it has this prefix.
ASKED = "asked."
# What no answer shows (api/routes/present.cc).
HIDDEN = {"state.Cluster": {"next_ordinals", "restart_seqs", "timers", "joined_state_version"}, "state.Token": {"hash"}, "event.TokenIssued": {"hash"},
          "event.SignedIn": {"hash"}, "state.Session": {"hash"}, "model.Campaign": {"waiting", "changed"}}


def enumerator(type_name: str, name: str) -> str:
    prefix = re.sub(r"(?<!^)(?=[A-Z])", "_", type_name).upper() + "_"
    return name.removeprefix(prefix).lower()


class Messages:
    """The messages and enumerations of the .proto files, by names such as `state.Cluster`."""

    def __init__(self) -> None:
        self.bodies: dict[str, tuple[str, str]] = {}  # of messages: comment and text
        self.enums: dict[str, list[str]] = {}
        for file in PROTOS:
            text = (TOP / file).read_text()
            package = re.search(r"^package esaas\.(\w+);", text, re.M)
            assert package, file
            for found in re.finditer(r"((?:^//[^\n]*\n)*)^(message|enum) (\w+) \{([^\n]*\}|.*?^\})", text, re.M | re.S):
                comment, kind, name, body = found.groups()
                if kind == "message":
                    self.bodies[f"{package[1]}.{name}"] = (comment, body)
                else:
                    values = re.findall(r"^\s*(\w+) = \d+", body, re.M)
                    self.enums[f"{package[1]}.{name}"] = [enumerator(name, one) for one in values if not one.endswith("_UNSPECIFIED")]

    def find(self, package: str, name: str) -> str:
        name = name.removeprefix("esaas.")
        return name if "." in name else f"{package}.{name}"

    def is_known(self, name: str) -> bool:
        return name.replace(ASKED, "model.", 1) in self.bodies if name.startswith(ASKED) else name in self.bodies

    def schema(self, name: str) -> tuple[Schema, set[str]]:
        """With the messages that it refers to."""
        if not name.startswith(ASKED):
            return self.shown(name)
        schema, used = self.shown(name.replace(ASKED, "model.", 1))
        schema.pop("required", None)
        asked = json.loads(json.dumps(schema).replace("#/components/schemas/model.", "#/components/schemas/" + ASKED))
        return asked, {one.replace("model.", ASKED, 1) for one in used}

    def shown(self, full_name: str) -> tuple[Schema, set[str]]:
        comment, body = self.bodies[full_name]
        package = full_name.split(".")[0]
        properties: dict[str, Schema] = {}
        required: list[str] = []
        used: set[str] = set()
        oneofs = {line for group in re.findall(r"oneof \w+ \{(.*?)\}", body, re.S) for line in group.split("\n")}
        for line in body.split("\n") if "\n" in body else re.findall(r"[^;}]+;", body):
            found = re.match(r"\s*(repeated |optional )?([\w.]+) (\w+) = \d+;\s*(?://\s*(.*))?$", line)
            if not found:
                continue
            label, type_name, name, words = found.groups()
            one = dict(SCALARS.get(type_name, {}))
            type_name = self.find(package, type_name)
            is_message = type_name in self.bodies
            if is_message:
                used.add(type_name)
                one = {"$ref": f"#/components/schemas/{type_name}"}
            elif type_name in self.enums:
                one = {"type": "string", "enum": self.enums[type_name]}
            is_moment = name.endswith("_at_us") and not label
            if is_moment:
                name, one = name.removesuffix("_us"), {"type": "string", "format": "date-time"}
            if label == "repeated ":
                one = {"type": "array", "items": one}
            if words:
                one["description"] = words[0].upper() + words[1:]
            if name in HIDDEN.get(full_name, ()):
                continue
            properties[name] = one
            may_lack = label == "optional " or is_moment or is_message or line in oneofs or one.get("enum") or type_name.endswith("bytes")
            if label == "repeated " or not may_lack:
                required.append(name)
        schema: Schema = {"type": "object", "properties": properties}
        if comment:
            schema["description"] = " ".join(line.removeprefix("//").strip() for line in comment.strip().split("\n"))
        if required:
            schema["required"] = required
        return schema, used


def references(value: Any) -> set[str]:
    if isinstance(value, dict):
        found = {value["$ref"].rsplit("/", 1)[1]} if isinstance(value.get("$ref"), str) else set()
        return found.union(*(references(one) for one in value.values()))
    if isinstance(value, list):
        return set().union(*(references(one) for one in value))
    return set()


def add_messages(document: Schema) -> None:
    messages = Messages()
    schemas = document["components"]["schemas"]
    waiting = {name for name in references(document) if messages.is_known(name)}
    while waiting:
        name = waiting.pop()
        schemas[name], used = messages.schema(name)
        waiting |= {one for one in used if one not in schemas}


def defaults_in(value: Any, schema: Schema, schemas: Schema) -> Iterator[tuple[Schema, str, Any]]:
    """(message, member, default) for each member that a protobuf message within `value` always shows."""
    if "$ref" in schema:
        name = schema["$ref"].rsplit("/", 1)[1]
        schema = schemas[name]
        for member in schema.get("required", ()) if "." in name else ():
            yield value, member, DEFAULTS[schema["properties"][member]["type"]]()
    parts = [(value, part) for part in schema.get("allOf", ())]
    if isinstance(value, list):
        parts += [(item, schema.get("items", {})) for item in value]
    elif isinstance(value, dict):
        parts += [(value[member], part) for member, part in schema.get("properties", {}).items() if member in value]
    for one, part in parts:
        yield from defaults_in(one, part, schemas)


def example_places(document: Schema) -> Iterator[tuple[Schema, str, str, Schema]]:
    """(operation, status, declaration as text, a copy of what it declares) for each request and answer, by path in the alphabet."""
    for _, _, operation in operations_of(dict(sorted(document["paths"].items()))):
        for status, place in [("request", operation.get("requestBody")), *operation["responses"].items()]:
            if place is not None and status != "default":
                kind = json.dumps(place)
                if "$ref" in place:
                    section, name = place["$ref"].split("/")[-2:]
                    place = document["components"][section][name]
                yield operation, status, kind, json.loads(json.dumps(place))


def add_examples(document: Schema, examples: dict[str, dict[str, Any]]) -> None:
    """Each operation has its own; where it has none, that of the first path in the alphabet with the same request or answer."""
    places = [(*one, examples.get(one[0]["operationId"], {}).get(one[1])) for one in example_places(document)]
    shared = {kind: example for _, _, kind, _, example in reversed(places) if example is not None}
    for operation, status, kind, place, example in places:
        example = shared.get(kind) if example is None else example
        if example is not None and (content := place.get("content", {}).get("application/json")):
            for message, member, default in defaults_in(example, content["schema"], document["components"]["schemas"]):
                message.setdefault(member, default)
            content.setdefault("example", example)
        if status == "request":
            operation["requestBody"] = place
        else:
            operation["responses"][status] = place


def offer_messages(document: Schema) -> None:
    """Each answer that is a JSON object may have them (api/messages)."""
    def add(schema: Schema) -> None:
        if "$ref" in schema:
            add(document["components"]["schemas"][schema["$ref"].rsplit("/", 1)[1]])
        elif "properties" in schema:
            schema["properties"]["messages"] = {"$ref": "#/components/schemas/messages"}
        for part in schema.get("allOf", [])[-1:] + schema.get("oneOf", []):
            add(part)

    answers = [answer for path in document["paths"].values() for verb, operation in path.items() if verb != "parameters"
               for answer in operation["responses"].values()]
    for answer in [*answers, *document["components"]["responses"].values()]:
        for media, content in answer.get("content", {}).items():
            if media.endswith("json"):
                add(content["schema"])


def mark_integers(value: Any) -> None:
    """Generators take 32 bits for an integer without a format."""
    if isinstance(value, dict) and value.get("type") == "integer":
        value.setdefault("format", "int64")
    for one in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        mark_integers(one)


def without_examples(paths: Schema) -> Schema:
    document: Schema = load(TOP / "api/openapi.yaml")
    components = document.pop("components")
    for file in sorted(TOP.glob("api/routes/*/schemas.yaml")):
        for name, schema in load(file).items():
            if components["schemas"].setdefault(name, schema) is not schema:
                raise SystemExit(f"{file}: {name} is declared in another file too")
    document |= {"paths": paths, "components": components}
    add_messages(document)
    offer_messages(document)
    mark_integers(document)
    return document


def describe(paths: Schema) -> Schema:
    document = without_examples(paths)
    add_examples(document, json.loads((TOP / "api/openapi_examples.json").read_text()))
    return document


def source_of(text: str) -> str:
    # The standard promises 64 KiB of a literal; these lie beside each other and become one.
    literals = "\n".join(f'R"yaml({text[at:at + 30_000]})yaml"' for at in range(0, len(text), 30_000))
    return f"""#include "api/routes/installation/description.h"

namespace esaas::api {{
const std::string_view kDescription =
{literals};
}}  // namespace esaas::api
"""


def routes_of(document: Schema) -> Schema:
    """What the console needs of each route at run time."""
    return {operation["operationId"]: {"method": method.upper(), "path": path, "roles": operation.get("x-roles"),
                                       "hasPast": takes(operation, "at"), "takesKey": takes(operation, "IdempotencyKey")}
            for path, method, operation in operations_of(document["paths"])}


def write_if_changed(file: Path, text: str) -> None:
    """Else all that depends on it would be built again."""
    if not file.exists() or file.read_text() != text:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)


def main(text_file: Path, source_file: Path, routes_file: Path, handlers_file: Path, table_file: Path) -> None:
    paths = read_paths()
    write_if_changed(handlers_file, handlers_header(paths))
    write_if_changed(table_file, table_source(paths))
    document = describe(without_internals(paths))
    text = yaml.safe_dump(document, sort_keys=False, allow_unicode=True, width=120)
    text_file.write_text(text)
    source_file.write_text(source_of(text))
    write_if_changed(routes_file, json.dumps(routes_of(document)))


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))

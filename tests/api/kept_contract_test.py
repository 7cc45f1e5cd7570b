"""kept_contract_test.py ESAAS OPENAPI [--write]: what programs of users rely on since f75becc is still there: each command with its
arguments and options (kept/commands.txt), each request with its parameters and fields, and each field of an answer
(kept/requests.txt). --write notes what ESAAS and OPENAPI have: for a later version whose promises begin then.
"""

import sys
from pathlib import Path

import command_tree
import yaml

KEPT = Path(__file__).parent / "kept"
DEPTH_MAX = 8


def line_of(page):
    """A command's words, its arguments in their order, and its options."""
    options = {name for option in page.options + page.arguments for name in option.names if name.startswith("-")}
    return " ".join([*page.words, *(one.name.upper() for one in page.arguments), *sorted(options)])


class Document:
    def __init__(self, path):
        self.all = yaml.safe_load(Path(path).read_text())

    def resolve(self, node):
        while "$ref" in node:
            found = self.all
            for part in node["$ref"].removeprefix("#/").split("/"):
                found = found[part]
            node = found
        return node

    def fields(self, schema, path, depth=0):
        schema = self.resolve(schema)
        if depth > DEPTH_MAX:
            return
        for part in (*schema.get("allOf", ()), *schema.get("oneOf", ()), *schema.get("anyOf", ())):
            yield from self.fields(part, path, depth + 1)
        if "items" in schema:
            yield from self.fields(schema["items"], path + "[]", depth + 1)
        for name, value in schema.get("properties", {}).items():
            yield f"{path}.{name}"
            yield from self.fields(value, f"{path}.{name}", depth + 1)

    def bodies(self, holder, path):
        for content in self.resolve(holder).get("content", {}).values():
            yield from self.fields(content.get("schema", {}), path)

    def requests(self):
        for path, methods in self.all["paths"].items():
            shared = methods.get("parameters", [])
            for method, operation in methods.items():
                if method == "parameters":
                    continue
                name = f"{method.upper()} {path}"
                yield name
                for parameter in map(self.resolve, [*shared, *operation.get("parameters", [])]):
                    yield f"{name} {parameter['in']} {parameter['name']}"
                yield from self.bodies(operation.get("requestBody", {}), f"{name} body")
                for status, answer in operation["responses"].items():
                    if str(status).startswith("2"):
                        yield from self.bodies(answer, f"{name} {status}")


def missing_commands(kept, binary):
    """Of a command that has more now nothing is missing; its arguments stay in their places."""
    for line in kept:
        words = line.split()
        page = command_tree.page(binary, tuple(word for word in words if word.islower() and not word.startswith("-")), "--help-all")
        if page.below:
            yield f"{line}: there is no such command"
            continue
        now = [*line_of(page).split(), "-h", "--help"]
        arguments = [word for word in words if word != word.lower()]
        if [word for word in now if word != word.lower()][:len(arguments)] != arguments:
            yield f"{line}: other arguments: {' '.join(now)}"
        yield from (f"{line}: no {word}" for word in words if word.startswith("-") and word not in now)


def main(binary, description, *mode):
    told = {"commands.txt": [], "requests.txt": sorted(set(Document(description).requests()))}
    if mode == ("--write",):
        listed = [line_of(page) for page in command_tree.walk(binary) if not page.below and not page.words[-1].startswith("-")]
        told["commands.txt"] = sorted({*listed, *(KEPT / "commands.txt").read_text().splitlines()})
        for name, lines in told.items():
            (KEPT / name).write_text("\n".join(lines) + "\n")
        return
    kept = {name: (KEPT / name).read_text().splitlines() for name in told}
    problems = list(missing_commands(kept["commands.txt"], binary))
    present = set(told["requests.txt"])
    problems += [f"{line}: is gone" for line in kept["requests.txt"] if line not in present]
    assert not problems, "\n".join([f"{len(problems)} promises are broken:", *problems])
    print(f"{len(kept['commands.txt'])} commands and {len(kept['requests.txt'])} requests, parameters and fields are still there")


if __name__ == "__main__":
    main(*sys.argv[1:])

"""openapi_answers_test.py ANSWERS... [--write]: holds the API's description against what the API answers.

ANSWERS is what api_routes_test (ESAAS_RECORDED_ANSWERS) and served_answers_test.py wrote down of their requests and answers. Each answer,
refusals too, has to be what the description says, without a member that it does not name, and each request and answer has to have an
example that fits. An empty list fits any description of its items. So each route has to have answered, and each object that openapi.yaml
describes has to have been in an answer. --write takes new examples from what was answered into api/openapi_examples.json, without what
repeats (`to_store`).
"""

import collections
import json
import re
import sys
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path.insert(0, str(TOP / "api"))
import describe  # noqa: E402

TYPES = {"object": dict, "array": list, "string": str, "integer": int, "boolean": bool, "number": (int, float)}
MOMENT = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$")
EXAMPLE_MAX = 1500  # characters: of those that are no longer than this the one that says most
ITEMS_MAX = 8  # of a list of plain values in an example of an answer
# Their answers are not held against the description.
NEED_MORE_THAN_THESE_TESTS = {
    "controller", "sample_topic", "topic_sample", "topic_sample.items", "offset_counts",  # Kafka
    "indexers.items", "indexers.items.partitions", "indexers.items.partitions.losses",
    "start_single_sign_on", "finish_single_sign_on",  # a provider
    "cluster_security.users", "get_task_secrets",  # an engine with security
    "declare_agent_lost", "declare_node_lost", "restore_kept",  # a machine that goes away
    "list_backups.under_way", "list_backups.failed", "sink_status.stalled"}  # a slow or broken disk or receiver


class Checker:
    def __init__(self, document):
        self.document = document
        self.seen = set()  # ids of the schemas of objects

    def resolve(self, value):
        while isinstance(value, dict) and "$ref" in value:
            place = self.document
            for part in value["$ref"].removeprefix("#/").split("/"):
                place = place[part]
            value = place
        return value

    def members(self, schema):
        """Of an object: its members, which are required, and the schema of others (None: there are none)."""
        schema = self.resolve(schema)
        self.seen.add(id(schema))
        properties, required = dict(schema.get("properties", {})), set(schema.get("required", ()))
        others = schema.get("additionalProperties")
        for part in schema.get("allOf", ()):
            more, needed, rest = self.members(part)
            properties.update(more)
            required |= needed
            others = others or rest
        return properties, required, others

    def problems(self, value, schema, path="", is_request=False):
        schema = self.resolve(schema)
        if "oneOf" in schema:
            found = [list(self.problems(value, one, path, is_request)) for one in schema["oneOf"]]
            return min(found, key=len)
        kind = schema.get("type", "object" if "allOf" in schema or "properties" in schema else None)
        if kind is None:
            return [f"{path}: has no type"] if schema.get("x-any") is None else []
        kinds = kind if isinstance(kind, list) else [kind]
        if value is None:
            return [] if "null" in kinds else [f"{path}: null"]
        if not any(isinstance(value, TYPES[one]) and (one == "boolean") == isinstance(value, bool) for one in kinds if one != "null"):
            return [f"{path}: {str(value)[:40]!r} is no {kind}"]
        if "enum" in schema and value not in schema["enum"]:
            return [f"{path}: {value!r} is none of {schema['enum']}"]
        if schema.get("format") == "date-time" and not MOMENT.match(value):
            return [f"{path}: {value!r} is no moment"]
        if isinstance(value, list):
            if "items" not in schema:
                return [f"{path}: the items have no type"]
            return [one for item in value for one in self.problems(item, schema["items"], path + "[]", is_request)]
        if not isinstance(value, dict):
            return []
        properties, required, others = self.members(schema)
        found = [f"{path}: lacks {name}" for name in required - set(value)]
        for name, member in value.items():
            if name in properties:
                found += self.problems(member, properties[name], f"{path}.{name}", is_request)
            elif isinstance(others, dict):
                found += self.problems(member, others, f"{path}.*", is_request)
            elif not others:
                found.append(f"{path}.{name}: is not described")
        return found


def objects_in(checker, schema, name, found):
    """By id, a name for each object within the schema. Those of the .proto files are generated, like their answers."""
    name = schema.get("$ref", name).rpartition("/")[2]
    schema = checker.resolve(schema)
    if id(schema) in found or re.match(r"(model|state|event)\.", name):
        return
    found[id(schema)] = name if "properties" in schema else None
    for member, one in schema.get("properties", {}).items():
        objects_in(checker, one, f"{name}.{member}", found)
    for one in (*schema.get("allOf", ()), *schema.get("oneOf", ()), schema.get("items"), schema.get("additionalProperties")):
        if isinstance(one, dict):
            objects_in(checker, one, name, found)


def unseen(checker, operations, answered):
    objects = {}
    for _, _, operation, _ in operations:
        for place in operation["responses"].values():
            if media := media_of(checker, place, "application/json"):
                objects_in(checker, media["schema"], operation["operationId"], objects)
    names = {name for key, name in objects.items() if name and key not in checker.seen}
    return names | {operation["operationId"] for _, _, operation, _ in operations} - answered


def refusal_problems(checker, operation, answer):
    place = operation["responses"].get(str(answer["status"]), operation["responses"].get("default"))
    content = place and media_of(checker, place, answer["type"])
    if content is None:
        return [f": is {answer['type']}, which is not described"]
    return checker.problems(json.loads(answer["body"]), content["schema"])


def operations_of(document):
    """(verb, pattern of the path, operation), the longest literal path first."""
    found = []
    for path, item in document["paths"].items():
        pattern = re.compile("".join("[^/]+" if part.startswith("{") else re.escape(part) for part in re.split(r"(\{\w+\})", path)) + "$")
        found += [(verb.upper(), pattern, operation, path.count("{")) for verb, operation in item.items() if verb != "parameters"]
    return sorted(found, key=lambda one: one[3])


def read(file):
    for line in file.read_bytes().split(b"\n"):
        try:
            yield json.loads(line)
        except ValueError:
            continue  # some tests send what is no UTF-8


def media_of(checker, place, kind):
    content = checker.resolve(place).get("content", {})
    return content.get(kind.split(";")[0])


def parsed(text, kind):
    return json.loads(text) if kind.split(";")[0] == "application/json" and text else text


def value_of(example):
    """More members say more; more characters only cost."""
    text = json.dumps(example)
    is_short = len(text) <= EXAMPLE_MAX
    return (is_short, len(set(re.findall(r'"(\w+)":', text))) if is_short else 0, -len(text))


def members_in(value, path=""):
    if isinstance(value, dict):
        return {found for name, one in value.items() for found in {f"{path}.{name}", *members_in(one, f"{path}.{name}")}}
    return {found for item in value for found in members_in(item, path)} if isinstance(value, list) else set()


def shortened(value):
    """A list of objects keeps those that show a member which the others lack."""
    if isinstance(value, dict):
        return {name: shortened(one) for name, one in value.items()}
    if not isinstance(value, list):
        return value
    if not members_in(value):
        return value[:ITEMS_MAX]
    kept = {}
    for index, item in sorted(enumerate(value), key=lambda one: -len(members_in(one[1]))):
        if members_in(item) - members_in(list(kept.values())):
            kept[index] = item
    return [shortened(kept[index]) for index in sorted(kept)]


def to_store(examples):
    """Without all that describe.py supplies: examples in the declarations, those of an earlier route, and protobuf's defaults."""
    document = describe.without_examples(describe.without_internals(describe.read_paths()))
    stored, shared = collections.defaultdict(dict), {}
    for operation, status, kind, place in describe.example_places(document):
        example = examples.get(operation["operationId"], {}).get(status)
        content = place.get("content", {}).get("application/json")
        if example is None or "example" in content:
            continue
        if status != "request":
            example = shortened(example)
        for message, member, default in list(describe.defaults_in(example, content["schema"], document["components"]["schemas"])):
            if message.get(member) == default:
                del message[member]
        first = shared.get(kind)
        shared.setdefault(kind, example)
        # Accepted operations differ only in their numbers.
        if example != first and not ("responses/accepted" in kind and members_in(example) == members_in(first)):
            stored[operation["operationId"]][status] = example
    return json.dumps({name: dict(sorted(stored[name].items())) for name in sorted(stored)}, indent=1, ensure_ascii=False) + "\n"


def main(files, write=False):
    document = describe.describe(describe.without_internals(describe.read_paths()))
    checker = Checker(document)
    operations = operations_of(document)
    problems = collections.Counter()
    best = collections.defaultdict(dict)
    count = 0
    answered = set()
    for answer in (one for file in files for one in read(Path(file))):
        target, status, kind = answer["target"].split("?")[0], str(answer["status"]), answer["type"]
        operation = next((one[2] for one in operations if one[0] == answer["method"] and one[1].match(target)), None)
        if operation is None or answer["method"] == "HEAD":
            continue
        name = operation["operationId"]
        if status >= "400":
            problems.update(f"{name} {status}{one}" for one in refusal_problems(checker, operation, answer))
            continue
        answered.add(name)
        place = operation["responses"].get(status)
        if place is None:
            problems[f"{name}: answers {status}, which is not described"] += 1
            continue
        count += 1
        content = media_of(checker, place, kind) if kind else {}
        if content is None:
            problems[f"{name} {status}: answers {kind}, which is not described"] += 1
            continue
        value = parsed(answer["body"], kind)
        if isinstance(value, (dict, list)):
            for one in checker.problems(value, content["schema"]):
                problems[f"{name} {status}{one}"] += 1
        if isinstance(value, (dict, list)) and "replayed" not in value:
            best[name][status] = max(best[name].get(status, value), value, key=value_of)
        asked = operation.get("requestBody")
        if answer["asked"] and asked:
            media = media_of(checker, asked, "application/json")
            try:
                request = json.loads(answer["asked"])
            except ValueError:
                continue
            # A batch may hold what is refused, and is answered all the same.
            if media and isinstance(request, dict) and '"problem"' not in answer["body"]:
                for one in checker.problems(request, media["schema"], is_request=True):
                    problems[f"{name} request{one}"] += 1
                best[name]["request"] = max(best[name].get("request", request), request, key=value_of)
    if write:
        (TOP / "api/openapi_examples.json").write_text(to_store(best))
    never = unseen(checker, operations, answered)
    problems.update(f"{name}: was in no answer" for name in never - NEED_MORE_THAN_THESE_TESTS)
    problems.update(f"{name}: was in an answer, and is listed as needing more" for name in NEED_MORE_THAN_THESE_TESTS - never)
    for problem, times in sorted(problems.items()):
        print(f"{problem} ({times} times)")
    lacking = 0
    for _, _, operation, _ in operations:
        for status, place in [("request", operation.get("requestBody")), *operation["responses"].items()]:
            for media, content in (checker.resolve(place).get("content", {}) if place and status != "default" else {}).items():
                if media == "application/json" and "example" not in content:
                    lacking += 1
                    print(f"{operation['operationId']} {status}: has no example")
                elif media == "application/json":
                    for one in checker.problems(content["example"], content["schema"]):
                        lacking += 1
                        print(f"{operation['operationId']} {status}: its example is out of date: {one}")
    print(f"{count} answers, {len(problems)} problems, {lacking} without a valid example")
    return 1 if problems or lacking or count < 500 else 0


if __name__ == "__main__":
    sys.exit(main([one for one in sys.argv[1:] if one != "--write"], "--write" in sys.argv))

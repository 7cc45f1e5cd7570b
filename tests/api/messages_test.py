"""messages_test.py [FOLDER...]: the catalogue in api/messages is well-formed, and has the words of every sentence that the server's
sources can show in the console. With folders it lists what is missing of those."""

import itertools
import json
import re
import sys
import unittest
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
MESSAGES = TOP / "api/messages"
SPEAKING = ["api/auth", "api/routes", "api/serve/setup_findings.cc", "core", "reconcilers", "store/billing", "store/views",
            "reconcilers/runtime/monitor/advice_history.cc"]
# Of those folders; a file that SPEAKING names is read all the same.
SILENT = ["api/routes/controllers/forwarding", "api/routes/controllers/peer_service",
          *(f"reconcilers/{name}" for name in ("companions", "nodes/placement/confinement", "engines/launch", "engines/rest")),
          *(f"reconcilers/mesos/{name}" for name in ("client", "embedded", "endpoint", "master_address", "protocol")),
          *(f"reconcilers/runtime/{name}" for name in ("clients", "ha", "host/life_clock", "http", "indexer", "jobs", "kafka", "logging", "monitor",
                                                       "tls"))]
LITERAL = r'"((?:[^"\\\n]|\\.)*)"'
TOKEN = re.compile(rf"""//[^\n]*|R"(\w*)\(.*?\)\1"|'(?:[^'\\\n]|\\.)'|ESAAS_ASSERT\(.*?\);|(?P<text>(?:{LITERAL}\s*)+)""", re.S)
WORDS = re.compile(r"[a-z]+,? [a-z]+,? [a-z]+", re.I)
VALUE = re.compile(r"\{(\w+)\*?\}")
CHOICE = re.compile(r"\{([^{}|]*\|[^{}]*)\}")


def files():
    return {file.name: json.loads(file.read_text(encoding="utf-8")) for file in sorted(MESSAGES.glob("*.json"))}


def forms_of(message_id):
    parts = [part.split("|") if index % 2 else [part] for index, part in enumerate(CHOICE.split(message_id))]
    return ["".join(form) for form in itertools.product(*parts)]


def phrases_of(source):
    """The runs of three words or more in its string literals."""
    for token in TOKEN.finditer(source.read_text(encoding="utf-8")):
        text = "".join(re.findall(LITERAL, token["text"] or "")).replace('\\"', '"')
        for piece in re.split(r"\{[^{}]*\}|\\n|(?<=\.) (?=[A-Z])", text):
            if WORDS.search(piece):
                yield piece.strip(' .,:;()"')


def is_covered(phrase, known):
    """As the server does, it also tries the phrase without its field."""
    return phrase in known or re.sub(r"^[\w.]+: ", "", phrase) in known


def missing_phrases(folders):
    known = "\n".join(form for messages in files().values() for one in messages for form in forms_of(one))
    lines = [line for file in MESSAGES.glob("*.unshown") for line in file.read_text(encoding="utf-8").splitlines()]
    unshown = {line for line in lines if line and not line.startswith("#")}
    for folder in folders:
        for source in [TOP / folder] if (TOP / folder).is_file() else sorted((TOP / folder).rglob("*")):
            name = str(source.relative_to(TOP))
            if source.suffix in (".cc", ".h") and name not in unshown and (name == folder or not name.startswith(tuple(SILENT))):
                yield from (f"{name}: {one}" for one in phrases_of(source) if not is_covered(one, known) and f"{name}: {one}" not in unshown)


class Catalogue(unittest.TestCase):
    def test_each_message_has_the_values_of_its_id(self):
        for name, messages in files().items():
            for message_id, chinese in messages.items():
                with self.subTest(file=name, id=message_id):
                    values = VALUE.findall(message_id)
                    self.assertEqual(len(values), len(set(values)))
                    self.assertEqual(set(re.findall(r"\{(\w+)\}", chinese)), set(values))
                    self.assertNotRegex(VALUE.sub("", CHOICE.sub("", message_id)), r"[{}\n]")
                    self.assertNotRegex(re.sub(r"\{\w+\}", "", chinese), r"[{}]")

    def test_no_id_is_in_two_files(self):
        seen = {}
        for name, messages in files().items():
            for message_id in messages:
                self.assertEqual(seen.setdefault(message_id, name), name, message_id)

    def test_the_sources_say_nothing_that_the_catalogue_lacks(self):
        missing = list(missing_phrases(SPEAKING))
        self.assertFalse(missing, "see api/messages/README.md:\n" + "\n".join(missing))


if __name__ == "__main__":
    if sys.argv[1:]:
        print("\n".join(missing_phrases(sys.argv[1:])))
    else:
        unittest.main()

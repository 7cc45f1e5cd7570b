"""openapi_valid_test.py DESCRIPTION: what is served at /v1/openapi.yaml is valid OpenAPI, and has no key without a value.

In a mapping between braces, a comma ends a text that has no quotes, and the rest becomes a key. A schema may have any key, so the
validator does not see all of them.
"""

import subprocess
import sys
from pathlib import Path

import yaml

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "e2e"))
from installation import fetched_tool  # noqa: E402


def keys_without_a_value(value):
    if isinstance(value, list):
        return [key for one in value for key in keys_without_a_value(one)]
    members = {key: one for key, one in value.items() if key != "example"} if isinstance(value, dict) else {}
    return [key for key, one in members.items() if one is None] + keys_without_a_value(list(members.values())) if members else []


def main():
    subprocess.run([fetched_tool("openapi-validator") / "bin/python", "-m", "openapi_spec_validator", sys.argv[1]], check=True)
    stray = keys_without_a_value(yaml.safe_load(Path(sys.argv[1]).read_text()))
    assert not stray, stray
    print("2 passed, 0 failed")


if __name__ == "__main__":
    main()

"""Finds the expressions with co_await that GCC 12 miscompiles without a warning. Clang builds the tests, so none of them would."""

import re

CONTROL = re.compile(r"\b(?:if|while|for|switch) \(")
BLOCK = re.compile(r"(?<![,=])(?<!return) \{(?=\s)")


def as_statements(text):
    """With a semicolon in place of the parentheses of each if or loop, and of the brace that opens a block."""
    letters = list(BLOCK.sub(" ;", text))
    for head in CONTROL.finditer(text):
        depth, at = 1, head.end()
        while depth and at < len(text):
            depth += {"(": 1, ")": -1}.get(text[at], 0)
            at += 1
        letters[head.end() - 1] = letters[at - 1] = ";"
    return "".join(letters)


def miscompiled_awaits(text):
    """The lines of them in a source without comments and strings."""
    if "co_await" not in text:
        return []
    return [text.count("\n", 0, statement.start() + statement[0].index("co_await")) + 1
            for statement in re.finditer("[^;]+", as_statements(text)) if "co_await" in statement[0] and re.search("[{?]", statement[0])]

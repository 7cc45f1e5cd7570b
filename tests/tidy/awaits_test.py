"""The rule finds braces and ?: in the full expression of a co_await, and nowhere else."""

import unittest

from awaits import miscompiled_awaits

WRONG = ["co_await f({});", "co_await f(x,\n           {});", "if (auto a = co_await f(x, {})) g();", "co_await f(A{});",
         "co_await f(c ? a : b);", "auto a = c ? co_await f() : b;", "A a{co_await f()};", "g({co_await f()});",
         "co_return {co_await f()};", "g(co_await f(), A{});"]
RIGHT = ["co_await f(A());", "if (co_await f()) {\n  g({});\n}", "if (!co_await f()) co_return A{};", "if (c ? a : b) co_await f();",
         "A a{};\nco_await f(a);", "Task f() {\n  co_await g();\n}", "for (int i : {1, 2}) co_await f(i);"]


class Awaits(unittest.TestCase):
    def test_finds_the_wrong_ones(self):
        self.assertEqual([code for code in WRONG if miscompiled_awaits("int a;\n" + code) != [2]], [])

    def test_leaves_the_right_ones(self):
        self.assertEqual([code for code in RIGHT if miscompiled_awaits(code)], [])


if __name__ == "__main__":
    unittest.main(verbosity=0)

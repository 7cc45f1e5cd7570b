"""The rules as data. Paths are relative to the top; a path that ends in / stands for all below it."""

SOURCE_SUFFIXES = (".cc", ".h")
PRODUCT = ("core/", "store/", "reconcilers/", "api/")

LINES_MAX = 600
TEST_LINES_MAX = 1000
FUNCTION_LINES_MAX = 70
README_LINES_MAX = 40

# (pattern, why it is banned, files that may use it). Applies to PRODUCT.
BANNED_CALLS = [
    (
        r"\bsystem_clock::now\b",
        "time is passed in; only the edge reads the clock",
        ["reconcilers/effects/mesos/client.cc", "reconcilers/loop/controller_host.cc", "reconcilers/embedded/main_loop.cc", "reconcilers/embedded/runner/",
         "api/serve/", "api/ha/steady_time.h", "api/main.cc", "api/cli/"],
    ),
    # The embedded Mesos names its master once, at its first start.
    (r"\brandom_device\b", "randomness is passed in as a seed", ["reconcilers/embedded/main_loop.cc"]),
    # The copier blocks by design, away from every event loop.
    (r"\bsleep_(for|until)\b", "a wait is a timer with a deadline", ["reconcilers/effects/copy/rest.cc", "reconcilers/embedded/runner/", "api/cli/", "api/serve/embedded_process.cc",
      "api/serve/replica.cc", "api/ha/patience.h"]),
    (r"\bgetenv\b", "configuration comes from the config file; only the edge reads the environment",
     ["api/cli/", "api/config/", "api/main.cc", "api/serve/begin_anew.cc"]),
    (r"\bstd::j?thread\b", "threads are named in the design: controller, log writer, HTTP shards",
     ["store/digests/log_verifier.cc",
      "store/log/log_writer.h", "store/log/log_writer.cc", "store/log/index_rebuild.h", "store/log/index_rebuild.cc", "store/log/index_tail.h", "store/digests/work_pool.h", "reconcilers/loop/controller_host.cc", "reconcilers/loop/sinks/", "api/http/",
      "api/serve/", "api/ha/", "api/routes/", "api/monitor/fleet_monitor.cc",
      "reconcilers/effects/mesos/", "reconcilers/embedded/"]),
    (r"(\.|->)major\b", "differences between engines are rows of core/model/capabilities.h", ["core/model/"]),
    (r"\bstrtok\b|\bsprintf\b|\bgets\b", "not bounded or not thread-safe", []),
    (r"\bstd::regex\b", "RE2 has bounds, std::regex recurses on its input", []),
]

# The pure reconcilers by question: each folder includes only those before it.
QUESTIONS = ["offers", "plan", "requests", "facts", "rules", "confinement", "placement", "proxies", "masters", "rollout", "reservations", "nodes",
             "policies", "operations", "following"]
# What a folder may include from this project (prefixes), and what its files may never include.
ARROWS = [
    ("core/", ["core/"]),
    ("store/", ["core/", "store/"]),
    ("reconcilers/effects/", ["core/", "reconcilers/"]),
    ("reconcilers/embedded/", ["core/", "reconcilers/"]),
    ("reconcilers/loop/", ["core/", "reconcilers/", "store/"]),
    *[("reconcilers/" + name + "/", ["core/", "reconcilers/effects/", *("reconcilers/" + one + "/" for one in QUESTIONS[:at + 1])])
      for at, name in enumerate(QUESTIONS)],
    ("reconcilers/advice/", ["core/", "reconcilers/"]),
    ("reconcilers/scaling/", ["core/", "reconcilers/scaling/"]),
    ("reconcilers/preview/", ["core/", "reconcilers/"]),
    ("reconcilers/", ["core/", "reconcilers/reconcile.h", "reconcilers/guarded.h", *("reconcilers/" + name + "/" for name in QUESTIONS)]),
    ("api/", ["core/", "store/", "reconcilers/", "api/"]),
]
PURE = ["core/", "reconcilers/"]
NOT_PURE = ["reconcilers/effects/", "reconcilers/embedded/", "reconcilers/loop/"]
IMPURE_INCLUDES = r'<(boost/(asio|beast)|rocksdb/|spdlog/|thread>|mutex>|fstream>|iostream>|filesystem>|unistd\.h|sys/)'

LEFTOVERS = r"\b(TODO|FIXME|XXX|HACK)\b"
# Paths of one machine, and names that only mean something where the code was written.
PRIVATE_PLACES = r"(?<![\w.])/(work|root|home/\w+)(/|\b)"
PRIVATE_PLACES_ALLOWED = ["tests/tidy/"]

# find_package or pkg_check_modules name -> the Debian package that brings it.
DEBIAN_PACKAGES = {
    "Boost": ["libboost1.81-dev", "libboost-json1.81-dev", "libboost-url1.81-dev"],
    "Protobuf": ["libprotobuf-dev", "protobuf-compiler"],
    "RocksDB": ["librocksdb-dev"],
    "OpenSSL": ["libssl-dev"],
    "Threads": [],
    "fmt": ["libfmt-dev"],
    "yaml-cpp": ["libyaml-cpp-dev"],
    "jemalloc": ["libjemalloc-dev"],
    "spdlog": ["libspdlog-dev"],
    "PkgConfig": ["pkg-config"],
    "libsodium": ["libsodium-dev"],
    "rdkafka": ["librdkafka-dev"],
    "ICU": ["libicu-dev"],
    "libpq": ["libpq-dev", "postgresql-15"],
    "libzstd": ["libzstd-dev"],
    "xlsxwriter": ["libxlsxwriter-dev"],
    "re2": ["libre2-dev"],
    "GTest": ["libgtest-dev", "libgmock-dev"],
    "rapidcheck": ["librapidcheck-dev"],
    "benchmark": ["libbenchmark-dev"],
    "prometheus-cpp-core": ["prometheus-cpp-dev"],
    "CLI11": ["libcli11-dev"],
    "tomlplusplus": ["libtomlplusplus-dev"],
    "Python3": ["python3"],
}

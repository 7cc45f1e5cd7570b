"""The rules as data. Paths are relative to the top; a path that ends in / stands for all below it."""

SOURCE_SUFFIXES = (".cc", ".h")
PRODUCT = ("core/", "store/", "reconcilers/", "api/")

LINES_MAX = 600
TEST_LINES_MAX = 1000
FUNCTION_LINES_MAX = 70
README_LINES_MAX = 40

# (pattern, why it is banned, files that may use it). Applies to PRODUCT. No folder is exempt as a whole.
BANNED_CALLS = [
    (r"\bsystem_clock::now\b", "time is passed in; only the edge reads the clock",
     ["api/cli/log/backup_commands.cc", "api/cli/log/what_if_autoscaling.cc", "api/cli/session.cc", "api/serve/recovered_state.cc",
      "reconcilers/mesos/client/client.cc", "reconcilers/mesos/embedded/main_loop.cc", "reconcilers/runtime/ha/steady_time.h",
      "reconcilers/runtime/host/life_clock.cc"]),
    # The embedded Mesos names its master once, at its first start.
    (r"\brandom_device\b", "randomness is passed in as a seed", ["reconcilers/mesos/embedded/main_loop.cc"]),
    # Commands, the copier and the supervisors of tasks block by design, away from every event loop.
    (r"\bsleep_(for|until)\b", "a wait is a timer with a deadline, or store::rest",
     ["api/cli/billing/bill_verify_command.cc", "api/cli/change.cc", "api/cli/client.cc", "api/cli/event_reader.cc",
      "api/cli/fleet/firewall_command.cc", "api/cli/log/backup_commands.cc", "api/cli/monitoring/top_command.cc",
      "api/cli/tenants/quota_commands.cc", "api/serve/embedded_process.cc", "api/serve/replica.cc",
      "reconcilers/mesos/embedded/runner/cgroup.cc", "store/os/child_program.cc",
      "reconcilers/runtime/copy/rest.cc", "reconcilers/runtime/ha/patience.h"]),
    (r"\bgetenv\b", "configuration comes from the config file; only the edge reads the environment",
     ["api/cli/session.cc", "api/config/load.cc", "api/serve/begin_anew.cc"]),
    (r"(\.|->)major\b", "differences between engines are rows of core/model/capabilities.h",
     ["core/model/engine.cc", "core/model/upgrade_path.cc", "core/model/version.cc"]),
    # These route to a platform by its name, or report on the connection to Mesos.
    (r"[=!]= model::kMesos\b|\.has_platform\(", "differences between platforms are members of model::PlatformKind",
     ["api/config/kubernetes.cc", "core/definition/definition.cc", "core/model/platforms.h", "reconcilers/fleet/reports/conditions.cc",
      "reconcilers/runtime/host/platform_connections.cc"]),
    (r"\bstrtok\b|\bsprintf\b|\bgets\b", "not bounded or not thread-safe", []),
    (r"\bstd::regex\b", "RE2 has bounds, std::regex recurses on its input", []),
    # One of each mechanism.
    (r"\bstd::thread\b(?!::)|\bstd::jthread[({]|\bthread_pool\b|\bstd::async\b|\bpthread_create\b",
     "store/os/worker.h starts threads, and names them", ["store/os/worker.cc"]),
    (r"\bf(data)?sync\(", "store/os/durable_file.h syncs", ["store/os/durable_file.cc"]),
    (r"\b(set_default_verify_paths|load_verify_file)\b", "http_client::trusting says whom TLS trusts", ["reconcilers/runtime/http/fetch.cc"]),
    (r"\bEVP_EncodeBlock\b|\bboost::urls\b", "core/base/url.h has URLs and basic authorization", ["core/base/url.cc"]),
]

# Every folder of the product, from the bottom up: a file includes only its own layer and those before it. A name that ends
# in / stands for the folder with all below it.
DECIDING = [
    *(f"reconcilers/{name}" for name in ("fleet/scaling", "engines/launch", "companions/", "plan/offers", "plan", "engines/rest", "engines/copy")),
    *(f"reconcilers/plan/{name}" for name in ("requests", "facts", "steps")),
    "reconcilers/before7/launch", "reconcilers/nodes/rules", "reconcilers/before7",
    *(f"reconcilers/nodes/{name}" for name in ("stopping", "placement", "proxies", "restarts", "volumes", "outside")), "reconcilers/nodes",
    *(f"reconcilers/clusters/{name}" for name in ("policies", "operations", "following")), "reconcilers",
    *(f"reconcilers/fleet/{name}" for name in ("advice", "preview", "campaigns")),
]
KUBERNETES = ["reconcilers/kubernetes", *(f"reconcilers/kubernetes/{name}" for name in ("objects", "watch", "manifests", "platform"))]
LAYERS = [
    "core/", *DECIDING, "store/os", "store/", "reconcilers/loop/", "reconcilers/fleet/reports",
    "reconcilers/mesos", *(f"reconcilers/mesos/{name}" for name in ("wire", "protocol", "scheduler", "embedded/model")),
    *KUBERNETES,
    *(f"reconcilers/runtime/{name}" for name in ("logging", "http", "kafka", "tls", "gateway")),
    "reconcilers/mesos/client", "reconcilers/mesos/embedded/", "reconcilers/kubernetes/client",
    *(f"reconcilers/runtime/{name}" for name in ("clients", "copy", "indexer", "sinks", "host", "jobs", "firewall", "monitor/", "ha/topic",
                                                 "ha/rules", "ha")),
    *(f"api/{name}" for name in ("http", "auth", "config", "messages", "console", "routes/", "marathon", "serve", "cli/")), "api",
]
# The store knows the domain, and nothing of what decides about it.
STORE_MAY_INCLUDE = ["core/", "store/"]

# The layers without a thread, a socket, a clock or a file. They include no other layer, but for the interfaces below.
PURE = ["core/", *DECIDING, "reconcilers/loop/", "reconcilers/fleet/reports", "reconcilers/mesos", "reconcilers/mesos/wire",
        "reconcilers/mesos/protocol", "reconcilers/mesos/scheduler", "reconcilers/mesos/embedded/model", *KUBERNETES,
        "reconcilers/runtime/ha/topic", "reconcilers/runtime/ha/rules"]
STORE_INTERFACES = ["store/backup/restore.h", "store/digests/signer.h", "store/log/clock_corrections.h", "store/log/event_log.h",
                    "store/log/idempotency_codec.h", "store/log/log_writer.h", "store/log/record_codec.h", "store/log/record_log.h",
                    "store/secrets/sealing.h", "store/secrets/secret_listing.h", "store/secrets/secret_store.h",
                    "store/views/campaign_sentences.h"]
IMPURE = r'#include <(boost/(asio|beast)|rocksdb/|spdlog/|thread>|fstream>|iostream>|filesystem>|unistd\.h|sys/)|_clock::now\b'
# Pure, but read by several threads.
MAY_LOCK = ["reconcilers/loop/cluster_shares.h", "reconcilers/loop/fair_shares.h", "reconcilers/loop/owed_answers.h",
            "reconcilers/loop/published_state.cc", "reconcilers/loop/published_state.h",
            "reconcilers/runtime/ha/topic/shared_secrets.h", "reconcilers/runtime/ha/topic/topic_log.h"]

# The controller's threads are started below this folder. The others: those of the log, of Mesos, and of the API.
RUNTIME = "reconcilers/runtime/"
OTHER_THREADS = ["store/os/worker.cc", "store/os/worker.h", "store/digests/log_verifier.cc", "store/log/index_rebuild.cc",
                 "store/log/index_tail.cc", "store/log/log_writer.cc", "reconcilers/mesos/client/operator_client.cc",
                 "reconcilers/mesos/client/zookeeper_detector.cc", "reconcilers/mesos/embedded/runner/process_runner.cc",
                 "reconcilers/kubernetes/client/transport.cc",
                 "api/http/server.cc", "api/routes/log/event_feed.cc", "api/routes/read_pool.h", "api/serve/standby_life.h"]
THREAD_TABLE = "api/manual/architecture.md"

# All that the rest of the program knows of Mesos. None of them leads to a message of its wire.
MESOS = "reconcilers/mesos/"
MESOS_INTERFACES = [MESOS + name for name in ("config.h", "master_address.h", "client/connection.h", "embedded/commands.h")]

# Routes read requests and write answers. Of what decides they include only previews, and these headers for what they show.
ROUTES = "api/routes/"
ROUTES_MAY_INCLUDE = ["reconcilers/fleet/preview/", "reconcilers/fleet/campaigns/forecast.h",
                      "reconcilers/companions/haproxy/launch.h", "reconcilers/companions/haproxy/runtime.h",
                      "reconcilers/companions/values.h", "reconcilers/engines/launch/shell_text.h",
                      "reconcilers/engines/rest/error_lines.h", "reconcilers/engines/rest/security.h",
                      "reconcilers/nodes/placement/waiting.h", "reconcilers/plan/observation.h", "reconcilers/clusters/policies/policies.h"]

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
    "PkgConfig": ["pkgconf"],
    "libsodium": ["libsodium-dev"],
    "rdkafka": ["librdkafka-dev"],
    "absl": ["libabsl-dev"],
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
    "Python3": [],  # of the toolchain
}

"""What the stories of large and slow clusters share."""

import contextlib
import sys

import engines
from cluster_story import ClusterStory
from documents import KeptAlive, Writer, ask
from indexing import configure
from installation import Installation

DELAY_S = 20


@contextlib.contextmanager
def installation(network, agents, delay=None, tables=lambda esaas: (), **options):
    """Of the program and the engine that the command line names. OpenSearch gets the next network, so both can run at once."""
    version = engines.named(sys.argv[2])
    address = f"127.0.{network + (version not in engines.OLD)}.11"
    esaas = Installation(sys.argv[1], address, agents, version, embedded_settings="mem_mib = 16384\ncpus_milli = 16000", **options)
    with contextlib.closing(esaas):
        if delay is not None:
            esaas.slow_down(delay)
        configure(esaas, *tables(esaas))
        esaas.start()
        esaas.run("tenant", "create", "shop")
        yield esaas
    print("1 passed, 0 failed")


class LargeCluster(ClusterStory):
    secured_address = KeptAlive

    def __init__(self, esaas, name):
        super().__init__(esaas, name, data_group="data")
        self.is_old = esaas.version in engines.OLD
        self.has_stopped_writing = False

    @contextlib.contextmanager
    def undelayed(self):
        """For preparations that another part tests."""
        self.esaas.relay.delay = 0
        yield
        self.esaas.relay.delay = DELAY_S

    def do(self, verb, *words, check=True):
        done = super().do(verb, *words, check=check)
        self.report(f"{self.name} {verb}: {done.stdout.strip().splitlines()[-1:]}")
        return done

    def ask(self, path, body=None, method=None):
        return ask(self.known[0], path, body, method, timeout=300)

    def create_index(self, name, shards, properties, **settings):
        mappings = {self.kind: {"properties": properties}} if self.is_old else {"properties": properties}
        self.ask(f"/{name}", {"settings": {"number_of_shards": shards, "number_of_replicas": 1, **settings}, "mappings": mappings}, "PUT")

    def wait_green(self):
        assert self.ask("/_cluster/health?wait_for_status=green&timeout=280s")["status"] == "green"

    def pids(self, node):
        return self.esaas.processes(f"node.name={node}\0", f"cluster.name={self.name}\0")

    def start_writer(self, addresses=None, pause=0.2):
        self.writer = Writer(addresses or self.addresses, kind=self.kind, pause=pause)
        self.writer.start()
        self.esaas.wait("documents are written", lambda: self.writer.acknowledged > 20)

    def stop_writer(self):
        self.writer.stop()
        self.has_stopped_writing = True

    def expect_no_loss(self, address=None):
        if not self.has_stopped_writing:
            self.stop_writer()
        self.learn_addresses()
        missing = self.writer.missing(address or self.known[0])
        self.report(f"{self.name}: {self.writer.acknowledged} acknowledged, {self.writer.failed} refused, {len(missing)} missing")
        assert not missing, missing[:10]

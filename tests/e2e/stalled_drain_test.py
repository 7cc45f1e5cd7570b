"""stalled_drain_test.py ESAAS VERSION: the low watermark stops a drain, before it begins and halfway. Both times it is named,
and a cancel keeps the node, although no agent is free."""

import os
import time

from real_size import LargeCluster, installation

ALLOCATION = "cluster.routing.allocation"


def main():
    with installation(200, agents=3, unpacked=True) as esaas:
        story = LargeCluster(esaas, "full").create_of(esaas.version, 3)
        story.create_index("documents", 9, {"blob": {"type": "object", "enabled": False}})
        for number in range(90):
            story.ask(f"/documents/{story.kind}/{number}", {"blob": {"data": os.urandom(50_000).hex()}}, "PUT")
        story.wait_green()
        story.ask("/_flush", method="POST")

        def set_watermark(value, rate):
            story.do("settings", "--transient", f"{ALLOCATION}.disk.watermark.low={value}", f"{ALLOCATION}.node_concurrent_recoveries=1",
                     f"indices.recovery.max_bytes_per_sec={rate}")

        def wait_for_words(words, timeout=120):
            def is_said():
                time.sleep(1)
                return words in str(esaas.get("/v1/clusters/full/why"))
            esaas.wait(words, is_said, timeout)
            story.report(words)

        set_watermark("0.01%", "50kb")
        assert "watermark.low" in esaas.run("cluster", "scale", "full", "2", "--dry-run").stdout
        operation = esaas.json("cluster", "scale", "full", "2")["operation_id"]
        wait_for_words("watermark.low (0.01%)")
        set_watermark("89%", "50kb")
        wait_for_words("/s, about")
        set_watermark("0.01%", "40mb")
        wait_for_words("Elasticsearch refuses to move shard", timeout=300)
        waiting = esaas.run("operation", "wait", operation, "--timeout", "2", check=False)
        said = " ".join((waiting.stdout + waiting.stderr).split())
        story.report(said)
        assert "no progress at" in said and "disk" in said and "close and open" not in said, said
        assert "replaced" not in esaas.run("operation", "cancel", operation).stdout
        esaas.wait("the exclusion is lifted", lambda: "data-2" not in str(story.ask("/_cluster/settings")))
        assert story.attempts() == {"data-0": 1, "data-1": 1, "data-2": 1}
        assert "is wanted again" in esaas.run("cluster", "timeline", "full").stdout
        operation = esaas.json("cluster", "scale", "full", "2")["operation_id"]
        wait_for_words("watermark.low (0.01%)")
        set_watermark("89%", "40mb")
        esaas.run("operation", "wait", operation)
        story.learn_addresses()
        assert story.ask("/documents/_count")["count"] == 90


if __name__ == "__main__":
    main()

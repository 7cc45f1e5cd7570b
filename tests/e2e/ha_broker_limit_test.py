"""ha_broker_limit_test.py ESAAS: brokers whose transaction.max.timeout.ms is too low are named as the reason why nobody leads."""

import sys

from ha_lab import LoopbackLab
from ha_story import QUICK

if __name__ == "__main__":
    with LoopbackLab(sys.argv[1], "127.0.167.11", agents=1, ha=QUICK, version=None,
                     kafka_settings={"transaction.max.timeout.ms": 60_000}) as lab:
        controller = lab.controllers[0]
        controller.launch()
        lab.wait("the cause is logged", lambda: "transaction.max.timeout.ms" in controller.log.read_text(), timeout=45)
    print("1 passed, 0 failed")

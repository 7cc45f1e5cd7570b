"""refused_reservation_test.py ESAAS: a create whose RESERVE or CREATE the master refuses fails in the master's words.

On the master that ESAAS_MESOS_MASTER names. Nobody may reserve for es-barred or make volumes for es-diskless. No node ever starts.
"""

import os
import sys

from followers import says
from installation import Installation

REFUSED = {"barred": "RESERVE_RESOURCES", "diskless": "CREATE_VOLUME"}


def main():
    esaas = Installation(sys.argv[1], master=os.environ["ESAAS_MESOS_MASTER"])
    try:
        esaas.start()
        operations = {}
        for name in REFUSED:
            esaas.run("tenant", "create", name)
            operations[name] = esaas.json("cluster", "create", name, "--tenant", name, "--nodes", "1", "--cpus-milli", "500",
                                          "--mem-mib", "512", "--disk-mib", "256")["operation_id"]
        for name, action in REFUSED.items():
            waited = esaas.run("operation", "wait", operations[name], "--timeout", "280", check=False)
            detail = esaas.json("operation", "show", operations[name])["detail"]
            assert waited.returncode == 1 and "Total resources" not in waited.stdout, waited
            says(detail, "Mesos refuses the reservation of data-0", action)
            print(detail)
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()

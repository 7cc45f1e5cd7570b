"""The Kubernetes of `.ci/demo kubernetes` starts a Pod on a Debian that QEMU boots with cgroup v2. Needs root.

With the argument `inside`, it is what runs on that machine.
"""

import os
import platform
import shutil
import sys
import tempfile
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TOP / "tests" / folder) for folder in ("e2e", "lab/kubernetes")]

PREPARE = """apt-get -qq update
apt-get -qq install -y --no-install-recommends linux-image-cloud-amd64 systemd-sysv udev python3 gcc libc6-dev nftables netbase iproute2 \
  openssl libseccomp2 >/apt.log 2>&1 || { tail /apt.log; exit 1; }
"""


def start_a_pod():
    from kubernetes_lab import IMAGE, KubernetesLab, enter_own_network
    from machine import IS_UNIFIED

    assert IS_UNIFIED
    enter_own_network()
    with KubernetesLab(machines=1) as lab:
        limit = lab.kubectl("run", "limited", f"--image={IMAGE}", "--restart=Never", "--attach", "--quiet", "--pod-running-timeout=10m",
                            "--override-type=strategic",
                            '--overrides={"spec": {"containers": [{"name": "limited", "resources": {"limits": {"memory": "64Mi"}}}]}}',
                            "--command", "--", "sh", "-c", "sleep 5; cat /sys/fs/cgroup/memory.max").stdout
        assert limit.strip() == str(64 << 20), limit
    print("1 passed, 0 failed")


def boot_debian():
    from bare_debian import make_system, run_in
    from booted_test import UNIT, boot
    from installation import fetched_tool, skip

    if os.getuid() != 0 or platform.machine() != "x86_64" or not (shutil.which("mmdebstrap") and shutil.which("qemu-system-x86_64")):
        skip("it needs root on x86_64, and mmdebstrap and QEMU from .ci/setup")
    programs = fetched_tool("kubernetes")
    with tempfile.TemporaryDirectory(prefix="esaas-booted-") as scratch:
        root = Path(scratch, "debian")
        make_system(root)
        run_in(root, "/bin/sh", "-ec", PREPARE)
        for folder in (".ci", "tests/lab", "tests/package", "tests/support"):
            shutil.copytree(TOP / folder, root / "opt" / folder)
        shutil.copytree(programs, root / "opt/cache" / programs.name, symlinks=True)
        unit = UNIT.replace("ESAAS_MESOS_LAB=/opt/mesos", "ESAAS_CACHE=/opt/cache HOME=/opt")
        (root / "etc/systemd/system/story.service").write_text(unit.replace("booted_story.py", f"{Path(__file__).name} inside"))
        sys.exit(0 if boot(root, Path(scratch)) else 1)


if __name__ == "__main__":
    start_a_pod() if sys.argv[1:] == ["inside"] else boot_debian()

"""booted_test.py BUILD: both Debian packages on a Debian that QEMU boots, with its own kernel, systemd and cgroup v2.

The machine is emulated and has no network. booted_story.py is what happens in it. Needs root.
"""

import os
import platform
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from bare_debian import make_system_with_packages, run_in

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("e2e", "lab/mesos")]
from installation import TOP, elasticsearch_archive, skip  # noqa: E402
from mesos_lab import programs  # noqa: E402
from probing_plugin import probing_plugin  # noqa: E402

VERSION = "2.3.3"
# What the two packages depend on is installed here, where there is a network; they themselves under systemd.
PREPARE = """trap '[ $? = 0 ] || tail /apt.log >&3' EXIT
exec 3>&2 >/apt.log 2>&1
apt-get -q update
apt-get -q install -y --no-install-recommends linux-image-cloud-amd64 systemd-sysv dbus udev e2fsprogs procps python3 \
  '?exact-name(openjdk-17-jre-headless)' libsasl2-2 libcurl4
for package in /esaas.deb /esaas-agent.deb; do apt-get -q satisfy -y --no-install-recommends "$(dpkg-deb --field $package Depends)"; done
apt-get clean
echo '127.0.0.1 localhost' >/etc/hosts
echo localhost >/etc/hostname
"""
UNIT = """[Unit]
After=multi-user.target
SuccessAction=poweroff-immediate
FailureAction=poweroff-immediate
[Service]
Environment=ESAAS_MESOS_LAB=/opt/mesos
ExecStart=/usr/bin/python3 -Bu /opt/tests/package/booted_story.py
StandardOutput=file:/dev/ttyS1
"""


def add_story(root):
    for folder in ("e2e", "lab/mesos", "package", "support"):
        (root / "opt/tests" / folder).mkdir(parents=True, exist_ok=True)
        for script in (TOP / "tests" / folder).glob("*.py"):
            shutil.copy(script, root / "opt/tests" / folder)
    shutil.copytree(programs(), root / "opt/mesos", symlinks=True)
    # The lab is built with this machine's compiler, whose libstdc++ is newer than that of a bare Debian.
    shutil.copy(subprocess.check_output(["g++", "-print-file-name=libstdc++.so.6"], text=True).strip(), root / "opt/mesos/lib")
    shutil.copy(elasticsearch_archive(VERSION), root / f"opt/elasticsearch-{VERSION}.tar.gz")
    probing_plugin(VERSION, root / "opt")
    (root / "etc/systemd/system/story.service").write_text(UNIT)


def boot(root, folder):
    """Whether the story has passed."""
    disk, console = folder / "disk", folder / "console"
    subprocess.run(["mkfs.ext4", "-q", "-d", root, disk, "40G"], check=True, stdout=subprocess.DEVNULL)
    (kernel,), (initrd,) = root.glob("boot/vmlinuz-*"), root.glob("boot/initrd.img-*")
    line = ""
    with subprocess.Popen(
            ["qemu-system-x86_64", "-accel", "tcg", "-smp", "2", "-m", "4096", "-nodefaults", "-display", "none", "-no-reboot",
             "-drive", f"file={disk},format=raw,if=virtio,cache=unsafe", "-serial", f"file:{console}", "-serial", "stdio",
             "-kernel", kernel, "-initrd", initrd, "-append", "root=/dev/vda rw console=ttyS0 panic=-1 mitigations=off systemd.wants=story.service"],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, errors="replace") as machine:
        try:
            for line in machine.stdout:
                print(line, end="", flush=True)
        finally:
            machine.kill()
    if not line:
        print(console.read_text(errors="replace")[-4000:])
    return line.endswith(" passed, 0 failed\n")


def main():
    if os.getuid() != 0 or platform.machine() != "x86_64" or not (shutil.which("mmdebstrap") and shutil.which("qemu-system-x86_64")):
        skip("it needs root on x86_64, and mmdebstrap and QEMU from .ci/setup")
    with tempfile.TemporaryDirectory(prefix="esaas-booted-") as scratch:
        root = make_system_with_packages(Path(scratch), Path(sys.argv[1]).resolve())
        run_in(root, "/bin/sh", "-ec", PREPARE)
        add_story(root)
        sys.exit(0 if boot(root, Path(scratch)) else 1)


if __name__ == "__main__":
    main()

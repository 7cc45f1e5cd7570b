"""package_test.py BUILD: the Debian package on a bare Debian 12, without a checkout, from its installation to its removal.

The system is made from Debian's packages and lives in namespaces of its own, so that nothing of it outlives the test; it has
this machine's network. first_hour.sh is what happens in it. Then `cmake --install` into a prefix. Needs root.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "e2e"))
from installation import elasticsearch_archive, free_port, skip  # noqa: E402

VERSION = "2.3.3"
SUITE = "bookworm"
# A root that is no mount point is none that Java finds its disk by.
ENTER = """mount --bind "$0" "$0" && cd "$0" && mount -t proc proc proc && exec chroot . /bin/bash /first_hour.sh "$@\""""


def mirror():
    """The one that this machine's packages come from."""
    listed = subprocess.run(["apt-get", "indextargets", "--format", "$(REPO_URI)", "Codename: bookworm"],
                            capture_output=True, text=True)
    assert listed.stdout, "apt knows no source of Debian 12: run apt-get update"
    return listed.stdout.split()[0]


def proxies():
    """What apt asks through; debootstrap reads the environment."""
    told = subprocess.run(["apt-config", "shell", "proxy", "Acquire::http::Proxy"], capture_output=True, text=True).stdout
    named = told.partition("'")[2].partition("'")[0]
    return {"http_proxy": named} if named else {}


def make_system(root):
    made = subprocess.run(["debootstrap", "--variant=minbase", SUITE, root, mirror()], capture_output=True, text=True,
                          env={**os.environ, **proxies()})
    assert made.returncode == 0, "debootstrap failed: " + (made.stderr or made.stdout)[-2000:]
    (root / "etc/apt/sources.list").unlink()
    shutil.copytree("/etc/apt", root / "etc/apt", dirs_exist_ok=True)
    shutil.copy("/etc/resolv.conf", root / "etc/resolv.conf")


def build_package(config, folder):
    subprocess.run(["cpack", "--config", config, "-B", folder], check=True, stdout=subprocess.DEVNULL)
    package, = folder.glob("*.deb")
    return package


def check_prefix(build, prefix):
    subprocess.run(["cmake", "--install", build, "--prefix", prefix], check=True, stdout=subprocess.DEVNULL)
    told = subprocess.run([prefix / "bin/esaas", "version"], capture_output=True, text=True, check=True).stdout
    unit = (prefix / "lib/systemd/system/esaas.service").read_text()
    assert f"{prefix}/bin/esaas serve --config {prefix}/etc/esaas/esaas.toml" in unit, unit
    subprocess.run([prefix / "bin/esaas", "serve", "--config", prefix / "etc/esaas/esaas.toml", "--check-config"], check=True)
    print("installed into a prefix: version", told.strip())


def main():
    if os.getuid() != 0 or shutil.which("debootstrap") is None:
        skip("it needs root, and debootstrap from .ci/setup")
    build = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory(prefix="esaas-package-") as scratch:
        folder = Path(scratch)
        check_prefix(build, folder / "prefix")
        root = folder / "debian"
        make_system(root)
        shutil.copy(build_package(build / "CPackConfig.cmake", folder / "packages"), root / "esaas.deb")
        shutil.copy(build_package(build / "CPackAgentConfig.cmake", folder / "agent"), root / "esaas-agent.deb")
        shutil.copy(elasticsearch_archive(VERSION), root / f"elasticsearch-{VERSION}.tar.gz")
        shutil.copy(Path(__file__).with_name("first_hour.sh"), root)
        subprocess.run(["unshare", "--mount", "--pid", "--fork", "--kill-child", "/bin/sh", "-c", ENTER, root, VERSION,
                        str(free_port())], check=True, timeout=800,
                       env={**os.environ, "PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "DEBIAN_FRONTEND": "noninteractive"})
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()

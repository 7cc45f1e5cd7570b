"""A bare Debian of this machine's release in a folder, with this project's two packages lying in it. Needs root."""

import os
import platform
import shutil
import subprocess
from pathlib import Path

SUITE = platform.freedesktop_os_release()["VERSION_CODENAME"]
HAS_JAVA_17 = SUITE == "bookworm"
JAVA_17 = "/usr/lib/jvm/java-17-openjdk-amd64"
# A root that is no mount point is none that Java finds its disk by.
ENTER = """mount --bind "$0" "$0" && cd "$0" && mount -t proc proc proc && exec chroot . "$@\""""


def mirror():
    """The one that this machine's packages come from."""
    listed = subprocess.run(["apt-get", "indextargets", "--format", "$(REPO_URI)", f"Codename: {SUITE}"],
                            capture_output=True, text=True)
    assert listed.stdout, f"apt knows no source of {SUITE}: run apt-get update"
    return listed.stdout.split()[0]


def proxies():
    """What apt asks through; mmdebstrap reads the environment."""
    told = subprocess.run(["apt-config", "shell", "proxy", "Acquire::http::Proxy"], capture_output=True, text=True).stdout
    named = told.partition("'")[2].partition("'")[0]
    return {"http_proxy": named} if named else {}


def make_system(root):
    made = subprocess.run(["mmdebstrap", "--variant=minbase", SUITE, root, mirror()], capture_output=True, text=True,
                          env={**os.environ, **proxies()})
    assert made.returncode == 0, "mmdebstrap failed: " + (made.stderr or made.stdout)[-2000:]
    (root / "etc/apt/sources.list").unlink()
    shutil.copytree("/etc/apt", root / "etc/apt", dirs_exist_ok=True)
    shutil.copy("/etc/resolv.conf", root / "etc/resolv.conf")
    if not HAS_JAVA_17:
        java = subprocess.check_output([Path(__file__).resolve().parents[2] / ".ci/fetch-java", "17"], text=True).strip()
        shutil.copytree(java, f"{root}{JAVA_17}", symlinks=True)


def build_package(config, folder):
    subprocess.run(["cpack", "--config", config, "-B", folder], check=True, stdout=subprocess.DEVNULL)
    package, = folder.glob("*.deb")
    return package


def make_system_with_packages(folder, build):
    root = folder / "debian"
    make_system(root)
    shutil.copy(build_package(build / "CPackConfig.cmake", folder / "packages"), root / "esaas.deb")
    shutil.copy(build_package(build / "CPackAgentConfig.cmake", folder / "agent"), root / "esaas-agent.deb")
    return root


def run_in(root, *words, has_network=True):
    """In namespaces of its own, so that nothing of it outlives the command. It has this machine's network, or only a loopback."""
    shell = ["/bin/sh", "-c", ENTER] if has_network else ["--net", "/bin/sh", "-c", "ip link set lo up && " + ENTER]
    subprocess.run(["unshare", "--mount", "--pid", "--fork", "--kill-child", *shell, root, *words], check=True, timeout=800,
                   env={**os.environ, "PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "DEBIAN_FRONTEND": "noninteractive",
                        "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":log_path=stderr"})  # a file would go with the root

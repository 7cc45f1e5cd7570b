"""from_clone_test.py: a first user's path. It clones this repository, builds the package with the commands of the manual, installs
it on a bare Debian, and pastes the tutorial that the package contains. Only what is committed is tested. Needs root."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from bare_debian import JAVA_17, make_system, run_in

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "e2e"))
from installation import TOP, fetched_tool, skip  # noqa: E402
from tutorial_test import commands_of  # noqa: E402

VERSION = "7.17.28"
# A chroot has no systemd, so this starts what the unit starts.
START = """su -s /bin/sh esaas -c "$(sed -n 's/^ExecStart=//p' /usr/lib/systemd/system/esaas.service)" >/esaas.log 2>&1 &
until ESAAS_TOKEN_FILE=/var/lib/esaas/admin-token esaas tenant list >/dev/null 2>&1; do sleep 0.2; kill -0 $!; done
"""


def build_package(clone):
    subprocess.run(["git", "clone", "--quiet", TOP.as_uri(), clone], check=True)
    build, pack, install, *_ = commands_of((clone / "api/manual/install.md").read_text())
    subprocess.run(["bash", "-ec", build + pack], cwd=clone, check=True)
    package, = clone.glob(install.split()[-1])
    return package


def add_engine(root):
    """In place of the download that the configuration names. This build of the engine has no Java of its own."""
    config = root / "etc/esaas/esaas.toml"
    archive = re.search(rf'uri = "(.*{VERSION}.*)"\n', config.read_text())
    (root / archive[1][1:]).parent.mkdir()
    shutil.copy(fetched_tool("elasticsearch", VERSION, "x-pack"), root / archive[1][1:])
    config.write_text(config.read_text().replace(archive[0], f'{archive[0]}java_home = "{JAVA_17}"\n'))


def paste_tutorial(root):
    tutorial, = (root / "usr/share/doc/esaas").rglob("first-cluster.md")
    commands = list(commands_of(tutorial.read_text()))
    (root / "tutorial.sh").write_text("export EDITOR=true\n" + START + "set -v\n" + "".join(commands))
    run_in(root, "/bin/bash", "-eo", "pipefail", "/tutorial.sh", has_network=False)
    print(f"{len(commands)} commands of the tutorial worked")


def main():
    if os.getuid() != 0 or shutil.which("mmdebstrap") is None:
        skip("it needs root, and mmdebstrap from .ci/setup")
    with tempfile.TemporaryDirectory(prefix="esaas-clone-") as scratch:
        root = Path(scratch) / "debian"
        package = build_package(Path(scratch) / "clone")
        make_system(root)
        shutil.copy(package, root / "esaas.deb")
        run_in(root, "/bin/sh", "-ec", "apt-get -qq update; apt-get -qq install -y -o APT::Install-Recommends=true /esaas.deb >/dev/null")
        add_engine(root)
        paste_tutorial(root)
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()

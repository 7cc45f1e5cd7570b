"""package_test.py BUILD: the Debian package on a bare Debian, without a checkout, from its installation to its removal.

first_hour.sh is what happens in it. Then `cmake --install` into a prefix. Needs root.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from bare_debian import make_system_with_packages, run_in

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "e2e"))
from installation import elasticsearch_archive, free_port, skip  # noqa: E402

VERSION = "2.3.3"


def check_prefix(build, prefix):
    subprocess.run(["cmake", "--install", build, "--prefix", prefix], check=True, stdout=subprocess.DEVNULL)
    told = subprocess.run([prefix / "bin/esaas", "version"], capture_output=True, text=True, check=True).stdout
    unit = (prefix / "lib/systemd/system/esaas.service").read_text()
    assert f"{prefix}/bin/esaas serve --config {prefix}/etc/esaas/esaas.toml" in unit, unit
    subprocess.run([prefix / "bin/esaas", "serve", "--config", prefix / "etc/esaas/esaas.toml", "--check-config"], check=True)
    print("installed into a prefix: version", told.strip())


def main():
    if os.getuid() != 0 or shutil.which("mmdebstrap") is None:
        skip("it needs root, and mmdebstrap from .ci/setup")
    build = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory(prefix="esaas-package-") as scratch:
        folder = Path(scratch)
        check_prefix(build, folder / "prefix")
        root = make_system_with_packages(folder, build)
        shutil.copy(elasticsearch_archive(VERSION), root / f"elasticsearch-{VERSION}.tar.gz")
        shutil.copy(Path(__file__).with_name("first_hour.sh"), root)
        run_in(root, "/bin/bash", "/first_hour.sh", VERSION, str(free_port()))
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()

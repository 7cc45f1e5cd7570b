"""What the two commands say on a machine that lacks something, before they install or build."""

import http.server
import os
import shutil
import socket
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parents[2] / ".ci"


def run(*command, release="12", mib=16_000, free_gib=50, port=None, demo=""):
    """In a copy without sources, on a machine with these figures and a disk of 100 GiB."""
    with tempfile.TemporaryDirectory() as top:
        scripts = shutil.copytree(SCRIPTS, Path(top, ".ci"))
        (scripts / "install-packages").unlink()
        with open(scripts / "machine.sh", "a") as machine:
            print(f"debian_release() {{ echo {release}; }}; available_mib() {{ echo {mib}; }}",
                  f"disk_of() {{ echo {100 << 20} {free_gib << 20}; }}", "" if port else "is_listening() { false; }", sep="\n", file=machine)
        environment = {"PATH": os.environ["PATH"], "ESAAS_CACHE": f"{top}/cache", "ESAAS_DEMO_PORT": str(port or 29080), "ESAAS_DEMO": demo}
        done = subprocess.run([scripts / command[0], *command[1:]], env=environment, capture_output=True, text=True, check=False, timeout=120)
        assert os.listdir(top) == [".ci"], done
        return done


def shell(script, **variables):
    environment = {"PATH": os.environ["PATH"], "HOME": "/", **variables}
    return subprocess.check_output(["bash", "-c", f'. "$0"; {script}', SCRIPTS / "lib.sh"], env=environment, text=True)


class Machine(unittest.TestCase):
    def refuses(self, command, reason, **machine):
        done = run(command, **machine)
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn(reason, done.stderr)

    def test_another_system_is_shown_the_container(self):
        for command in ("demo", "test"):
            for release in ("", "11"):
                self.refuses(command, "-f .ci/Containerfile", release=release)

    def test_too_little_memory_or_disk_is_named(self):
        for command in ("demo", "test"):
            self.refuses(command, "of memory, and 1900 MiB are available", mib=1900)
            self.refuses(command, "of disk space for the build, and 1024 MiB are free", free_gib=1)
            self.refuses(command, "over 85 % full", free_gib=14)

    def test_each_tool_that_is_too_old_or_missing_is_named(self):
        fakes = 'g++() { echo "g++ (Debian 12.2.0-14) 12.2.0"; }; python3() { echo Python 3.9.2; }; mvn() { return 127; }; cmake() { echo 10.0.1; }'
        said = shell(f"{fakes}; (require_toolchain) 2>&1 || echo refused").splitlines()
        self.assertEqual([line.strip() for line in said if "or later" in line],
                         ["g++ 16 or later (found: 12.2.0)", "python3 3.15 or later (found: 3.9.2)", "mvn 3.10 or later (found: none)"])
        self.assertEqual(said[-1], "refused")

    def test_a_port_in_use_is_named(self):
        with socket.create_server(("127.0.0.1", 0)) as server:
            port = server.getsockname()[1]
            self.refuses("demo", f"another program listens on port {port}", port=port)
        self.refuses("demo", "http is not a port", port="http")

    def test_a_demo_that_never_ran_can_be_stopped(self):
        done = run("demo", "stop", mib=0, free_gib=0)
        self.assertEqual(done.returncode, 0)
        self.assertIn("There is no demo in", done.stdout)

    def test_a_space_in_the_folder_of_nodes_is_refused(self):
        self.refuses("demo", "the space in /nonexistent/my demo", demo="/nonexistent/my demo")

    def test_the_export_line_can_be_pasted(self):
        pasted = shell('eval "$(export_line "/my projects/esaas")"; echo "$ESAAS_TOKEN_FILE|$PATH"', ESAAS_SERVER="x", ESAAS_TOKEN_FILE="/it's")
        self.assertEqual(pasted, f"/it's|/my projects:{os.environ['PATH']}\n")

    def test_the_demo_is_reached_past_a_proxy(self):
        with http.server.HTTPServer(("127.0.0.1", 0), http.server.SimpleHTTPRequestHandler) as server, socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            threading.Thread(target=server.handle_request, daemon=True).start()
            proxy = f"http://127.0.0.1:{closed.getsockname()[1]}"
            self.assertEqual(shell(f"is_ready http://127.0.0.1:{server.server_port}/ && echo ready", http_proxy=proxy), "ready\n")

    def test_each_release_gets_its_own_packages(self):
        old, new = (set(run("setup", "--list", "build", "engines", release=release).stdout.split()) for release in ("12", "13"))
        self.assertIn("openjdk-17-jdk-headless", old - new)
        self.assertIn("libboost1.83-dev", new - old)
        self.assertFalse({"libgtest-dev", "qemu-system-x86", "etcd-server", "fonts-wqy-microhei"} & (old | new))


if __name__ == "__main__":
    unittest.main(verbosity=0)

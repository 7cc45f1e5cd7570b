"""image_test.py BUILD: the Containerfile, built on a bare Debian. `.ci/demo kubernetes --context` installs the chart with that
image and TLS on a real Kubernetes, where it runs a cluster with a proxy. Containers get none of this machine's programs. Needs root."""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from bare_debian import HAS_JAVA_17, JAVA_17, build_package, make_system, proxies

sys.path[1:1] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("e2e", "lab/docker")]
from docker_lab import DockerLab, Unavailable  # noqa: E402
from documents import ask  # noqa: E402
from installation import TOP, elasticsearch_archive, skip  # noqa: E402
from on_kubernetes import kubernetes  # noqa: E402

IMAGE = "localhost/esaas:test"
SIGNED_IN = ("env", "ESAAS_SERVER=https://127.0.0.1:9080", "ESAAS_CA_FILE=/etc/esaas/tls/tls.crt",
             "ESAAS_TOKEN_FILE=/var/lib/esaas/data/admin-token")


def build_image(build, folder):
    context = build_package(build / "CPackConfig.cmake", folder / "context").parent
    with DockerLab() as docker:
        make_system(folder / "debian")
        subprocess.run(["tar", "-cf", folder / "debian.tar", "-C", folder / "debian", "."], check=True)
        docker.run("import", folder / "debian.tar", "debian")
        through = [f"--build-arg={name}={value}" for name, value in proxies().items()]
        docker.run("build", "--network=host", "--build-arg=BASE=debian", *through, "--file", TOP / "api/package/Containerfile",
                   "--tag", IMAGE, context, timeout=1500)
        docker.run("save", "--output", folder / "esaas.tar", IMAGE)
    return folder / "esaas.tar"


def install(lab):
    key, certificate, values = (lab.root / name for name in ("tls.key", "tls.crt", "values.json"))
    subprocess.run(["openssl", "req", "-x509", "-noenc", "-newkey", "rsa:2048", "-subj", "/CN=esaas", "-addext",
                    "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate], check=True, capture_output=True)
    lab.kubectl("create", "namespace", "esaas-demo")
    lab.kubectl("--namespace=esaas-demo", "create", "secret", "tls", "tls", f"--key={key}", f"--cert={certificate}")
    engine = f'[[elasticsearch]]\nversion = "2.3.3"\nuri = "file://{elasticsearch_archive("2.3.3")}"\nprofile = "small"\n'
    if not HAS_JAVA_17:
        engine += f'java_home = "{JAVA_17}"\n'
    values.write_text(json.dumps({"image": IMAGE, "tlsSecret": "tls", "config": engine, "platform": {"limits_cpu": False}}))
    subprocess.run([TOP / ".ci/demo", "kubernetes", "--context", "lab", "--values", values], check=True,
                   env={**os.environ, "KUBECONFIG": str(lab.kubeconfig)})


def run_a_cluster(lab):
    def esaas(*words):
        return lab.kubectl("--namespace=esaas-demo", "exec", "esaas-0", "--", *SIGNED_IN, "esaas", *words).stdout
    esaas("tenant", "create", "shop")
    esaas("cluster", "create", "books", "--tenant", "shop", "--nodes", "1", "--cpus-milli", "100", "--mem-mib", "512", "--wait",
          "--timeout", "300")
    esaas("cluster", "proxies", "books", "--count", "1", "--open", "--cpus-milli", "100", "--wait", "--timeout", "300")
    proxy = json.loads(esaas("cluster", "endpoints", "books", "--json"))[0]["url"].removeprefix("http://")
    ask(proxy, "/books/book/1", {"title": "one"}, "PUT", timeout=60)
    assert ask(proxy, "/books/book/1", timeout=60)["_source"] == {"title": "one"}


def main():
    given = Path(sys.argv[1]).resolve()
    if given.is_file():
        with kubernetes(["2.3.3"], machines=1, images=[given]) as lab:
            install(lab)
            run_a_cluster(lab)
        print("1 passed, 0 failed")
        return
    # The lab has no way out of its network, so it starts anew once the image is built.
    with tempfile.TemporaryDirectory(prefix="esaas-image-") as scratch:
        try:
            image = build_image(given, Path(scratch))
        except Unavailable as reason:
            skip(reason)
        sys.exit(subprocess.run([sys.executable, "-B", __file__, image], check=False).returncode)


main()

"""What the tests of containers share: images, an installation whose catalogue names them, and agents that run them."""

import sys

from installation import TOP, Installation, elasticsearch_archive

sys.path[:0] = [str(TOP / "tests/lab/docker"), str(TOP / "tests/lab/mesos")]
from docker_lab import DockerLab, memory_limit_mib  # noqa: E402
from mesos_lab import AgentSpec, MesosLab, Unavailable, is_alive, wait_until  # noqa: E402
from scheduler import Scheduler  # noqa: E402

__all__ = ["DockerLab", "Scheduler", "Unavailable", "is_alive", "memory_limit_mib", "wait_until"]

OPENSEARCH, HAPROXY = "opensearch:2.19.1", "haproxy:2.6"
# Published images have their own user, entrypoint and working directory. None of them may take effect.
AS_PUBLISHED = ["USER 1000", 'ENTRYPOINT ["false"]', 'CMD ["unused"]', "WORKDIR /usr/share"]


def build_images(docker):
    docker.build(HAPROXY, AS_PUBLISHED)
    docker.build(OPENSEARCH, ["COPY program /usr/share/opensearch", "ENV JAVA_HOME=/usr", *AS_PUBLISHED],
                 elasticsearch_archive("opensearch-2.19.1"))


class ImageInstallation(Installation):
    def __init__(self, binary, **options):
        super().__init__(binary, version="opensearch 2.19.1", **options)

    def artifact(self, version):
        return f"""[haproxy]
image = "{HAPROXY}"
[[opensearch]]
version = "{version.split()[1]}"
image = "{OPENSEARCH}"
security = false
profile = "small"
repository_root = "{self.repositories}"
"""


def lab_with(containerizer, docker, first_agent_address):
    """One agent that can run images with this containerizer only, and has no attribute that says so."""
    if not docker.has_cgroups_v1:
        raise Unavailable("Mesos 1.11 needs cgroups of version 1 for containers")
    if containerizer == "docker":
        flags = {"containerizers": "docker,mesos", "docker": docker.client, "docker_socket": docker.socket,
                 "docker_remove_delay": "0secs"}
    else:
        for image in (OPENSEARCH, HAPROXY):
            docker.run("save", "--output", docker.root / f"{image}.tar", image)
        flags = {"launcher": "linux", "isolation": "filesystem/linux,docker/runtime,cgroups/mem,namespaces/pid",
                 "cgroups_root": docker.cgroup / "agent", "image_providers": "docker", "docker_registry": docker.root,
                 "docker_store_dir": docker.root / "store", "executor_registration_timeout": "5mins"}
    return MesosLab([AgentSpec(flags=flags)], first_agent_address=first_agent_address)

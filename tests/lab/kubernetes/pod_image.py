"""The lab's images. They hold little more than links: the runtime mounts this machine's programs into every container."""

import hashlib
import io
import json
import subprocess
import tarfile
from pathlib import Path

IMAGE, PAUSE = "localhost/esaas-lab:1", "localhost/pause:1"
# Its PATH has only what the images of both Elastic and OpenSearch have: bash, coreutils and these. No Java, openssl, tar or unzip.
BARE_IMAGE = "localhost/bare:1"
BARE_TOOLS = ("sh", "bash", "curl", "grep", "sed", "awk")


def tar_of(entries):
    """By name: bytes for a file, a str for the target of a link, None for a folder."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as archive:
        for name, content in entries.items():
            entry = tarfile.TarInfo(name)
            entry.mode = 0o755
            if isinstance(content, bytes):
                entry.size = len(content)
            else:
                entry.type, entry.linkname = (tarfile.DIRTYPE, "") if content is None else (tarfile.SYMTYPE, content)
            archive.addfile(entry, io.BytesIO(content) if entry.size else None)
    return packed.getvalue()


def bare_tools():
    coreutils = subprocess.run(["dpkg-query", "--listfiles", "coreutils"], capture_output=True, text=True, check=True).stdout.split()
    names = {*BARE_TOOLS, *(Path(one).name for one in coreutils if Path(one).parent.name == "bin")}
    return {"lab/bare": None, **{f"lab/bare/{name}": f"/usr/bin/{name}" for name in sorted(names)}}


def write_images(archive, programs):
    shim = archive.with_name("generous_limits.so")
    subprocess.run(["gcc", "-O", "-shared", "-fPIC", "-o", shim, Path(__file__).with_name("generous_limits.c")], check=True)
    layer = tar_of({**{name: f"usr/{name}" for name in ("bin", "sbin", "lib", "lib64")}, "lab": None, "etc": None,
                    "lab/pause": (programs / "usr/bin/catatonit").read_bytes(), "lab/limits.so": shim.read_bytes(),
                    "etc/passwd": b"esaas:x:1000:1000::/:/bin/sh\n", "etc/group": b"esaas:x:1000:\n", **bare_tools()})
    settings = {PAUSE: {"Entrypoint": ["/lab/pause", "-P"]},
                IMAGE: {"Env": ["PATH=/lab/bin:/usr/sbin:/usr/bin", "LD_PRELOAD=/lab/limits.so", "ASAN_OPTIONS=verify_asan_link_order=0"]},
                BARE_IMAGE: {"Env": ["PATH=/lab/bare", "LD_PRELOAD=/lab/limits.so"]}}
    files, manifest = {"layer.tar": layer}, []
    for number, (name, config) in enumerate(settings.items()):
        rootfs = {"type": "layers", "diff_ids": ["sha256:" + hashlib.sha256(layer).hexdigest()]}
        files[f"{number}.json"] = json.dumps({"architecture": "amd64", "os": "linux", "config": config, "rootfs": rootfs}).encode()
        manifest.append({"Config": f"{number}.json", "RepoTags": [name], "Layers": ["layer.tar"]})
    archive.write_bytes(tar_of({**files, "manifest.json": json.dumps(manifest).encode()}))


def own_programs():
    system = [Path("/usr"), *(path for name in ("alternatives", "java-*", "ssl", "ld.so.cache") for path in Path("/etc").glob(name))]
    return {path: path for path in system}


def write_base_spec(file, programs, shared):
    """`shared`: this machine's paths for all containers, by their paths there."""
    spec = json.loads(subprocess.run([programs / "usr/bin/ctr", "oci", "spec"], capture_output=True, check=True).stdout)
    del spec["process"]["rlimits"]
    for inside, outside in shared.items():
        spec["mounts"].append({"destination": str(inside), "source": str(outside), "type": "bind", "options": ["rbind", "ro"]})
    file.write_text(json.dumps(spec))

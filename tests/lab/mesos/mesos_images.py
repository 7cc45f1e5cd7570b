"""The part of the executor stand-in that runs images. It builds the command lines that Mesos 1.11 builds in
src/docker/docker.cpp and src/launcher/executor.cpp; `flags` are those that the agent gives the executor."""

import json
import subprocess
import time


def docker_client(flags):
    return [flags["docker"], "-H", "unix://" + flags["docker_socket"]]


def docker_run(flags, task):
    """Like the original, it ignores the task's user and puts the environment on the command line."""
    command, container = task["command"], task["container"]
    memory = sum(each["scalar"]["value"] for each in task["resources"] if each["name"] == "mem")
    words = [*docker_client(flags), "run", "--memory", str(int(memory) << 20)]
    for variable in command.get("environment", {}).get("variables", []):
        words += ["-e", f"{variable['name']}={variable['value']}"]
    words += ["-e", "MESOS_SANDBOX=" + flags["mapped_directory"]]
    for volume in container.get("volumes", []):
        words += ["-v", f"{volume['host_path']}:{volume['container_path']}:{volume['mode'].lower()}"]
    words += ["-v", f"{flags['sandbox_directory']}:{flags['mapped_directory']}",
              "--net", container["docker"].get("network", "HOST").lower(),
              "--entrypoint", "/bin/sh", "--name", flags["container"]]
    words += [f"--{each['key']}={each['value']}" for each in container["docker"].get("parameters", [])]
    return [*words, container["docker"]["image"], "-c", command["value"]]


def docker_stop(flags, client, grace):
    """Repeated, since the container may not exist yet."""
    while client.poll() is None:
        subprocess.run([*docker_client(flags), "stop", "-t", str(int(grace)), flags["container"]], capture_output=True)
        time.sleep(0.2)


def launch_in_rootfs(flags, task, environment):
    """The real `mesos-containerizer launch` mounts, changes the root and becomes the user."""
    of_image = json.loads(flags.get("task_environment", "{}")).get("variables", [])
    of_task = task["command"].get("environment", {}).get("variables", [])
    merged = {**environment, **{each["name"]: each["value"] for each in of_image + of_task}}
    info = {**json.loads(flags.get("task_launch_info", "{}")), "command": task["command"], "rootfs": flags["rootfs"],
            "working_directory": flags.get("working_directory", flags["sandbox_directory"]),
            "environment": {"variables": [{"name": name, "value": value} for name, value in merged.items()]}}
    if "user" in flags:
        info["user"] = flags["user"]
    return [flags["launcher_dir"] + "/mesos-containerizer", "launch", "--unshare_namespace_mnt=true",
            "--launch_info=" + json.dumps(info)]

"""What a task of one tenant tries on others. An attempt is VERB:TARGET; probing_plugin.py makes them in a node, and the kind of
companion here in a shell."""

import os
import re
from pathlib import Path

COMPANION = """
[[companion]]
name = "probe"
{keys}
access = "none"
ready_after_s = 1
command = '''
works() {{
  case $1 in
    read) [ "$(head -c 1 "$2" | wc -c)" = 1 ];;
    write) [ -f "$2" ] && echo ! | tee -a "$2";;
    signal) kill -0 "$2";;
    connect) bash -c "exec 3<>/dev/tcp/${{2%:*}}/${{2#*:}}";;
  esac >/dev/null 2>&1
}}
for attempt in $ESAAS_PARAMETER_ATTEMPTS; do
  if works "${{attempt%%:*}}" "${{attempt#*:}}"; then echo "PROBE $attempt worked"; else echo "PROBE $attempt failed"; fi
done
exec sleep infinity
'''
[[companion.parameters]]
name = "attempts"
pattern = ".*"
"""


def offer_probing_companion(esaas, image=None, folder_root=None):
    with (esaas.root / "esaas.toml").open("a") as config:
        config.write(COMPANION.format(keys="\n".join(f'{key} = "{value}"' for key, value in (("image", image), ("folder_root", folder_root))
                                                     if value)))


def markers_in(folders, owner):
    """As the package has it, the controller's files too belong to the user of the tasks."""
    paths = [Path(folder, "marker") for folder in folders]
    for path in paths:
        path.write_text("secret")
        path.chmod(0o600)
        os.chown(path, owner.st_uid, owner.st_gid)
    return paths


def attempts_on(markers, node_pid, controller_pid):
    return [*(f"{verb}:{marker}" for marker in markers for verb in ("read", "write")),
            f"signal:{node_pid}", f"read:/proc/{node_pid}/environ", f"read:/proc/{controller_pid}/cmdline"]


def outcomes_of(cluster, node, attempts):
    """By attempt, `worked` or `failed`, as the node's log has it."""
    log = cluster.esaas.run("cluster", "logs", cluster.name, node, "--lines", "200").stdout
    outcomes = dict(re.findall(r"PROBE (\S+) (\w+)", log))
    assert sorted(outcomes) == sorted(attempts), log
    return outcomes


def companions_outcomes(cluster, attempts):
    cluster.do("companion set", "probe", "--kind", "probe", "--parameter", "attempts=" + " ".join(attempts))
    node, = (name for name in cluster.esaas.nodes(cluster.name) if name.startswith("probe-"))
    outcomes = outcomes_of(cluster, node, attempts)
    cluster.do("companion remove", "probe")
    return outcomes

# shellcheck shell=bash
# What this machine has, and checks that end a command before it installs or builds. Sourced by lib.sh, on any system.

# Prints nothing on another system, also on one that is derived from Debian.
debian_release() {
  ! grep -qsx 'ID=debian' /etc/os-release || sed -n 's/^VERSION_ID="\(.*\)"$/\1/p' /etc/os-release
}

require_debian() {
  [[ $(debian_release) = 1[23] ]] || die "this command needs Debian 12 or 13. On any other system, run it in a container (podman works too):
    docker build -t esaas-dev -f .ci/Containerfile .
    docker run --init -it --name esaas-dev -p 127.0.0.1:9080:9080 esaas-dev
    .ci/${0##*/}"
}

# Names each tool that is missing or too old.
require_toolchain() {
  local tool least found lacking=
  while read -r tool least; do
    found=$("$tool" --version 2>/dev/null </dev/null | grep -oE '[0-9]+(\.[0-9]+)+' | head -n 1) || true
    printf '%s\n' "$least" "$found" | sort --version-sort --check=quiet || lacking+=$'\n'"    $tool $least or later (found: ${found:-none})"
  done <<<$'g++ 16\ncmake 4.4\npython3 3.15\nnode 26\njava 25\nmvn 3.10'
  [ -z "$lacking" ] || die "this command needs$lacking
Install them yourself, or with sudo .ci/install-toolchain. The container of .ci/Containerfile has them."
}

# In a container /proc/meminfo shows the host, so the limit of its cgroup counts too.
available_mib() {
  { cat /proc/meminfo /sys/fs/cgroup/{memory.max,memory/memory.limit_in_bytes} 2>/dev/null || true; } |
    awk '$1 == "MemAvailable:" { mib = $2 / 1024 } /^[0-9]+$/ && $1 / 1048576 < mib { mib = $1 / 1048576 } END { printf "%d\n", mib }'
}

# A compiler takes up to 2.5 GiB for a group of sources.
jobs_that_fit() {
  local cores fit
  cores=$(nproc 2>/dev/null || echo 1) fit=$(($(available_mib) / 2560))
  echo $((fit < 1 ? 1 : fit < cores ? fit : cores))
}

# require_memory GIB
require_memory() {
  local mib
  mib=$(available_mib)
  [ "$mib" -ge $(($1 * 1024)) ] || die "this command needs $1 GiB of memory, and $mib MiB are available"
}

# disk_of FOLDER: the size and the free KiB of the file system that has the folder, or will have it.
disk_of() {
  if [ -e "$1" ]; then df -Pk "$1" | awk 'NR == 2 { print $2, $4 }'; else disk_of "$(dirname "$1")"; fi
}

# require_disk FOLDER GIB PURPOSE
require_disk() {
  local free
  read -r _ free < <(disk_of "$1")
  [ "$free" -ge $(($2 * 1048576)) ] || die "$1 needs $2 GiB of disk space for $3, and $((free / 1024)) MiB are free"
}

# require_room_to_build PRESET GIB: a later build replaces the files of the first.
require_room_to_build() {
  local folder
  for folder in "${repo:?}"/.build{,"/$1"}; do
    [[ ! -e $folder || -w $folder ]] || die "$folder belongs to another user: run sudo chown -R $(id -un) ${folder@Q}"
  done
  [ -e "$repo/.build/$1/api/esaas" ] || require_disk "$repo/.build" "$2" "the build"
}

is_listening() { (: <"/dev/tcp/$1/$2") 2>/dev/null; }

# demo_port DEFAULT: the first of a demo's ports.
demo_port() {
  local port=${ESAAS_DEMO_PORT:-$1}
  [[ $port =~ ^[1-9][0-9]{0,4}$ && $port -le 65534 ]] || die "$port is not a port: correct ESAAS_DEMO_PORT"
  echo "$port"
}

# require_ports PORT...
require_ports() {
  local port
  for port; do
    ! is_listening 127.0.0.1 "$port" || die "another program listens on port $port: end it, or set ESAAS_DEMO_PORT"
  done
}

# room_for_engines FOLDER GIB: whether its file system stays under 85 % full with so much more on it. Above that watermark
# Elasticsearch assigns no replicas. It counts blocks that are reserved as used, which df's own percentage does not.
room_for_engines() {
  disk_of "$1" | awk -v more="$2" '{ exit !($2 - more * 1048576 > $1 * 0.15) }'
}

# scratch_for_engines GIB: prints a folder for the data of real engines, to which builds and tests will add so much.
scratch_for_engines() {
  local usual=${TMPDIR:-/tmp}
  if room_for_engines "$usual" "$1"; then echo "$usual"
  elif room_for_engines /dev/shm 6 && ! findmnt -no OPTIONS /dev/shm | grep -q noexec; then echo /dev/shm
  elif room_for_engines "$usual" 1; then echo "$usual"  # the builds may be there already, or elsewhere
  else die "the file system of $usual is over 85 % full, so Elasticsearch would assign no replicas: free space, or set TMPDIR"; fi
}

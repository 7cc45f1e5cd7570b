# shellcheck shell=bash disable=SC2034  # who sources it uses what it sets
# Shared by the scripts beside it; sourced, not run. Sets `repo`, `cache`, `jobs`, `version_es`.
set -euo pipefail

# The help of a script is the comment at its head.
case ${1:-} in
  -h | --help) sed -n '2,/^[^#]/s/^# \?//p' "$0"; exit ;;
esac

scripts=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
repo=${scripts%/*}
version_es=2.3.3

# What tasks of the embedded Mesos read must be readable by a user that is not root, so root's cache is not in root's home.
if [ -n "${ESAAS_CACHE:-}" ]; then cache=$ESAAS_CACHE
elif [ "$(id -u)" = 0 ]; then cache=/var/cache/esaas
else cache=${XDG_CACHE_HOME:-$HOME/.cache}/esaas; fi
export ESAAS_CACHE=$cache
[ "$(id -u)" != 0 ] || umask 022

# Maven only downloads here, and would spend most of its time on optimising itself.
export MAVEN_OPTS=${MAVEN_OPTS:--XX:TieredStopAtLevel=1}

say() { printf '\n== %s\n' "$*"; }
die() { printf 'error: %s\n' "$*" >&2; exit 1; }
# skip REASON: this machine cannot have something, and REASON says what to do about it. A download that fails is no skip.
skip() { printf 'skipped: %s\n' "$*" >&2; exit 77; }

as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"
  elif command -v sudo >/dev/null; then sudo --preserve-env=http_proxy,https_proxy,no_proxy "$@"
  else die "this needs root: run as root, or install sudo"; fi
}

# is_ready URL: on this machine, so past any proxy.
is_ready() { curl -fs --noproxy '*' --max-time 2 -o /dev/null "$1"; }

# export_line PROGRAM: what a person pastes to use a demo from the command line.
export_line() { printf 'export ESAAS_SERVER=%s ESAAS_TOKEN_FILE=%q PATH=%q:%s' "${ESAAS_SERVER:?}" "${ESAAS_TOKEN_FILE:?}" "${1%/*}" "\$PATH"; }

java_home() { "$scripts/fetch-java" 17; }

. "$scripts/machine.sh"
jobs=${ESAAS_JOBS:-$(jobs_that_fit)}

# The seconds that the steps after the present one are expected to take; progress.py adds them to its estimate.
seconds_after=0

configure() {
  mkdir -p "$repo/.build"
  local log=$repo/.build/$1.configure.log
  cmake --preset "$1" -S "$repo" >"$log" 2>&1 || { tail -n 40 "$log" >&2; die "cmake --preset $1 failed"; }
}

# build PRESET [TARGET...]: shows how far it is, and when it failed all that is wrong.
build() {
  local preset=$1 log=$repo/.build/$1.build.log; shift
  configure "$preset"
  python3 -B "$scripts/progress.py" "$log" "$seconds_after" ninja -C "$repo/.build/$preset" -j "$jobs" "$@" && return
  grep -E -A 12 'error|^FAILED' "$log" | cut -c 1-400 | head -n 80 >&2 || true
  die "the build failed: $log"
}

# run_tests PRESET LABELS AT-ONCE [CTEST-ARGUMENT...]: runs the tests with one of the LABELS (a|b), and leaves what came of them
# in $reports for report.py, which gives the verdict.
run_tests() {
  local folder=$repo/.build/$1 labels=$2 at_once=$3 into=${reports:?}/$1-${2%%|*}; shift 3
  rm -rf "$into"
  mkdir -p "$into"
  run_ctest "$folder" "$into/first" -j "$at_once" -L "^($labels)\$" "$@"
}

# run_real_tests PRESET LABELS [CTEST-ARGUMENT...]: real parts wait much of the time, so more run at once than there are cores. A
# machine that is slow for a while can fail one of them: those that failed run once more, alone, and the report names them.
run_real_tests() {
  local folder=$repo/.build/$1 into=${reports:?}/$1-${2%%|*}
  TMPDIR=$(scratch_for_engines 6)
  ESAAS_JAVA_HOME=$(java_home)
  export TMPDIR ESAAS_JAVA_HOME
  run_tests "$1" "$2" $((jobs + 2)) "${@:3}"
  grep -q 'status="fail"' "$into/first.junit" || return 0
  say "once more, one at a time: those that failed"
  run_ctest "$folder" "$into/again" -j 1 --rerun-failed
}

# run_ctest BUILD STEM CTEST-ARGUMENT...: the sanitizers report into files, because a test may expect a command to fail, or never
# read the log of a server.
run_ctest() (
  findings=$(mktemp -d /tmp/esaas-findings.XXXXXX)
  chmod 1777 "$findings"  # some programs run as other users
  export ASAN_OPTIONS=${ASAN_OPTIONS:-}:log_exe_name=1:log_path=$findings/of TSAN_OPTIONS=${TSAN_OPTIONS:-}:log_path=$findings/of
  unset "${!GTEST_@}" RC_PARAMS LSAN_OPTIONS  # the caller's would narrow the run
  rm -rf "$1/results"
  mkdir "$1/results"
  python3 -B "$scripts/progress.py" "$2.log" "$seconds_after" ctest --test-dir "$1" --no-tests=error --output-on-failure \
    --test-output-truncation head --test-output-size-passed 4096 --output-junit "$2.junit" "${@:3}" || true
  mv "$1/results" "$2.results"
  mv "$findings" "$2.findings"
)

# fetched NAME PINS INSTALL: has the function INSTALL make a folder of what the file PINS names, keeps it in the cache and prints
# where. Quick when it is there.
fetched() (
  name=$1 pins=$2 install=$3
  folder=$cache/$name-$(sha256sum "$pins" | cut -c 1-12)
  if [ ! -d "$folder" ]; then
    mkdir -p "$cache"
    work=$(mktemp -d "$cache/fetching-$name.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    echo "fetching $name into $folder" >&2
    if ! ("$install" "$work/made" "$pins") >"$work/log" 2>&1; then
      tail -n 20 "$work/log" >&2
      die "$name could not be fetched"
    fi
    mv -T "$work/made" "$folder" 2>/dev/null || [ -d "$folder" ]  # a test that runs beside this one may have been first
  fi
  chmod -R a+rX "$folder" 2>/dev/null || true
  echo "$folder"
)

# from_conda PACKAGE: downloads a file of conda-forge into the current folder. CONDA_CHANNEL_ALIAS names a mirror.
from_conda() { curl -fsSL --max-time 600 -O "${CONDA_CHANNEL_ALIAS:-https://conda.anaconda.org}/conda-forge/linux-64/$1"; }

# from_maven COORDINATES FOLDER
from_maven() {
  timeout 600 mvn -q -B dependency:copy -Dartifact="$1" -DoutputDirectory="$2" >"$2/log" 2>&1 && return
  tail -n 20 "$2/log" >&2
  die "Maven could not fetch $1${https_proxy:+. It ignores https_proxy: name the proxy in ~/.m2/settings.xml}"
}

# A virtual environment works only with the interpreter that made it.
interpreter() { python3 -c 'import os, sys; print(os.path.realpath(sys.executable), sys.version)'; }

# Each copy of pip takes seconds to install, so one virtual environment has it for all.
install_pip() { python3 -m venv "$1"; }
python_with_pip() {
  local folder
  folder=$(fetched pip <(interpreter) install_pip) && echo "$folder/bin/python"
}

install_for_python() {
  unset PYTHONPATH  # pip would not install what it finds there
  python3 -m venv --without-pip "$1" && timeout 400 "$(python_with_pip)" -m pip --python "$1" -q install --no-compile -r "$2"
}
install_for_node() {
  mkdir "$1" && cp "$(dirname "$2")/package.json" "$2" "$1/" &&
    (cd "$1" && timeout 300 npm ci --no-audit --no-fund --ignore-scripts)
}

# python_tools NAME PINS: a virtual environment. node_packages NAME PINS: node_modules, by a package-lock.json.
python_tools() { fetched "$1-$(interpreter | sha256sum | cut -c 1-6)" "$2" install_for_python; }
node_packages() { fetched "$1" "$2" install_for_node; }

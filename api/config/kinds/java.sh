# shellcheck shell=sh disable=SC2034
# The start of each shipped kind's command, which uses what this sets.
set -f
home=$(cd "$ESAAS_PROGRAM" && pwd -P) || { echo "ERROR: $ESAAS_PROGRAM is no folder on this agent." >&2; exit 1; }
PATH=${JAVA_HOME:+$JAVA_HOME/bin:}$PATH
command -v java > /dev/null || { echo "ERROR: Java is not installed on this agent." >&2; exit 1; }
mkdir -p tmp
export JAVA_TOOL_OPTIONS="-Djava.io.tmpdir=$PWD/tmp -XX:+ExitOnOutOfMemoryError -XX:+IgnoreUnrecognizedVMOptions"
for package in java.lang java.lang.reflect java.io java.net java.nio java.text java.time java.util java.util.concurrent \
  java.util.concurrent.atomic java.util.concurrent.locks sun.net.util sun.nio.ch; do
  JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS --add-opens=java.base/$package=ALL-UNNAMED"
done

# Connectors then trust the cluster and Kafka without settings of their own, besides all that Java trusts.
if [ -n "$ESAAS_CA$ESAAS_KAFKA_CA" ]; then
  usual=$(dirname "$(readlink -f "$(command -v java)")")/../lib/security/cacerts
  [ ! -r "$usual" ] || cat "$usual" > trusted
  printf '%s\n%s\n' "$ESAAS_CA" "$ESAAS_KAFKA_CA" | awk '/BEGIN CERTIFICATE/ { print ++n } n { print > "tmp/" n ".pem" }' > tmp/numbers
  for n in $(cat tmp/numbers); do
    keytool -importcert -noprompt -keystore trusted -storepass changeit -alias "esaas-$n" -file "tmp/$n.pem"
  done
  JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS -Djavax.net.ssl.trustStore=$PWD/trusted -Djavax.net.ssl.trustStorePassword=changeit"
fi

# With less the process starts, and so passes for healthy, but runs out of memory at its first work.
needs_mib() {
  [ "$ESAAS_MEM_MIB" -ge "$1" ] || { echo "ERROR: It needs at least $1 MiB of memory$2, and has $ESAAS_MEM_MIB." >&2; exit 1; }
}

# with_arguments COMMAND...: runs it with the job's arguments. xargs knows quotes, and expands nothing.
with_arguments() {
  printf '%s\n' "$ESAAS_PARAMETER_ARGUMENTS" | xargs -r printf '%s\n' > tmp/arguments
  while IFS= read -r word; do set -- "$@" "$word"; done < tmp/arguments
  exec "$@"
}

# An update starts the successor first, and a lost agent may come back. Only the holder of the lock runs the job.
lock_folder() {
  exec 9> "$ESAAS_FOLDER/lock"
  flock --nonblock 9 || { echo "Waiting for the job's former instance to stop."; flock 9; }
}

wait_for_file() {
  [ -s "$1" ] || echo "Waiting for $1, which $ESAAS_PARAMETER_SIBLING writes. All agents must share this folder."
  for _ in $(seq 60); do [ -s "$1" ] && return; sleep 1; done
  echo "ERROR: $1 is missing. Is the folder shared by all agents?" >&2
  exit 1
}

# supervise PID PID: the task ends with the first of two processes.
supervise() {
  trap 'kill "$@" 2> /dev/null; wait; exit 0' TERM
  while kill -0 "$1" && kill -0 "$2"; do sleep 1; done 2> /dev/null
  kill "$@" 2> /dev/null || :
  wait
  exit 1
}


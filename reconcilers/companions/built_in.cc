#include "reconcilers/companions/built_in.h"

#include <chrono>

namespace esaas::companion {
namespace {

constexpr Duration kReadyAfter = std::chrono::seconds{3};

model::CompanionParameter index_parameter() {
  return {"index", "The index or alias that receives the messages.", "[a-z0-9][a-z0-9._-]{0,199}", "logs"};
}

model::CompanionParameter rate_parameter() {
  return {"rate", "The most messages a second for each instance, from 10; 0: no limit.", "0|[1-9][0-9]{1,6}", "0"};
}

// ---- The indexer (runtime/indexer) ----

constexpr char kIndexerFile[] = R"json({
  "instance": "{{instance}}", "cluster": "{{upstream}}", "nodes": {{addresses}},
  "ca_file": "{{ca_file}}", {{#secure}}"user": "{{user}}", "password": "{{password}}",{{/secure}}
  "index": "{{parameter.index}}", "dated": "{{parameter.dated}}", "pipeline": "{{parameter.pipeline}}",
  "fields": "{{parameter.fields}}", "charset": "{{parameter.charset}}", "version": "{{engine}} {{version}}",
  "paused": "{{parameter.paused}}", "rewind": "{{parameter.rewind}}", "retry": "{{parameter.retry}}",
  "alias": "{{parameter.alias}}", "mem_mib": "{{mem_mib}}",
  "kafka_certificate_file": "{{kafka.certificate_file}}",
  "rate": "{{parameter.rate}}", {{#mapping_types}}"needs_type": true,{{/mapping_types}}
  "brokers": {{kafka.brokers}}, "topics": {{kafka.topics}}, "group": "{{kafka.group}}",
  {{#kafka.user}}"kafka_user": "{{.}}", "kafka_password_file": "kafka.password",{{/kafka.user}}
  "kafka_protocol": "{{kafka.protocol}}", "kafka_ca_file": "{{kafka.ca_file}}", "kafka_mechanism": "{{kafka.mechanism}}"
}
)json";

constexpr char kIndexerCommand[] = R"sh(printf %s "$ESAAS_KAFKA_PASSWORD" > kafka.password
command -v "$ESAAS_PROGRAM" > /dev/null || { echo "ERROR: $ESAAS_PROGRAM is not installed on this agent." >&2; exit 1; }
exec "$ESAAS_PROGRAM" indexer indexer.json
)sh";

constexpr char kCharsets[] =
    "utf-8|utf-16(le|be)?|gbk|gb2312|gb18030|big5|shift_jis|euc-(jp|kr)|iso-8859-([1-9]|1[35])|windows-125[0-8]|koi8-["
    "ru]";
constexpr char kRewinds[] = R"((\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ@[0-9A-Za-z]{1,20})?)";

model::CompanionKind indexer() {
  return {.name = model::kIndexerKind,
          .description = "Indexes each message from Kafka once, and keeps those that are rejected.",
          .source = {.program = "esaas"},
          .command = kIndexerCommand,
          .files = {{"indexer.json", kIndexerFile}},
          .parameters = {{"index", "The index, alias or data stream that receives the messages.",
                          "[a-z0-9][a-z0-9._-]{0,199}", "logs"},
                         {"dated", "With daily or monthly, the date of each message is added to the index name.",
                          "no|daily|monthly", "no"},
                         {"pipeline", "The ingest pipeline for the messages.", "[A-Za-z0-9._@-]{0,200}", ""},
                         rate_parameter(),
                         {"fields",
                          "timed takes the shipper's time; ecs also gives common fields one shape; raw does neither.",
                          "timed|ecs|raw", "timed", false, "raw"},
                         {"charset", "The character set of the messages.", kCharsets, "utf-8", false, "utf-8"},
                         {"paused", "With yes, the messages wait in Kafka.", "no|yes", "no", false, "no"},
                         {"rewind", "The last order to rewind.", kRewinds, "", false, ""},
                         {"retry", "The last order to retry.", "[0-9A-Za-z]{0,20}", "", false, ""},
                         {"alias", "With yes, the messages wait while the index is no alias.", "no|yes", "no", false,
                          "no"}},
          .health = {.ready_after = kReadyAfter},
          .consumes_kafka = true,
          .access = model::CompanionAccess::kIndex,
          .index_parameter = "index",
          .cpus_milli = 500,
          .kill_grace_ms = 30'000};
}

// ---- rsyslog ----

/// imkafka commits what it has queued. So the queue is short, and when it is full it blocks instead of dropping.
/// Documents that the cluster refuses for now go round in "retry". That queue cannot block without blocking itself, so
/// meanwhile each new message also passes "wait", which takes one a second.
constexpr char kRsyslogFile[] =
    R"conf(global(maxMessageSize="256k" parser.escapeControlCharactersOnReceive="off" variables.caseSensitive="on"
       abortOnUncleanConfig="on" processInternalMessages="on" inputs.timeout.shutdown="2500")
module(load="imkafka")
module(load="omelasticsearch")
module(load="mmutf8fix")
module(load="omprog")
template(name="line" type="string" string="\n")
template(name="document" type="subtree" subtree="$!")
template(name="now" type="string" string="%timegenerated:::date-rfc3339%")
template(name="clock" type="string" string="%$now-unixtimestamp%")
template(name="refusal" type="string" string="ERROR: A document was refused: %$.omes!status% %$.omes!error!type%\n")
action(type="omfile" file="stderr")

ruleset(name="send") {
  action(type="omelasticsearch" server={{urls}} searchIndex="{{parameter.index}}" template="document"
         {{#mapping_types}}searchType="events"{{/mapping_types}}{{^mapping_types}}esVersion.major="8"{{/mapping_types}}
         {{#secure}}usehttps="on" tls.cacert="{{ca_file}}" uid="{{user}}" pwd="{{password}}"{{/secure}}
         {{#data_streams}}writeoperation="create"{{/data_streams}}
         bulkmode="on" maxbytes="10m" retryFailures="on" retryRuleset="retry" ratelimit.interval="0"
         action.resumeRetryCount="-1" action.resumeInterval="1" action.resumeIntervalMax="5")
}
ruleset(name="retry" queue.type="LinkedList" queue.size="200000" queue.dequeueBatchSize="5000"
        queue.dequeueSlowdown="200000" queue.timeoutShutdown="5000") {
  if $.omes!status < 300 then stop
  action(type="omfile" file="stderr" template="refusal" action.execOnlyOnceEveryInterval="5")
  if $.omes!status == 403 or $.omes!status == 429 or $.omes!status > 500 then {
    set $/retried = exec_template("clock");
    call send
  }
}
ruleset(name="wait" queue.type="FixedArray" queue.size="100" queue.dequeueBatchSize="1"
        queue.dequeueSlowdown="1000000" queue.timeoutShutdown="1") {
  stop
}
ruleset(name="index" queue.type="FixedArray" queue.size=`echo $QUEUE` queue.dequeueBatchSize=`echo $BATCH`
        queue.dequeueSlowdown=`echo $PAUSE_US` queue.timeoutEnqueue="2000000000" queue.timeoutShutdown="20000") {
  if cnum(exec_template("clock")) < cnum($/retried) + 2 then call wait
  action(type="mmutf8fix")
  if not ($rawmsg startswith "{") or parse_json($rawmsg, "\$!") != 0 then {
    set $!message = $rawmsg;
    set $!@timestamp = exec_template("now");
  }
  {{#data_streams}}if $!@timestamp == "" then set $!@timestamp = exec_template("now");{{/data_streams}}
  call send
}
ruleset(name="gate" queue.type="Direct") {
  call index
  action(type="omprog" binary="/bin/sh gate.sh" template="line" confirmMessages="on" confirmTimeout="600000")
}
{{#kafka.topics}}
input(type="imkafka" ruleset="gate" topic="{{.}}" broker={{kafka.brokers}} consumergroup="{{kafka.group}}"
      confParam=["client.id={{instance}}", "auto.commit.interval.ms=1000", "session.timeout.ms=10000",
                 "heartbeat.interval.ms=1000", "queued.max.messages.kbytes=4096", "max.poll.interval.ms=86400000",
                 "topic.metadata.refresh.interval.ms=30000",
                 {{#kafka.tls}}"ssl.endpoint.identification.algorithm=https",{{/kafka.tls}}
                 {{#kafka.ca_file}}"ssl.ca.location={{.}}",{{/kafka.ca_file}}
                 {{#kafka.certificate_file}}"ssl.certificate.location={{.}}", "ssl.key.location={{.}}",{{/kafka.certificate_file}}
                 {{#kafka.user}}"sasl.mechanism={{kafka.mechanism}}", "sasl.username={{.}}",
                 "sasl.password={{kafka.password}}",{{/kafka.user}}
                 "security.protocol={{kafka.protocol}}"])
{{/kafka.topics}})conf";

/// After SIGTERM, imkafka reads and commits the whole backlog while rsyslog discards it (seen with 8.2302). So its
/// thread needs an answer from this script for each message, and gets none from then on. When rsyslog has emptied its
/// queues it closes the pipe, and is killed before that thread can go on.
constexpr char kRsyslogGate[] = R"sh(trap ': > stopping' TERM
echo OK
while read -r _ || read -r _; do  # the signal interrupts one read
  if [ -e stopping ]; then
    cat > /dev/null
    kill -KILL "$PPID"
    exit
  fi
  echo OK
done
)sh";

/// A rate is a pause after each batch. Modules are looked for beside the program, which may be unpacked anywhere.
/// Docker signals only the first process, so the shell stays to close the gate.
constexpr char kRsyslogCommand[] = R"sh(rate=$ESAAS_PARAMETER_RATE BATCH=500 PAUSE_US=0
if [ "$rate" != 0 ]; then
  BATCH=$((rate < 2500 ? (rate + 4) / 5 : 500))
  PAUSE_US=$((BATCH * 1000000 / rate))
fi
export BATCH PAUSE_US QUEUE=$((BATCH * 4 + 100))
program=$(command -v "$ESAAS_PROGRAM") || { echo "ERROR: $ESAAS_PROGRAM is not installed." >&2; exit 1; }
prefix=$(dirname "$(readlink -f "$program")")/..
for folder in "$prefix"/lib*/rsyslog "$prefix"/lib/*/rsyslog; do
  if [ -f "$folder/imkafka.so" ]; then export RSYSLOG_MODDIR="$folder/"; fi
done
"$program" -n -C -iNONE -f "$PWD/rsyslog.conf" &
trap ': > stopping; kill $!; wait $! || :; exit 0' TERM
wait $!
)sh";

model::CompanionKind rsyslog() {
  return {.name = "rsyslog",
          .description = "Indexes messages from Kafka with rsyslog.",
          .source = {.program = "rsyslogd"},
          .command = kRsyslogCommand,
          .files = {{"rsyslog.conf", kRsyslogFile}, {"gate.sh", kRsyslogGate}},
          .parameters = {index_parameter(), rate_parameter()},
          .health = {.ready_after = kReadyAfter},
          .consumes_kafka = true,
          .access = model::CompanionAccess::kWrite,
          .index_parameter = "index",
          .cpus_milli = 250,
          .kill_grace_ms = 30'000};
}

// ---- Logstash ----

constexpr char kLogstashFile[] = R"conf(input {
  kafka {
    bootstrap_servers => "{{kafka.brokers}}"
    topics => {{kafka.topics}}
    group_id => "{{kafka.group}}"
    client_id => "{{instance}}"
    auto_offset_reset => "earliest"
    codec => "json"
    security_protocol => "${PROTOCOL}"
    {{#kafka.ca_file}}ssl_truststore_location => "{{.}}" ssl_truststore_type => "PEM"{{/kafka.ca_file}}
    {{#kafka.certificate_file}}ssl_keystore_location => "{{.}}" ssl_keystore_type => "PEM"{{/kafka.certificate_file}}
    {{#kafka.user}}sasl_mechanism => "{{kafka.mechanism}}" jaas_path => "jaas.conf"{{/kafka.user}}
  }
}
output {
  elasticsearch {
    hosts => {{urls}}
    index => "{{parameter.index}}"
    {{#data_streams}}action => "create"{{/data_streams}}
    manage_template => false
    ilm_enabled => false
    {{#secure}}user => "{{user}}" password => "{{password}}" ssl_certificate_authorities => ["{{ca_file}}"]{{/secure}}
  }
}
)conf";

constexpr char kJaasFile[] = R"conf(KafkaClient {
  org.apache.kafka.common.security.plain.PlainLoginModule required
  username="{{kafka.user}}" password="{{kafka.password}}";
};
)conf";

constexpr char kLogstashCommand[] = R"sh(PROTOCOL=$(echo "$ESAAS_KAFKA_PROTOCOL" | tr a-z A-Z)
export PROTOCOL LS_JAVA_OPTS="-Xms$((ESAAS_MEM_MIB / 2))m -Xmx$((ESAAS_MEM_MIB / 2))m"
case $ESAAS_KAFKA_MECHANISM in SCRAM*) sed -i '2s/plain.Plain/scram.Scram/' jaas.conf ;; esac
mkdir -p data logs
exec "$ESAAS_PROGRAM" -f "$PWD/pipeline.conf" --path.data "$PWD/data" --path.logs "$PWD/logs" \
  --api.http.host "$ESAAS_HOST" --api.http.port "$ESAAS_PORT"
)sh";

model::CompanionKind logstash() {
  return {
      .name = "logstash",
      .description = "Indexes JSON messages from Kafka with Logstash.",
      .command = kLogstashCommand,
      .files = {{"pipeline.conf", kLogstashFile}, {"jaas.conf", kJaasFile}},
      .parameters = {index_parameter()},
      .health = {.type = model::HealthCheck::Type::kHttp, .path = "/_node/pipelines/main", .ready_after = kReadyAfter},
      .engines = {"elasticsearch 7", "elasticsearch 8", "elasticsearch 9"},
      .consumes_kafka = true,
      .access = model::CompanionAccess::kWrite,
      .index_parameter = "index",
      .cpus_milli = 1000,
      .mem_mib = 2048,
      .disk_mib = 2048,
      .kill_grace_ms = 60'000};
}

// ---- Graphite ----

constexpr char kGraphiteFile[] =
    R"py(import base64, http.server, json, os, re, socket, ssl, sys, threading, time, urllib.request

URLS = {{urls}}
PREFIX = "{{parameter.prefix}}.{{cluster}}"
CARBON_HOST, _, CARBON_PORT = "{{parameter.address}}".rpartition(":")
TLS = ssl.create_default_context(cafile="{{ca_file}}" or None)
LOGIN = base64.b64encode(("{{user}}:" + os.environ.get("ESAAS_PASSWORD", "")).encode()).decode()
HEADERS = {"Authorization": "Basic " + LOGIN} if "{{user}}" else {}
delivers = threading.Event()

def get(path):
    try:
        request = urllib.request.Request(URLS[0] + path, headers=HEADERS)
        with urllib.request.urlopen(request, timeout=10, context=TLS) as answer:
            return json.load(answer)
    except OSError:
        URLS.append(URLS.pop(0))
        raise

def numbers(name, value):
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from numbers(name + "." + re.sub(r"[^\w-]", "_", key), inner)
    elif isinstance(value, (int, float)):
        yield name, value + 0

def deliver():
    health = get("/_cluster/health")
    health["status"] = ["green", "yellow", "red"].index(health["status"])
    nodes = get("/_nodes/stats/indices,os,process,jvm,thread_pool,fs,http,transport")["nodes"].values()
    figures = numbers(PREFIX, dict(health=health, nodes={node["name"]: node for node in nodes}))
    now = int(time.time())
    with socket.create_connection((CARBON_HOST, int(CARBON_PORT)), timeout=10) as carbon:
        carbon.sendall("".join(f"{name} {value} {now}\n" for name, value in figures).encode())

class Health(http.server.BaseHTTPRequestHandler):
    timeout = 2

    def do_GET(self):
        self.send_response(200 if delivers.is_set() else 503)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass

threading.Thread(target=http.server.HTTPServer(("{{host}}", {{port}}), Health).serve_forever, daemon=True).start()
while True:
    try:
        deliver()
        delivers.set()
    except (OSError, ValueError, KeyError) as error:
        print("ERROR: Nothing was sent to Graphite:", error, file=sys.stderr, flush=True)
        delivers.clear()
    interval = {{parameter.interval_s}} if delivers.is_set() else 5
    time.sleep(interval - time.time() % interval)
)py";

model::CompanionKind graphite() {
  return {.name = "graphite",
          .description = "Sends the cluster's health and its nodes' statistics to Graphite.",
          .source = {.program = "python3"},
          .command = "exec \"$ESAAS_PROGRAM\" bridge.py\n",
          .files = {{"bridge.py", kGraphiteFile}},
          .parameters = {{"address", "HOST:PORT of carbon's plaintext receiver.",
                          "[A-Za-z0-9][A-Za-z0-9.-]*:[0-9]{1,5}", std::nullopt, true},
                         {"prefix", "Metrics are named PREFIX.CLUSTER.*.", "[A-Za-z0-9_][A-Za-z0-9._-]{0,99}", "es"},
                         {"interval_s", "Seconds between two reports.", "[1-9][0-9]{0,3}", "60"}},
          .health = {.type = model::HealthCheck::Type::kHttp}};
}

// ---- Prometheus ----

constexpr char kExporterCommand[] = R"sh(export ES_USERNAME="$ESAAS_USER" ES_PASSWORD="$ESAAS_PASSWORD"
set -- --web.listen-address="$ESAAS_HOST:$ESAAS_PORT" --es.uri="$ESAAS_URL" --es.all
if [ -n "$ESAAS_SECURE" ]; then set -- "$@" --es.ca="$ESAAS_CA_FILE"; fi
if [ "$ESAAS_PARAMETER_INDICES" = true ]; then set -- "$@" --es.indices; fi
exec "$ESAAS_PROGRAM" "$@"
)sh";

model::CompanionKind exporter() {
  return {.name = "exporter",
          .description = "Serves the statistics of all nodes to Prometheus at /metrics.",
          .source = {.program = "prometheus-elasticsearch-exporter"},
          .command = kExporterCommand,
          .parameters = {{"indices", "Whether each index has metrics too.", "true|false", "false"}},
          .health = {.type = model::HealthCheck::Type::kHttp, .path = "/healthz"}};
}

}  // namespace

std::vector<model::CompanionKind> built_in_kinds() {
  return {indexer(), rsyslog(), logstash(), graphite(), exporter()};
}

}  // namespace esaas::companion

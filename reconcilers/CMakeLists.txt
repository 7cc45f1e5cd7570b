# Four libraries, in the direction of their dependencies. The first two do no I/O, and link nothing that they would need for it.
set(wire reconcilers/effects/mesos/wire)
esaas_proto_library(esaas_mesos_proto
  PROTOS ${wire}/types.proto ${wire}/mesos.proto ${wire}/scheduler.proto ${wire}/quota.proto ${wire}/master.proto
         ${wire}/agent.proto reconcilers/embedded/model/acls.proto reconcilers/embedded/model/embedded.proto
         reconcilers/embedded/runner/supervisor.proto)

# The files of each kind of task that talk to it; the others render its configuration and parse its answers.
set(task_clients effects/companion/probe.cc effects/elasticsearch/client.cc effects/haproxy/client.cc
    effects/haproxy/identity.cc)
set(mesos_client effects/mesos/call_channel.cc effects/mesos/client.cc effects/mesos/http_transport.cc
    effects/mesos/operator_client.cc effects/mesos/sandbox_reader.cc effects/mesos/surveyor.cc
    effects/mesos/zookeeper_detector.cc)
# What gives the controller a thread, a clock and sockets.
set(host loop/cluster_keys.cc loop/companion_secrets.cc loop/controller_host.cc loop/copy_runner.cc loop/copy_work.cc
    loop/live_reads.cc loop/proxy_calls.cc loop/proxy_orders.cc loop/sinks/*.cc loop/watchdog.cc)
set(clients effects/copy/*.cc effects/http/*.cc effects/kafka/*.cc effects/sinks/*.cc effects/tls/*.cc)

esaas_library(esaas_reconcilers PRECOMPILED common
  SOURCES **.cc EXCEPT ${task_clients} ${clients} effects/mesos/*.cc embedded/**.cc loop/**.cc
  DEPS esaas_core
  PRIVATE_DEPS re2 OpenSSL::Crypto)

esaas_library(esaas_loop PRECOMPILED common
  SOURCES effects/mesos/*.cc loop/**.cc EXCEPT ${mesos_client} ${host}
  DEPS esaas_reconcilers esaas_store esaas_mesos_proto)

find_library(ZOOKEEPER_MT zookeeper_mt REQUIRED)  # Debian: libzookeeper-mt-dev
esaas_library(esaas_effects PRECOMPILED edge
  SOURCES ${clients} ${task_clients} ${mesos_client} ${host}
  DEPS esaas_loop Boost::headers OpenSSL::SSL OpenSSL::Crypto
  PRIVATE_DEPS ${ZOOKEEPER_MT} PkgConfig::RDKAFKA PkgConfig::SODIUM crypt)

esaas_library(esaas_embedded PRECOMPILED edge SOURCES embedded/**.cc DEPS esaas_effects)

# Four libraries, in the direction of their dependencies. The first two do no I/O, and link nothing that they would need for it.
set(wire reconcilers/mesos/wire)
set(embedded reconcilers/mesos/embedded)
esaas_proto_library(esaas_mesos_proto
  PROTOS ${wire}/types.proto ${wire}/mesos.proto ${wire}/scheduler.proto ${wire}/quota.proto ${wire}/master.proto
         ${wire}/agent.proto ${embedded}/model/acls.proto ${embedded}/model/embedded.proto ${embedded}/runner/supervisor.proto)
esaas_proto_library(esaas_runtime_proto
  PROTOS reconcilers/runtime/ha/topic/topic.proto reconcilers/runtime/monitor/history/sample.proto
         reconcilers/runtime/kafka/account.proto reconcilers/runtime/indexer/otlp_logs.proto
  DEPS esaas_store_proto)

esaas_library(esaas_reconcilers PRECOMPILED common
  SOURCES **.cc EXCEPT kubernetes/**.cc loop/**.cc mesos/**.cc fleet/reports/*.cc runtime/**.cc
  DEPS esaas_core
  PRIVATE_DEPS re2 OpenSSL::Crypto)

set(ha_rules runtime/ha/rules/*.cc runtime/ha/topic/*.cc)
esaas_library(esaas_loop PRECOMPILED common
  SOURCES loop/**.cc mesos/*.cc mesos/protocol/*.cc mesos/scheduler/*.cc fleet/reports/*.cc ${ha_rules}
          kubernetes/manifests/*.cc kubernetes/objects/*.cc kubernetes/platform/*.cc kubernetes/watch/*.cc
  DEPS esaas_reconcilers esaas_store esaas_mesos_proto esaas_runtime_proto
  PRIVATE_DEPS PkgConfig::SODIUM re2)

find_library(ZOOKEEPER_MT zookeeper_mt REQUIRED)  # Debian: libzookeeper-mt-dev
pkg_check_modules(PROMETHEUS REQUIRED IMPORTED_TARGET GLOBAL prometheus-cpp-core)
esaas_library(esaas_runtime PRECOMPILED edge
  SOURCES kubernetes/client/*.cc mesos/client/*.cc runtime/**.cc EXCEPT ${ha_rules}
  DEPS esaas_loop Boost::headers OpenSSL::SSL OpenSSL::Crypto PkgConfig::PROMETHEUS
  PRIVATE_DEPS ${ZOOKEEPER_MT} esaas_rocksdb re2 spdlog::spdlog PkgConfig::RDKAFKA PkgConfig::SODIUM PkgConfig::LIBZSTD crypt
               yaml-cpp ICU::uc)

esaas_library(esaas_embedded PRECOMPILED edge SOURCES mesos/embedded/**.cc DEPS esaas_runtime)

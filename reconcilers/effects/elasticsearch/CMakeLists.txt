# Two targets: the text (pure: what is said to Elasticsearch and what its answers mean), which the pure reconcilers use,
# and the client, the only part that does I/O.
esaas_library(esaas_elasticsearch_text
  SOURCES catalogue.cc error_lines.cc json_reading.cc launch.cc launch_v2.cc launch_v5.cc launch_v7.cc observation_parser.cc node_stats.cc
          questions_parser.cc request_answer.cc requests.cc java.cc launch_opensearch.cc launch_v8.cc security.cc shell_text.cc
  DEPS esaas_core
  PRIVATE_DEPS fmt::fmt Boost::json)

esaas_library(esaas_elasticsearch
  SOURCES client.cc
  DEPS esaas_elasticsearch_text esaas_http_client Boost::headers Threads::Threads
  PRIVATE_DEPS fmt::fmt)
# GCC 12 takes the frame allocation of Asio's coroutines for a mismatch once it inlines it (a false alarm).
target_compile_options(esaas_elasticsearch PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-mismatched-new-delete>)

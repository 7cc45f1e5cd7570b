# The pure model first: the simulation links it alone.
esaas_proto_library(esaas_embedded_proto PROTOS reconcilers/embedded/model/acls.proto reconcilers/embedded/model/embedded.proto DEPS esaas_mesos_wire)

esaas_library(esaas_embedded_model
  SOURCES model/accept.cc model/access.cc model/agent_losses.cc model/agents.cc model/call_checks.cc model/framework_checks.cc model/frameworks.cc
          model/mesos_model.cc model/object_text.cc model/offers.cc model/operations.cc model/operator_calls.cc model/operator_lists.cc model/port_ranges.cc model/quota.cc
          model/reconciliation.cc model/resources.cc model/state_codec.cc model/statuses.cc model/task_checks.cc
          model/tasks.cc model/world.cc
  DEPS esaas_base esaas_embedded_proto esaas_mesos_wire
  PRECOMPILED wire)

# What speaks HTTP, writes files and runs processes.
esaas_proto_library(esaas_supervisor_proto
  PROTOS reconcilers/embedded/runner/supervisor.proto DEPS esaas_mesos_wire)

esaas_library(esaas_embedded
  SOURCES durable_file.cc embedded_config.cc main_loop.cc
          front/agent_files.cc front/engine.cc front/event_stream.cc front/http_front.cc front/messages.cc front/routes.cc front/session.cc
          front/state_file.cc
          runner/command_start.cc runner/container.cc runner/container_plan.cc runner/docker_client.cc
          runner/fetch.cc runner/loopback_download.cc runner/process_identity.cc
          runner/process_runner.cc runner/sandbox.cc runner/supervisor.cc runner/supervisor_start.cc
          runner/task_end.cc runner/work_folders.cc
  DEPS esaas_embedded_model esaas_supervisor_proto esaas_http_client Boost::headers Threads::Threads
  PRIVATE_DEPS esaas_mesos_protocol OpenSSL::Crypto
  PRECOMPILED wire)

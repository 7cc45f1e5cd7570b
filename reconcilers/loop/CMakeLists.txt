# The controller does no I/O and links nothing for it; the host gives it a thread, a clock and sockets.
esaas_library(esaas_loop
  SOURCES agent_books.cc attribution.cc changed_objects.cc cluster_schedule.cc controller.cc controller_commands.cc
          digest_work.cc disk_source.cc dropped_secrets.cc holds.cc mesos_intents.cc mesos_outcomes.cc offer_pool.cc offer_view.cc
          proxy_certificates.cc published_state.cc quota_work.cc repeats.cc sequencer.cc snapshot_saver.cc static_reservations.cc
          parts/cluster_polls.cc parts/companions.cc parts/digests.cc parts/effects.cc parts/elasticsearch_requests.cc
          parts/evacuations.cc parts/failures.cc parts/journal.cc parts/mesos_questions.cc parts/offer_desk.cc
          parts/operation_reports.cc parts/quotas.cc parts/request_keys.cc parts/reservation_audit.cc
          parts/reserved_places.cc parts/task_reports.cc parts/copies.cc task_container.cc
  DEPS esaas_core esaas_store esaas_reconcilers esaas_mesos_protocol
  PRECOMPILED wire)

esaas_library(esaas_controller_host
  SOURCES cluster_keys.cc companion_secrets.cc controller_host.cc copy_runner.cc live_reads.cc proxy_calls.cc proxy_orders.cc
  DEPS esaas_loop esaas_mesos esaas_elasticsearch esaas_haproxy esaas_companion_probe esaas_kafka_files esaas_copy esaas_tls Threads::Threads
  PRIVATE_DEPS OpenSSL::SSL
  PRECOMPILED edge)

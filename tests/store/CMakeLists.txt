# The store's tests; the samples are used by bench/ too.
esaas_library(esaas_store_samples SOURCES log_fixture.cc sample_events.cc DEPS esaas_store PRIVATE_DEPS PkgConfig::ZSTD)

esaas_test(event_log_test
  SOURCES event_log_suite_test.cc memory_event_log_test.cc record_codec_test.cc index_codec_test.cc tail_test.cc
          log_writer_test.cc free_space_test.cc words_test.cc index_coverage_test.cc index_tail_test.cc
          audit_words_test.cc finger_list_test.cc posting_table_test.cc text_hash_test.cc
  DEPS esaas_store_samples esaas_topic)
esaas_test(topic_test SOURCES topic_test.cc shared_secrets_test.cc DEPS esaas_store_samples esaas_topic)
esaas_test(finger_memtable_test SOURCES finger_memtable_test.cc DEPS esaas_store esaas_rocksdb)

esaas_test(store_views_test
  SOURCES snapshot_test.cc usage_test.cc views_test.cc audit_details_test.cc audit_query_test.cc event_reader_test.cc
  DEPS esaas_store_samples)

esaas_test(past_test SOURCES past_test.cc trace_test.cc DEPS esaas_store_samples)

esaas_test(billing_test SOURCES adjustments_test.cc bill_test.cc bill_check_test.cc invoice_test.cc late_ends_test.cc zoned_bills_test.cc DEPS esaas_store_samples)
esaas_test(export_test
  SOURCES usage_file_test.cc usage_clock_test.cc
  DEPS esaas_store_samples PkgConfig::ZSTD
  TIMEOUT 600)
esaas_test(usage_properties_test SOURCES usage_properties_test.cc DEPS esaas_store_samples TIMEOUT 600)
esaas_test(digests_test
  SOURCES digest_test.cc hash_window_test.cc log_verifier_test.cc merkle_test.cc proof_test.cc record_header_test.cc
          signer_test.cc tampering.cc
  DEPS esaas_store_samples esaas_rocksdb
  TIMEOUT 300)
esaas_test(backup_test SOURCES backup_test.cc log_export_test.cc DEPS esaas_store_samples esaas_rocksdb)
esaas_test(secret_store_test SOURCES secret_store_test.cc DEPS esaas_store)

# Logs that were stored by programs before this one.
add_executable(log_fixture_writer log_fixture_writer.cc)
target_link_libraries(log_fixture_writer PRIVATE esaas_store_samples esaas_warnings)
esaas_test(old_logs_test SOURCES old_logs_test.cc DEPS esaas_store_samples)

# What a disk and a power failure do to the log.
add_executable(store_crash_writer crash_writer.cc)
target_link_libraries(store_crash_writer PRIVATE esaas_store_samples esaas_warnings)
esaas_test(event_log_fault_test
  SOURCES rocksdb_event_log_test.cc damage_test.cc crash_test.cc index_rebuild_test.cc index_rebuild_failure_test.cc read_only_log_test.cc
          index_tables_test.cc fault_file_system.cc
  DEPS esaas_store_samples esaas_rocksdb
  TIMEOUT 300)
target_compile_definitions(event_log_fault_test PRIVATE ESAAS_CRASH_WRITER="$<TARGET_FILE:store_crash_writer>")
add_dependencies(event_log_fault_test store_crash_writer)

esaas_test(event_log_property_test
  SOURCES log_property_test.cc fault_file_system.cc
  DEPS esaas_store_samples esaas_rocksdb rapidcheck)

# A trace that readers of others take: tests/readers.
add_executable(otlp_writer otlp_writer.cc)
target_link_libraries(otlp_writer PRIVATE esaas_store_samples esaas_warnings)

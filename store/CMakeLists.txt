# The event log, snapshots of the fold, and the views that are read from the log.
esaas_proto_library(esaas_store_proto PROTOS store/log/idempotency.proto)
esaas_proto_library(esaas_history_proto PROTOS store/history/sample.proto)

esaas_library(esaas_history
  SOURCES history/history.cc history/sample_codec.cc
  DEPS esaas_core
  PRIVATE_DEPS esaas_history_proto esaas_rocksdb)

esaas_library(esaas_store
  SOURCES
    backup/backup_room.cc
    backup/backups.cc
    backup/log_copy.cc
    backup/log_export.cc
    backup/restore.cc
    billing/adjustments.cc
    billing/bill.cc
    billing/bill_check.cc
    billing/bill_walk.cc
    billing/budget_alerts.cc
    billing/calendars.cc
    billing/invoice.cc
    billing/cost_report.cc
    billing/quote.cc
    digests/checkpoint.cc
    digests/digest.cc
    digests/digest_record.cc
    digests/digest_view.cc
    digests/findings.cc
    digests/hash_window.cc
    digests/log_verifier.cc
    digests/merkle.cc
    digests/proof.cc
    digests/record_hashes.cc
    digests/record_range.cc
    digests/signer.cc
    export/cloud_events.cc
    export/focus_records.cc
    export/focus_usage.cc
    export/otlp.cc
    export/text_record.cc
    export/usage_export.cc
    export/usage_file.cc
    export/zstd_frames.cc
    log/audit_words.cc
    log/batch_check.cc
    log/clock_corrections.cc
    log/check_indexed.cc
    log/finger_memtable.cc
    log/free_space.cc
    log/idempotency_codec.cc
    log/index_codec.cc
    log/index_coverage.cc
    log/index_entries.cc
    log/index_rebuild.cc
    log/index_tail.cc
    log/log_writer.cc
    log/memory_event_log.cc
    log/past_log.cc
    log/posting_table.cc
    log/record_codec.cc
    log/record_header.cc
    log/rocksdb_cursor.cc
    log/rocksdb_event_log.cc
    log/rocksdb_open.cc
    log/small_tables.cc
    log/stoppable_log.cc
    log/stored_records.cc
    log/tail.cc
    log/user_actions.cc
    log/watermark.cc
    log/word_set.cc
    log/words.cc
    secrets/cluster_secret.cc
    secrets/references.cc
    secrets/secret_store.cc
    snapshots/durable_file.cc
    snapshots/past_states.cc
    snapshots/recovery.cc
    snapshots/snapshot_codec.cc
    snapshots/snapshot_store.cc
    views/audit_details.cc
    views/audit_view.cc
    views/event_reader.cc
    views/index_walk.cc
    views/metering_walk.cc
    views/moment.cc
    views/operation_walk.cc
    views/operation_view.cc
    views/seq_stream.cc
    views/sentence.cc
    views/snapshot_origins.cc
    views/span_keys.cc
    views/state_diff.cc
    views/time_search.cc
    views/touched.cc
    views/trace_tree.cc
    views/trace_view.cc
    views/standing_changes.cc views/undo.cc
    views/usage_fold.cc
    views/usage_view.cc
    views/user_names.cc
    secrets/sealing.cc
    log/log_checkpoint.cc
  DEPS esaas_core Threads::Threads
  PRIVATE_DEPS esaas_store_proto esaas_rocksdb PkgConfig::SODIUM PkgConfig::ZSTD ICU::uc)

esaas_proto_library(esaas_topic_proto PROTOS store/topic/topic.proto DEPS esaas_core_proto)
esaas_library(esaas_topic
  SOURCES topic/follower.cc topic/messages.cc topic/shared_secrets.cc topic/topic_log.cc
  DEPS esaas_store esaas_topic_proto
  PRIVATE_DEPS PkgConfig::SODIUM)

# For `promtool test rules`. In the tests of cluster alerts only `bad` fires: `good` is within the limit, and `off` has the
# values of `bad` but is not serving.
rule_files: [../../api/package/monitoring/esaas.rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - &bad {series: 'esaas_cluster_serving{cluster="bad",tenant="t"}', values: 1x90}
      - &good {series: 'esaas_cluster_serving{cluster="good",tenant="t"}', values: 1x90}
      - &off {series: 'esaas_cluster_serving{cluster="off",tenant="t"}', values: 0x90}
      - &bad_reads {series: 'esaas_cluster_kafka_reading{cluster="bad",tenant="t",group="indexer"}', values: 1x90}
      - &good_reads {series: 'esaas_cluster_kafka_reading{cluster="good",tenant="t",group="indexer"}', values: 1x90}
      - &off_reads {series: 'esaas_cluster_kafka_reading{cluster="off",tenant="t",group="indexer"}', values: 0x90}
      - {series: 'esaas_cluster_kafka_lag_messages{cluster="bad",tenant="t",group="indexer"}', values: 25000x90}
      - {series: 'esaas_cluster_kafka_lag_messages{cluster="good",tenant="t",group="indexer"}', values: 10000x90}
      - {series: 'esaas_cluster_kafka_lag_messages{cluster="off",tenant="t",group="indexer"}', values: 25000x90}
    alert_rule_test:
      - alertname: EsaasKafkaLagHigh
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, group: indexer}
            exp_annotations: {summary: 'The indexers of indexer are 25000 messages behind Kafka.'}
      - {alertname: EsaasKafkaLagHigh, eval_time: 1m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad_reads
      - *good_reads
      - *off_reads
      - {series: 'esaas_cluster_kafka_up{cluster="bad",tenant="t",group="indexer"}', values: 0x90}
      - {series: 'esaas_cluster_kafka_up{cluster="good",tenant="t",group="indexer"}', values: 1x90}
      - {series: 'esaas_cluster_kafka_up{cluster="off",tenant="t",group="indexer"}', values: 0x90}
    alert_rule_test:
      - alertname: EsaasKafkaLagUnknown
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, group: indexer}
            exp_annotations: {summary: 'The Kafka lag of indexer has been unreadable for 5 minutes.'}
      - {alertname: EsaasKafkaLagUnknown, eval_time: 4m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_search_seconds_total{cluster="bad",tenant="t",group="data"}', values: 0+120x90}
      - {series: 'esaas_cluster_search_seconds_total{cluster="good",tenant="t",group="data"}', values: 0+30x90}
      - {series: 'esaas_cluster_search_seconds_total{cluster="off",tenant="t",group="data"}', values: 0+120x90}
      - {series: 'esaas_cluster_searches_total{cluster="bad",tenant="t",group="data"}', values: 0+60x90}
      - {series: 'esaas_cluster_searches_total{cluster="good",tenant="t",group="data"}', values: 0+60x90}
      - {series: 'esaas_cluster_searches_total{cluster="off",tenant="t",group="data"}', values: 0+60x90}
    alert_rule_test:
      - alertname: EsaasSearchLatencyHigh
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, group: data}
            exp_annotations: {summary: 'A query on a shard of data takes 2s on average.'}
      - {alertname: EsaasSearchLatencyHigh, eval_time: 9m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_indexing_seconds_total{cluster="bad",tenant="t",group="data"}', values: 0+15x90}
      - {series: 'esaas_cluster_indexing_seconds_total{cluster="good",tenant="t",group="data"}', values: 0+3x90}
      - {series: 'esaas_cluster_indexing_seconds_total{cluster="off",tenant="t",group="data"}', values: 0+15x90}
      - {series: 'esaas_cluster_indexed_documents_total{cluster="bad",tenant="t",group="data"}', values: 0+60x90}
      - {series: 'esaas_cluster_indexed_documents_total{cluster="good",tenant="t",group="data"}', values: 0+60x90}
      - {series: 'esaas_cluster_indexed_documents_total{cluster="off",tenant="t",group="data"}', values: 0+60x90}
    alert_rule_test:
      - alertname: EsaasIndexingLatencyHigh
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, group: data}
            exp_annotations: {summary: 'Indexing a document on data takes 250ms on average.'}
      - {alertname: EsaasIndexingLatencyHigh, eval_time: 9m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_searches_total{cluster="bad",tenant="t",group="data"}', values: 0+600x70 54000+12000x19}
      - {series: 'esaas_cluster_searches_total{cluster="good",tenant="t",group="data"}', values: 0+12000x90}
      - {series: 'esaas_cluster_searches_total{cluster="off",tenant="t",group="data"}', values: 0+600x70 54000+12000x19}
    alert_rule_test:
      - alertname: EsaasSearchTrafficSurge
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t}
            exp_annotations: {summary: 'Shards answer 200 queries a second, over 5 times the earlier rate.'}
      - {alertname: EsaasSearchTrafficSurge, eval_time: 9m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_indexed_documents_total{cluster="bad",tenant="t",group="data"}', values: 0+3000x70 210000x19}
      - {series: 'esaas_cluster_indexed_documents_total{cluster="good",tenant="t",group="data"}', values: 0+3000x90}
      - {series: 'esaas_cluster_indexed_documents_total{cluster="off",tenant="t",group="data"}', values: 0+3000x70 210000x19}
    alert_rule_test:
      - alertname: EsaasIndexingStopped
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t}
            exp_annotations: {summary: 'Indexing has stopped. It ran at 50 documents a second before.'}
      - {alertname: EsaasIndexingStopped, eval_time: 9m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad_reads
      - *good_reads
      - *off_reads
      - {series: 'esaas_cluster_kafka_lag_messages{cluster="bad",tenant="t",group="indexer"}', values: 40x90}
      - {series: 'esaas_cluster_kafka_lag_messages{cluster="good",tenant="t",group="indexer"}', values: 40x90}
      - {series: 'esaas_cluster_kafka_lag_messages{cluster="off",tenant="t",group="indexer"}', values: 40x90}
      - {series: 'esaas_cluster_kafka_consumed_messages_total{cluster="bad",tenant="t",group="indexer"}', values: 900x90}
      - {series: 'esaas_cluster_kafka_consumed_messages_total{cluster="good",tenant="t",group="indexer"}', values: 0+60x90}
      - {series: 'esaas_cluster_kafka_consumed_messages_total{cluster="off",tenant="t",group="indexer"}', values: 900x90}
    alert_rule_test:
      - alertname: EsaasKafkaConsumptionStopped
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, tenant: t, group: indexer}
            exp_annotations: {summary: 'The indexers of indexer consume nothing while 40 messages wait.'}
      - {alertname: EsaasKafkaConsumptionStopped, eval_time: 4m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_rejections_total{cluster="bad",tenant="t",group="data",pool="write"}', values: 0+30x90}
      - {series: 'esaas_cluster_rejections_total{cluster="good",tenant="t",group="data",pool="write"}', values: 0x85 500x4}
      - {series: 'esaas_cluster_rejections_total{cluster="off",tenant="t",group="data",pool="write"}', values: 0+30x90}
    alert_rule_test:
      - alertname: EsaasRequestsRejected
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, group: data, pool: write}
            exp_annotations: {summary: 'The write pool of data rejects 30 requests a minute.'}
      - {alertname: EsaasRequestsRejected, eval_time: 4m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_operations_failed_total{cluster="bad",tenant="t"}', values: 0x85 2x4}
      - {series: 'esaas_cluster_operations_failed_total{cluster="good",tenant="t"}', values: 0x60 2x29}
      - {series: 'esaas_cluster_operations_failed_total{cluster="off",tenant="t"}', values: 0x85 2x4}
    alert_rule_test:
      - alertname: EsaasOperationFailed
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t}
            exp_annotations: {summary: 'Operations that failed in the last 15 minutes: 2.'}
      - {alertname: EsaasOperationFailed, eval_time: 80m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_cpu_seconds_total{cluster="bad",tenant="t",group="data"}', values: 0+114x90}
      - {series: 'esaas_cluster_cpu_seconds_total{cluster="good",tenant="t",group="data"}', values: 0+100x90}
      - {series: 'esaas_cluster_cpu_seconds_total{cluster="off",tenant="t",group="data"}', values: 0+114x90}
      - {series: 'esaas_cluster_cpu_reserved_cores{cluster="bad",tenant="t",group="data"}', values: 2x90}
      - {series: 'esaas_cluster_cpu_reserved_cores{cluster="good",tenant="t",group="data"}', values: 2x90}
      - {series: 'esaas_cluster_cpu_reserved_cores{cluster="off",tenant="t",group="data"}', values: 2x90}
    alert_rule_test:
      - alertname: EsaasCpuHigh
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, group: data}
            exp_annotations: {summary: 'The nodes of data use 95% of their reserved CPU.'}
      - {alertname: EsaasCpuHigh, eval_time: 14m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_heap_used_bytes{cluster="bad",tenant="t",group="data"}', values: 95x90}
      - {series: 'esaas_cluster_heap_used_bytes{cluster="good",tenant="t",group="data"}', values: 90x90}
      - {series: 'esaas_cluster_heap_used_bytes{cluster="off",tenant="t",group="data"}', values: 95x90}
      - {series: 'esaas_cluster_heap_max_bytes{cluster="bad",tenant="t",group="data"}', values: 100x90}
      - {series: 'esaas_cluster_heap_max_bytes{cluster="good",tenant="t",group="data"}', values: 100x90}
      - {series: 'esaas_cluster_heap_max_bytes{cluster="off",tenant="t",group="data"}', values: 100x90}
    alert_rule_test:
      - alertname: EsaasHeapHigh
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, group: data}
            exp_annotations: {summary: 'The nodes of data use 95% of their heap.'}
      - {alertname: EsaasHeapHigh, eval_time: 14m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_disk_used_bytes{cluster="bad",tenant="t",group="data"}', values: 85x90}
      - {series: 'esaas_cluster_disk_used_bytes{cluster="good",tenant="t",group="data"}', values: 80x90}
      - {series: 'esaas_cluster_disk_used_bytes{cluster="off",tenant="t",group="data"}', values: 85x90}
      - {series: 'esaas_cluster_disk_size_bytes{cluster="bad",tenant="t",group="data"}', values: 100x90}
      - {series: 'esaas_cluster_disk_size_bytes{cluster="good",tenant="t",group="data"}', values: 100x90}
      - {series: 'esaas_cluster_disk_size_bytes{cluster="off",tenant="t",group="data"}', values: 100x90}
    alert_rule_test:
      - alertname: EsaasDiskHigh
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, group: data}
            exp_annotations: {summary: 'The volumes of data are 85% full.'}
      - {alertname: EsaasDiskHigh, eval_time: 9m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_disk_used_bytes{cluster="bad",tenant="t",group="data"}', values: 95x90}
      - {series: 'esaas_cluster_disk_used_bytes{cluster="good",tenant="t",group="data"}', values: 90x90}
      - {series: 'esaas_cluster_disk_used_bytes{cluster="off",tenant="t",group="data"}', values: 95x90}
      - {series: 'esaas_cluster_disk_size_bytes{cluster="bad",tenant="t",group="data"}', values: 100x90}
      - {series: 'esaas_cluster_disk_size_bytes{cluster="good",tenant="t",group="data"}', values: 100x90}
      - {series: 'esaas_cluster_disk_size_bytes{cluster="off",tenant="t",group="data"}', values: 100x90}
    alert_rule_test:
      - alertname: EsaasDiskAlmostFull
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, tenant: t, group: data}
            exp_annotations: {summary: 'The volumes of data are 95% full.'}
      - {alertname: EsaasDiskAlmostFull, eval_time: 1m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_filesystem_used_ratio{cluster="bad",tenant="t",group="data"}', values: 0.93x90}
      - {series: 'esaas_cluster_filesystem_used_ratio{cluster="good",tenant="t",group="data"}', values: 0.9x90}
      - {series: 'esaas_cluster_filesystem_used_ratio{cluster="off",tenant="t",group="data"}', values: 0.93x90}
    alert_rule_test:
      - alertname: EsaasFilesystemAlmostFull
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, tenant: t, group: data}
            exp_annotations: {summary: 'A file system under data is 93% full. Other tasks may share it.'}
      - {alertname: EsaasFilesystemAlmostFull, eval_time: 4m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_disk_read_bytes_total{cluster="bad",tenant="t",group="data"}', values: 0+18e9x90}
      - {series: 'esaas_cluster_disk_read_bytes_total{cluster="good",tenant="t",group="data"}', values: 0+18e9x90}
      - {series: 'esaas_cluster_disk_read_bytes_total{cluster="off",tenant="t",group="data"}', values: 0+18e9x90}
      - {series: 'esaas_cluster_disk_written_bytes_total{cluster="bad",tenant="t",group="data"}', values: 0+18e9x90}
      - {series: 'esaas_cluster_disk_written_bytes_total{cluster="good",tenant="t",group="data"}', values: 0+18e9x90}
      - {series: 'esaas_cluster_disk_written_bytes_total{cluster="off",tenant="t",group="data"}', values: 0+18e9x90}
      - {series: 'esaas_cluster_nodes{cluster="bad",tenant="t",group="data",state="joined"}', values: 2x90}
      - {series: 'esaas_cluster_nodes{cluster="good",tenant="t",group="data",state="joined"}', values: 4x90}
      - {series: 'esaas_cluster_nodes{cluster="off",tenant="t",group="data",state="joined"}', values: 2x90}
    alert_rule_test:
      - alertname: EsaasDiskIoHigh
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, group: data}
            exp_annotations: {summary: 'The disks of data transfer 300MB a second for each node.'}
      - {alertname: EsaasDiskIoHigh, eval_time: 29m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_shards{cluster="bad",tenant="t",state="unassigned"}', values: 4x90}
      - {series: 'esaas_cluster_shards{cluster="good",tenant="t",state="unassigned"}', values: 4x90}
      - {series: 'esaas_cluster_shards{cluster="off",tenant="t",state="unassigned"}', values: 4x90}
      - {series: 'esaas_cluster_conditions{cluster="bad",tenant="t",type="red"}', values: 1x90}
      - {series: 'esaas_cluster_conditions{cluster="good",tenant="t",type="red"}', values: 0x90}
      - {series: 'esaas_cluster_conditions{cluster="off",tenant="t",type="red"}', values: 1x90}
    alert_rule_test:
      - alertname: EsaasClusterRed
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, tenant: t}
            exp_annotations: {summary: 'The cluster is red: some data is unavailable. Unassigned shards: 4.'}
      - {alertname: EsaasClusterRed, eval_time: 1m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_shards{cluster="bad",tenant="t",state="unassigned"}', values: 4x90}
      - {series: 'esaas_cluster_shards{cluster="good",tenant="t",state="unassigned"}', values: 4x90}
      - {series: 'esaas_cluster_shards{cluster="off",tenant="t",state="unassigned"}', values: 4x90}
      - {series: 'esaas_cluster_conditions{cluster="bad",tenant="t",type="yellow"}', values: 1x90}
      - {series: 'esaas_cluster_conditions{cluster="good",tenant="t",type="yellow"}', values: 0x70 1x19}
      - {series: 'esaas_cluster_conditions{cluster="off",tenant="t",type="yellow"}', values: 1x90}
    alert_rule_test:
      - alertname: EsaasClusterYellow
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t}
            exp_annotations: {summary: 'The cluster has been yellow for 30 minutes. Unassigned shards: 4.'}
      - {alertname: EsaasClusterYellow, eval_time: 29m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_conditions{cluster="bad",tenant="t",type="silent"}', values: 1x90}
      - {series: 'esaas_cluster_conditions{cluster="good",tenant="t",type="silent"}', values: 0x90}
      - {series: 'esaas_cluster_conditions{cluster="off",tenant="t",type="silent"}', values: 1x90}
    alert_rule_test:
      - alertname: EsaasClusterHealthUnknown
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, tenant: t}
            exp_annotations: {summary: 'The cluster has not reported its health for 5 minutes. It may have no master.'}
      - {alertname: EsaasClusterHealthUnknown, eval_time: 4m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_last_answer_age_seconds{cluster="bad",tenant="t"}', values: 300x90}
      - {series: 'esaas_cluster_last_answer_age_seconds{cluster="good",tenant="t"}', values: 30x90}
      - {series: 'esaas_cluster_last_answer_age_seconds{cluster="off",tenant="t"}', values: 300x90}
    alert_rule_test:
      - alertname: EsaasClusterUnreachable
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, tenant: t}
            exp_annotations: {summary: 'No node has answered for 5m 0s.'}
      - {alertname: EsaasClusterUnreachable, eval_time: 1m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_nodes{cluster="bad",tenant="t",group="indexer",state="wanted"}', values: 3x90}
      - {series: 'esaas_cluster_nodes{cluster="good",tenant="t",group="indexer",state="wanted"}', values: 3x90}
      - {series: 'esaas_cluster_nodes{cluster="off",tenant="t",group="indexer",state="wanted"}', values: 3x90}
      - {series: 'esaas_cluster_nodes{cluster="bad",tenant="t",group="indexer",state="joined"}', values: 1x90}
      - {series: 'esaas_cluster_nodes{cluster="good",tenant="t",group="indexer",state="joined"}', values: 4x90}
      - {series: 'esaas_cluster_nodes{cluster="off",tenant="t",group="indexer",state="joined"}', values: 1x90}
    alert_rule_test:
      - alertname: EsaasNodesMissing
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, group: indexer}
            exp_annotations: {summary: 'The group indexer lacks 2 of its nodes or companions.'}
      - {alertname: EsaasNodesMissing, eval_time: 9m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_nodes{cluster="bad",tenant="t",group="indexer",state="wanted"}', values: 2x90}
      - {series: 'esaas_cluster_nodes{cluster="good",tenant="t",group="indexer",state="wanted"}', values: 2x90}
      - {series: 'esaas_cluster_nodes{cluster="off",tenant="t",group="indexer",state="wanted"}', values: 2x90}
      - {series: 'esaas_cluster_nodes{cluster="bad",tenant="t",group="indexer",state="joined"}', values: 0x90}
      - {series: 'esaas_cluster_nodes{cluster="good",tenant="t",group="indexer",state="joined"}', values: 1x90}
      - {series: 'esaas_cluster_nodes{cluster="off",tenant="t",group="indexer",state="joined"}', values: 0x90}
    alert_rule_test:
      - alertname: EsaasGroupDown
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, tenant: t, group: indexer}
            exp_annotations: {summary: 'The group indexer has 0 of 2 nodes or companions.'}
      - {alertname: EsaasGroupDown, eval_time: 4m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - *off
      - {series: 'esaas_cluster_conditions{cluster="bad",tenant="t",type="blocked",severity="warning",rule="drain_waits_for_shards"}', values: 1x90}
      - {series: 'esaas_cluster_conditions{cluster="good",tenant="t",type="blocked",severity="warning",rule="drain_waits_for_shards"}', values: 0x50 1x39}
      - {series: 'esaas_cluster_conditions{cluster="off",tenant="t",type="blocked",severity="warning",rule="drain_waits_for_shards"}', values: 1x90}
    alert_rule_test:
      - alertname: EsaasHeldTooLong
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, rule: drain_waits_for_shards}
            exp_annotations: {summary: 'The rule drain_waits_for_shards has blocked work for an hour. Holds: 1.'}
      - {alertname: EsaasHeldTooLong, eval_time: 59m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - {series: 'esaas_cluster_follower_lag_seconds{cluster="bad",tenant="t"}', values: 600x90}
      - {series: 'esaas_cluster_follower_lag_seconds{cluster="good",tenant="t"}', values: 20x90}
    alert_rule_test:
      - alertname: EsaasFollowerBehind
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t}
            exp_annotations: {summary: 'The follower is 10m 0s behind its source.'}
      - {alertname: EsaasFollowerBehind, eval_time: 4m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *good
      - {series: 'esaas_cluster_conditions{cluster="bad",tenant="t",type="set_aside",severity="critical",rule="planning_hung"}', values: 1x90}
      - {series: 'esaas_cluster_conditions{cluster="good",tenant="t",type="blocked",severity="warning",rule="drain_waits_for_shards"}', values: 1x90}
    alert_rule_test:
      - alertname: EsaasClusterSetAside
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, tenant: t, rule: planning_hung}
            exp_annotations: {summary: 'The controller has set the cluster aside (planning_hung): nothing heals it.'}
      - {alertname: EsaasClusterSetAside, eval_time: 30s, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'up{job="esaas"}', values: 0x90}
    alert_rule_test:
      - alertname: EsaasControllerDown
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical, job: esaas}
            exp_annotations: {summary: 'The controller has not been scraped for 2 minutes. It is down, or the token has expired.'}
  - interval: 1m
    input_series:
      - {series: 'up{job="esaas"}', values: 1x90}
    alert_rule_test:
      - {alertname: EsaasControllerDown, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'up{job="esaas"}', values: 1x90}
      - {series: 'up{job="esaas-clusters"}', values: 0x90}
    alert_rule_test:
      - alertname: EsaasClusterScrapesFail
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: 'Clusters whose metrics cannot be scraped: 1.'}
  - interval: 1m
    input_series:
      - {series: 'up{job="esaas"}', values: 1x90}
      - {series: 'up{job="esaas-clusters"}', values: 1x90}
    alert_rule_test:
      - {alertname: EsaasClusterScrapesFail, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_controller_leader_term', values: 1x80 2 3 4x7}
    alert_rule_test:
      - alertname: EsaasControllerRestarts
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: 'The controller has started 3 times in 30 minutes.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_controller_leader_term', values: 1x80 2x9}
    alert_rule_test:
      - {alertname: EsaasControllerRestarts, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_log_writable', values: 0x90}
    alert_rule_test:
      - alertname: EsaasLogNotWritable
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: 'The event log has accepted no changes for 1 minute. Check the free space of its disk.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_log_writable', values: 1x90}
    alert_rule_test:
      - {alertname: EsaasLogNotWritable, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_log_pending_events', values: 5000x90}
    alert_rule_test:
      - alertname: EsaasLogBacklog
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: '5000 events wait to be written to disk.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_log_pending_events', values: 20x90}
    alert_rule_test:
      - {alertname: EsaasLogBacklog, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_log_events_to_index', values: 700x90}
      - {series: 'esaas_log_index_rebuild_failed', values: 1x90}
    alert_rule_test:
      - alertname: EsaasLogIndexFailed
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: 'Indexing the event log failed with 700 events left.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_log_events_to_index', values: 700x90}
      - {series: 'esaas_log_index_rebuild_failed', values: 0x90}
    alert_rule_test:
      - {alertname: EsaasLogIndexFailed, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_mesos_connected', values: 0x90}
    alert_rule_test:
      - alertname: EsaasMesosDisconnected
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: 'The controller has had no Mesos master for 2 minutes. Failed nodes are not replaced.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_mesos_connected', values: 1x89 0}
    alert_rule_test:
      - {alertname: EsaasMesosDisconnected, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_platforms_disconnected', values: 1x90}
      - {series: 'esaas_mesos_connected', values: 1x90}
    alert_rule_test:
      - alertname: EsaasPlatformDisconnected
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: 'A Kubernetes has not answered for 2 minutes. Its failed nodes are not replaced. Run `esaas installation show --platforms`.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_platforms_disconnected', values: 1x90}
      - {series: 'esaas_mesos_connected', values: 0x90}
    alert_rule_test:
      - {alertname: EsaasPlatformDisconnected, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_agents_not_enforcing{what="disk"}', values: 3x90}
    alert_rule_test:
      - alertname: EsaasIsolationNotEnforced
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, what: disk}
            exp_annotations: {summary: 'Agents that do not keep tenants apart (disk): 3. Run `esaas doctor`.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_agents_not_enforcing{what="disk"}', values: 3x89 0}
    alert_rule_test:
      - {alertname: EsaasIsolationNotEnforced, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_controller_queued_commands', values: 12x90}
    alert_rule_test:
      - alertname: EsaasCommandsQueued
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: 'Changes that wait for the controller: 12.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_controller_queued_commands', values: 0x90}
    alert_rule_test:
      - {alertname: EsaasCommandsQueued, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_ledger_lines{status="missing"}', values: 2x90}
    alert_rule_test:
      - alertname: EsaasReservationsDiffer
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: 'Reservations that are missing or different in Mesos: 2.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_ledger_lines{status="missing"}', values: 0x90}
    alert_rule_test:
      - {alertname: EsaasReservationsDiffer, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_sink_lag_events{sink="audit"}', values: 80x90}
      - {series: 'esaas_sink_stalled{sink="audit"}', values: 1x90}
    alert_rule_test:
      - alertname: EsaasSinkStalled
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning, sink: audit}
            exp_annotations: {summary: 'Deliveries to the sink audit fail. It is 80 events behind.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_sink_lag_events{sink="audit"}', values: 80x90}
      - {series: 'esaas_sink_stalled{sink="audit"}', values: 0x90}
    alert_rule_test:
      - {alertname: EsaasSinkStalled, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_http_requests_total{status="5xx"}', values: 0+10x90}
      - {series: 'esaas_http_requests_total{status="2xx"}', values: 0+90x90}
    alert_rule_test:
      - alertname: EsaasApiErrors
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: '10% of the API requests fail with a server error.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_http_requests_total{status="5xx"}', values: 0+1x90}
      - {series: 'esaas_http_requests_total{status="2xx"}', values: 0+90x90}
    alert_rule_test:
      - {alertname: EsaasApiErrors, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_fleet_clusters', values: 3x12}
      - {series: 'esaas_cluster_info{cluster="good",tenant="t"}', values: _x10 1x2}
    alert_rule_test:
      - alertname: EsaasClustersNotDiscovered
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: 'Prometheus has metrics of 0 of 3 clusters. Check its service discovery.'}
      - {alertname: EsaasClustersNotDiscovered, eval_time: 12m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_ha_has_leader', values: 0x90}
    alert_rule_test:
      - alertname: EsaasNoLeader
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: 'No controller has led for 1 minute. Check Kafka, and run `esaas installation show --controllers`.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_ha_has_leader', values: 0x89 1}
    alert_rule_test:
      - {alertname: EsaasNoLeader, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_ha_halted{instance="a"}', values: 0x9 1}
      - {series: 'esaas_ha_halted{instance="b"}', values: 0x10}
    alert_rule_test:
      - {alertname: EsaasLogInDanger, eval_time: 9m, exp_alerts: []}
      - alertname: EsaasLogInDanger
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: 'Kafka has lost part of the event log, or its settings let it. Nothing is written. Run `esaas installation show --controllers`, then `esaas log refill`.'}

  - interval: 1m
    input_series:
      - {series: 'esaas_ha_standbys', values: 0x90}
    alert_rule_test:
      - alertname: EsaasNoStandby
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: 'No standby could take over from the leader. Run `esaas installation show --controllers`.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_ha_standbys', values: 1x90}
    alert_rule_test:
      - {alertname: EsaasNoStandby, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_ha_lag_seconds', values: 45x90}
      - {series: 'esaas_ha_has_leader', values: 1x90}
    alert_rule_test:
      - alertname: EsaasStandbyLags
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: 'A standby is 45 seconds behind the leader.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_ha_lag_seconds', values: 0.4x90}
      - {series: 'esaas_ha_has_leader', values: 1x90}
    alert_rule_test:
      - {alertname: EsaasStandbyLags, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_ha_plan_differences', values: 0x79 1x10}
    alert_rule_test:
      - alertname: EsaasPlansDiffer
        eval_time: 90m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: 'A standby would act otherwise than the leader. See the events of the kind plan_differed.'}
  - interval: 1m
    input_series:
      - {series: 'esaas_ha_plan_differences', values: 1x90}
    alert_rule_test:
      - {alertname: EsaasPlansDiffer, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'esaas_cluster_serving{cluster="bad",tenant="t"}', values: 1x90}
      - {series: 'esaas_cluster_conditions{cluster="bad",tenant="t",type="transfer_stalled",severity="warning"}', values: 1x60}
      - {series: 'esaas_cluster_conditions{cluster="bad",tenant="t",type="alert",severity="warning"}', values: 1x90}
      - {series: 'esaas_cluster_conditions{cluster="bad",tenant="t",type="waiting",severity="info",rule="frozen"}', values: 1x90}
      - {series: 'esaas_conditions{type="campaign_paused",severity="warning",subject="campaign"}', values: 2x60}
      - {series: 'esaas_conditions{type="backup_failed",severity="warning",subject="service"}', values: 1x60}
      - {series: 'esaas_conditions{type="alert",severity="warning",subject="service"}', values: 1x90}
    alert_rule_test:
      - alertname: EsaasClusterNeedsAttention
        eval_time: 60m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, type: transfer_stalled}
            exp_annotations: {summary: 'The condition transfer_stalled has lasted for 30 minutes.'}
      - {alertname: EsaasClusterNeedsAttention, eval_time: 90m, exp_alerts: []}
      - alertname: EsaasCampaignPaused
        eval_time: 60m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: 'Campaigns that are paused: 2.'}
      - {alertname: EsaasCampaignPaused, eval_time: 90m, exp_alerts: []}
      - alertname: EsaasServiceNeedsAttention
        eval_time: 60m
        exp_alerts:
          - exp_labels: {severity: warning, type: backup_failed}
            exp_annotations: {summary: 'The condition backup_failed has lasted for 10 minutes.'}
      - {alertname: EsaasServiceNeedsAttention, eval_time: 90m, exp_alerts: []}
      - {alertname: EsaasHeldTooLong, eval_time: 90m, exp_alerts: []}

  - interval: 1m
    input_series:
      - *bad
      - *bad_reads
      - {series: 'esaas_cluster_conditions{cluster="bad",tenant="t",type="messages_lost",severity="warning"}', values: _x4 1x20}
      - {series: 'esaas_cluster_conditions{cluster="bad",tenant="t",type="messages_rejected",severity="warning"}', values: _x4 1x20}
      - {series: 'esaas_cluster_conditions{cluster="bad",tenant="t",type="indexer_stalled",severity="warning"}', values: 1x25}
      - {series: 'esaas_cluster_query_matches{cluster="bad",tenant="t",query="errors"}', values: 10x4 11x20}
      - {series: 'esaas_cluster_query_limit{cluster="bad",tenant="t",query="errors"}', values: 10x25}
    alert_rule_test:
      - alertname: EsaasMessagesLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, tenant: t, type: messages_lost}
            exp_annotations: {summary: 'Kafka has dropped messages that an indexer had not read.'}
      - {alertname: EsaasMessagesLost, eval_time: 1m, exp_alerts: []}
      - alertname: EsaasMessagesRejected
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, type: messages_rejected}
            exp_annotations: {summary: 'An indexer has rejected messages.'}
      - {alertname: EsaasMessagesRejected, eval_time: 1m, exp_alerts: []}
      - alertname: EsaasIndexerStalled
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, tenant: t, type: indexer_stalled}
            exp_annotations: {summary: 'An indexer has been stalled for 5 minutes.'}
      - {alertname: EsaasIndexerStalled, eval_time: 1m, exp_alerts: []}
      - alertname: EsaasQueryAboveLimit
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, tenant: t, query: errors}
            exp_annotations: {summary: 'The query errors matches 11 recent documents.'}
      - {alertname: EsaasQueryAboveLimit, eval_time: 1m, exp_alerts: []}

# Prometheus alerts for ESaaS. manual/metrics.md describes the metrics; the job names are those of prometheus.yml.
# esaas files an alert under its label `cluster`. Clusters that are forming, suspended or being deleted raise none.
groups:
  - name: esaas-latency
    rules:
      - alert: EsaasKafkaLagHigh
        expr: |
          esaas_cluster_kafka_lag_messages > 10000
          and on (cluster, group) esaas_cluster_kafka_reading == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'The indexers of {{ $labels.group }} are {{ $value | printf "%.0f" }} messages behind Kafka.'
      - alert: EsaasKafkaLagUnknown
        expr: |
          esaas_cluster_kafka_up == 0
          and on (cluster, group) esaas_cluster_kafka_reading == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The Kafka lag of {{ $labels.group }} has been unreadable for 5 minutes.'
      # The lower bound on the rate keeps one slow request to an idle cluster from firing this.
      - alert: EsaasSearchLatencyHigh
        expr: |
          rate(esaas_cluster_search_seconds_total[5m]) / (rate(esaas_cluster_searches_total[5m]) > 0.1) > 1
          and on (cluster) esaas_cluster_serving == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'A query on a shard of {{ $labels.group }} takes {{ $value | humanizeDuration }} on average.'
      - alert: EsaasIndexingLatencyHigh
        expr: |
          rate(esaas_cluster_indexing_seconds_total[5m]) / (rate(esaas_cluster_indexed_documents_total[5m]) > 0.1) > 0.1
          and on (cluster) esaas_cluster_serving == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Indexing a document on {{ $labels.group }} takes {{ $value | humanizeDuration }} on average.'

  - name: esaas-traffic
    rules:
      - alert: EsaasSearchTrafficSurge
        expr: |
          sum by (cluster, tenant) (rate(esaas_cluster_searches_total[5m])) > 100
          > 5 * sum by (cluster, tenant) (rate(esaas_cluster_searches_total[1h] offset 30m))
          and on (cluster) esaas_cluster_serving == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Shards answer {{ $value | printf "%.0f" }} queries a second, over 5 times the earlier rate.'
      - alert: EsaasIndexingStopped
        expr: |
          sum by (cluster, tenant) (rate(esaas_cluster_indexed_documents_total[1h] offset 30m)) > 10
          and sum by (cluster, tenant) (rate(esaas_cluster_indexed_documents_total[5m])) == 0
          and on (cluster) esaas_cluster_serving == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Indexing has stopped. It ran at {{ $value | printf "%.0f" }} documents a second before.'
      - alert: EsaasKafkaConsumptionStopped
        expr: |
          esaas_cluster_kafka_lag_messages > 0
          and rate(esaas_cluster_kafka_consumed_messages_total[5m]) == 0
          and on (cluster, group) esaas_cluster_kafka_reading == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'The indexers of {{ $labels.group }} consume nothing while {{ $value | printf "%.0f" }} messages wait.'

  - name: esaas-errors
    rules:
      - alert: EsaasMessagesLost
        expr: |
          esaas_cluster_conditions{type="messages_lost"} > 0
          and on (cluster) esaas_cluster_kafka_reading == 1
        labels: {severity: critical}
        annotations:
          summary: 'Kafka has dropped messages that an indexer had not read.'
      - alert: EsaasIndexerStalled
        expr: |
          esaas_cluster_conditions{type="indexer_stalled"} > 0
          and on (cluster) esaas_cluster_kafka_reading == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'An indexer has been stalled for 5 minutes.'
      - alert: EsaasMessagesRejected
        expr: |
          esaas_cluster_conditions{type="messages_rejected"} > 0
          and on (cluster) esaas_cluster_kafka_reading == 1
        labels: {severity: warning}
        annotations:
          summary: 'An indexer has rejected messages.'
      - alert: EsaasQueryAboveLimit
        expr: |
          esaas_cluster_query_matches > on (cluster, tenant, query) esaas_cluster_query_limit
          and on (cluster) esaas_cluster_serving == 1
        labels: {severity: warning}
        annotations:
          summary: 'The query {{ $labels.query }} matches {{ $value | printf "%.0f" }} recent documents.'
      - alert: EsaasRequestsRejected
        expr: |
          60 * rate(esaas_cluster_rejections_total[2m]) >= 1
          and on (cluster) esaas_cluster_serving == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The {{ $labels.pool }} pool of {{ $labels.group }} rejects {{ $value | printf "%.0f" }} requests a minute.'
      - alert: EsaasOperationFailed
        expr: |
          increase(esaas_cluster_operations_failed_total[15m]) > 0
          and on (cluster) esaas_cluster_serving == 1
        labels: {severity: warning}
        annotations:
          summary: 'Operations that failed in the last 15 minutes: {{ $value | printf "%.0f" }}.'

  - name: esaas-saturation
    rules:
      - alert: EsaasCpuHigh
        expr: |
          rate(esaas_cluster_cpu_seconds_total[5m]) / (esaas_cluster_cpu_reserved_cores > 0) > 0.9
          and on (cluster) esaas_cluster_serving == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The nodes of {{ $labels.group }} use {{ $value | humanizePercentage }} of their reserved CPU.'
      - alert: EsaasHeapHigh
        expr: |
          esaas_cluster_heap_used_bytes / (esaas_cluster_heap_max_bytes > 0) > 0.9
          and on (cluster) esaas_cluster_serving == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The nodes of {{ $labels.group }} use {{ $value | humanizePercentage }} of their heap.'
      - alert: EsaasDiskHigh
        expr: |
          esaas_cluster_disk_used_bytes / (esaas_cluster_disk_size_bytes > 0) > 0.8
          and on (cluster) esaas_cluster_serving == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The volumes of {{ $labels.group }} are {{ $value | humanizePercentage }} full.'
      - alert: EsaasDiskAlmostFull
        expr: |
          esaas_cluster_disk_used_bytes / (esaas_cluster_disk_size_bytes > 0) > 0.9
          and on (cluster) esaas_cluster_serving == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'The volumes of {{ $labels.group }} are {{ $value | humanizePercentage }} full.'
      - alert: EsaasFilesystemAlmostFull
        expr: |
          esaas_cluster_filesystem_used_ratio > 0.9
          and on (cluster) esaas_cluster_serving == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'A file system under {{ $labels.group }} is {{ $value | humanizePercentage }} full. Other tasks may share it.'
      # Set the limit to what your devices sustain.
      - alert: EsaasDiskIoHigh
        expr: |
          (rate(esaas_cluster_disk_read_bytes_total[5m]) + rate(esaas_cluster_disk_written_bytes_total[5m]))
          / ignoring (state) (esaas_cluster_nodes{state="joined"} > 0) > 200e6
          and on (cluster) esaas_cluster_serving == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: 'The disks of {{ $labels.group }} transfer {{ $value | humanize }}B a second for each node.'

  - name: esaas-health
    rules:
      - alert: EsaasClusterRed
        expr: |
          max by (cluster, tenant) (esaas_cluster_shards{state="unassigned"})
          and on (cluster) esaas_cluster_conditions{type="red"} > 0
          and on (cluster) esaas_cluster_serving == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'The cluster is red: some data is unavailable. Unassigned shards: {{ $value | printf "%.0f" }}.'
      - alert: EsaasClusterYellow
        expr: |
          max by (cluster, tenant) (esaas_cluster_shards{state="unassigned"})
          and on (cluster) esaas_cluster_conditions{type="yellow"} > 0
          and on (cluster) esaas_cluster_serving == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: 'The cluster has been yellow for 30 minutes. Unassigned shards: {{ $value | printf "%.0f" }}.'
      - alert: EsaasClusterHealthUnknown
        expr: |
          max by (cluster, tenant) (esaas_cluster_conditions{type="silent"}) > 0
          and on (cluster) esaas_cluster_serving == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'The cluster has not reported its health for 5 minutes. It may have no master.'
      # Keep the limit well above monitoring.interval_s.
      - alert: EsaasClusterUnreachable
        expr: |
          esaas_cluster_last_answer_age_seconds > 120
          and on (cluster) esaas_cluster_serving == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'No node has answered for {{ $value | humanizeDuration }}.'
      - alert: EsaasNodesMissing
        expr: |
          esaas_cluster_nodes{state="wanted"} - ignoring (state) esaas_cluster_nodes{state="joined"} > 0
          and on (cluster) esaas_cluster_serving == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The group {{ $labels.group }} lacks {{ $value | printf "%.0f" }} of its nodes or companions.'
      - alert: EsaasGroupDown
        expr: |
          sum without (state) (esaas_cluster_nodes{state="wanted"}) > 0
          and ignoring (state) esaas_cluster_nodes{state="joined"} == 0
          and on (cluster) esaas_cluster_serving == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'The group {{ $labels.group }} has 0 of {{ $value | printf "%.0f" }} nodes or companions.'
      - alert: EsaasFollowerBehind
        expr: |
          esaas_cluster_follower_lag_seconds > 300
          and on (cluster) esaas_cluster_serving == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The follower is {{ $value | humanizeDuration }} behind its source.'
      - alert: EsaasClusterSetAside
        expr: |
          sum without (type, severity) (esaas_cluster_conditions{type="set_aside"}) > 0
          and on (cluster) esaas_cluster_serving == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'The controller has set the cluster aside ({{ $labels.rule }}): nothing heals it.'
      - alert: EsaasHeldTooLong
        expr: |
          sum without (type, severity) (esaas_cluster_conditions{rule!="", severity!="info"}) > 0
          and on (cluster) esaas_cluster_serving == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'The rule {{ $labels.rule }} has blocked work for an hour. Holds: {{ $value | printf "%.0f" }}.'
      # For every type without a rule of its own. An alert is a condition too, and must not keep itself firing.
      - alert: EsaasClusterNeedsAttention
        expr: |
          sum by (cluster, tenant, type) (esaas_cluster_conditions{severity!="info", rule="",
            type!~"alert|red|yellow|silent|node_down|scaling_advised|messages_lost|messages_rejected|indexer_stalled|query_above_limit"}) > 0
          and on (cluster) esaas_cluster_serving == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: 'The condition {{ $labels.type }} has lasted for 30 minutes.'

  - name: esaas-controller
    rules:
      - alert: EsaasCampaignPaused
        expr: sum(esaas_conditions{type="campaign_paused"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Campaigns that are paused: {{ $value | printf "%.0f" }}.'
      - alert: EsaasServiceNeedsAttention
        expr: |
          sum by (type) (esaas_conditions{severity!="info", subject!="cluster",
            type!~"alert|campaign_paused|log_unwritable|platform_disconnected|no_standby|sink_stalled|unsafe_setup"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The condition {{ $labels.type }} has lasted for 10 minutes.'
      # The controller cannot receive this alert or EsaasLogNotWritable: give Alertmanager a second receiver.
      - alert: EsaasControllerDown
        expr: up{job="esaas"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'The controller has not been scraped for 2 minutes. It is down, or the token has expired.'
      - alert: EsaasClusterScrapesFail
        expr: count(up{job="esaas-clusters"} == 0) and on () up{job="esaas"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Clusters whose metrics cannot be scraped: {{ $value | printf "%.0f" }}.'
      - alert: EsaasClustersNotDiscovered
        expr: esaas_fleet_clusters > 0 unless on () esaas_cluster_info
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'Prometheus has metrics of 0 of {{ $value | printf "%.0f" }} clusters. Check its service discovery.'
      - alert: EsaasControllerRestarts
        expr: changes(esaas_controller_leader_term[30m]) >= 3
        labels: {severity: warning}
        annotations:
          summary: 'The controller has started {{ $value | printf "%.0f" }} times in 30 minutes.'
      - alert: EsaasLogNotWritable
        expr: esaas_log_writable == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'The event log has accepted no changes for 1 minute. Check the free space of its disk.'
      - alert: EsaasLogBacklog
        expr: esaas_log_pending_events > 1000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | printf "%.0f" }} events wait to be written to disk.'
      - alert: EsaasLogIndexFailed
        expr: esaas_log_events_to_index and esaas_log_index_rebuild_failed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Indexing the event log failed with {{ $value | printf "%.0f" }} events left.'
      - alert: EsaasMesosDisconnected
        expr: esaas_mesos_connected == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'The controller has had no Mesos master for 2 minutes. Failed nodes are not replaced.'
      - alert: EsaasPlatformDisconnected
        expr: esaas_platforms_disconnected > 0 unless esaas_mesos_connected == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'A Kubernetes has not answered for 2 minutes. Its failed nodes are not replaced. Run `esaas installation show --platforms`.'
      - alert: EsaasIsolationNotEnforced
        expr: esaas_agents_not_enforcing > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: 'Agents that do not keep tenants apart ({{ $labels.what }}): {{ $value | printf "%.0f" }}. Run `esaas doctor`.'
      - alert: EsaasNoLeader
        expr: max(esaas_ha_has_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'No controller has led for 1 minute. Check Kafka, and run `esaas installation show --controllers`.'
      - alert: EsaasLogInDanger
        expr: max(esaas_ha_halted) == 1
        labels: {severity: critical}
        annotations:
          summary: 'Kafka has lost part of the event log, or its settings let it. Nothing is written. Run `esaas installation show --controllers`, then `esaas log refill`.'
      - alert: EsaasNoStandby
        expr: max(esaas_ha_standbys) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'No standby could take over from the leader. Run `esaas installation show --controllers`.'
      - alert: EsaasStandbyLags
        expr: esaas_ha_lag_seconds > 30 and on () max(esaas_ha_has_leader) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'A standby is {{ $value | printf "%.0f" }} seconds behind the leader.'
      - alert: EsaasPlansDiffer
        expr: delta(esaas_ha_plan_differences[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: 'A standby would act otherwise than the leader. See the events of the kind plan_differed.'
      - alert: EsaasCommandsQueued
        expr: esaas_controller_queued_commands > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Changes that wait for the controller: {{ $value | printf "%.0f" }}.'
      - alert: EsaasReservationsDiffer
        expr: sum without (status) (esaas_ledger_lines{status=~"missing|differs"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Reservations that are missing or different in Mesos: {{ $value | printf "%.0f" }}.'
      - alert: EsaasSinkStalled
        expr: esaas_sink_lag_events and esaas_sink_stalled == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Deliveries to the sink {{ $labels.sink }} fail. It is {{ $value | printf "%.0f" }} events behind.'
      - alert: EsaasApiErrors
        expr: sum(rate(esaas_http_requests_total{status="5xx"}[5m])) / sum(rate(esaas_http_requests_total[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanizePercentage }} of the API requests fail with a server error.'

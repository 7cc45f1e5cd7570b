# An example for /etc/prometheus/prometheus.yml. Prometheus and Alertmanager share one token, which their user must be able to read:
#   esaas token create viewer --service alertmanager --out /etc/prometheus/esaas-token
# It expires after 90 days unless --expires-at says otherwise.
global:
  scrape_interval: 30s  # as monitoring.interval_s
  evaluation_interval: 30s

rule_files:
  - /usr/share/esaas/monitoring/esaas.rules.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ['127.0.0.1:9093']

scrape_configs:
  # The controller itself.
  - job_name: esaas
    params:
      clusters: [none]
    authorization:
      credentials_file: /etc/prometheus/esaas-token
    static_configs:
      - targets: ['127.0.0.1:9080']

  # One target for each cluster, all served by the controller.
  - job_name: esaas-clusters
    authorization:
      credentials_file: /etc/prometheus/esaas-token
    http_sd_configs:
      - url: http://127.0.0.1:9080/v1/metrics/targets
        refresh_interval: 30s
        authorization:
          type: Bearer  # Prometheus 2.42 has no default for it here
          credentials_file: /etc/prometheus/esaas-token

# An example for /etc/prometheus/alertmanager.yml; prometheus.yml says how to issue the token.
# Add your pager or mail to the receiver: esaas cannot record that it is down, or that its log is full.
route:
  receiver: esaas
  group_by: [cluster, alertname]
  group_wait: 30s
  group_interval: 30s
  repeat_interval: 1h

receivers:
  - name: esaas
    webhook_configs:
      - url: http://127.0.0.1:9080/v1/alerts
        send_resolved: true
        max_alerts: 100
        http_config:
          authorization:
            credentials_file: /etc/prometheus/esaas-token

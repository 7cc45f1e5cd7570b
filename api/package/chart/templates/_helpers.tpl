{{/* Objects without a namespace need names that no other release has. */}}
{{- define "esaas.globalName" -}}
{{ .Release.Namespace }}-{{ .Release.Name }}
{{- end }}

{{- define "esaas.labels" -}}
app.kubernetes.io/name: esaas
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* Texts, whole numbers, flags and lists are the same in JSON and in TOML. */}}
{{- define "esaas.keys" -}}
{{- range $key, $value := . }}
{{ $key }} = {{ toJson $value }}
{{- end }}
{{- end }}

{{- define "esaas.config" -}}
data_dir = "/var/lib/esaas/data"

[http]
listen = "0.0.0.0:9080"
{{- if .Values.tlsSecret }}
[http.tls]
certificate_file = "/etc/esaas/tls/tls.crt"
key_file = "/etc/esaas/tls/tls.key"
{{- else if .Values.plainHttp }}
allow_plain_remote = true
{{- else }}
{{- fail "set tlsSecret, or plainHttp=true" }}
{{- end }}

[[kubernetes]]
{{- $own := dict "namespace_prefix" .Values.namespacePrefix "controller_namespace" .Release.Namespace }}
{{- if (.Values.clusterLoadBalancers).enabled }}
{{- $marks := list }}
{{- range $key, $value := .Values.clusterLoadBalancers.annotations }}
{{- $marks = append $marks (printf "%s=%v" $key $value) }}
{{- end }}
{{- $own = merge $own (dict "cluster_load_balancers" true "cluster_service_annotations" $marks) }}
{{- end }}
{{- include "esaas.keys" (merge $own .Values.platform (dict "image" (required "set image" .Values.image))) }}
{{- if gt (int .Values.controllers) 1 }}
{{- if not (and .Values.filesSecret .Values.kafka) }}
{{- fail "several controllers need kafka.brokers, and a filesSecret with ha.key" }}
{{- end }}

[ha]
name = "@POD_NAME@"
key_file = "/etc/esaas/secrets/ha.key"
{{- if .Values.tlsSecret }}
url = "https://@POD_NAME@.{{ .Release.Name }}-peers.{{ .Release.Namespace }}.svc:9080"
ca_file = "/etc/esaas/tls/ca.crt"
{{- else }}
url = "http://@POD_IP@:9080"
{{- end }}
{{- include "esaas.keys" .Values.ha }}
[ha.kafka]
{{- include "esaas.keys" .Values.kafka }}
{{- end }}

{{ required "config needs at least one engine" .Values.config }}
{{- end }}

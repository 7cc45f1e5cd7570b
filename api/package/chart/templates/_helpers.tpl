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

{{/* Not empty if there is a volume for backups. An upgrade adds none unasked. */}}
{{- define "esaas.backsUp" -}}
{{- $backup := .Values.backup | default dict }}
{{- if or (ne (int .Values.controllers) 1) (not $backup) }}
{{- else if hasKey $backup "enabled" }}
{{- if $backup.enabled }}yes{{ end }}
{{- else if regexMatch `(?m)^\s*\[backup\]` .Values.config }}
{{- else if or .Release.IsInstall (lookup "v1" "PersistentVolumeClaim" .Release.Namespace (print "backup-" .Release.Name)) }}yes
{{- end }}
{{- end }}

{{/* A JSON list. */}}
{{- define "esaas.claims" -}}
{{- $names := list (print "backup-" .Release.Name) }}
{{- range $number := until (int .Values.controllers) }}
{{- $names = append $names (printf "data-%s-%d" $.Release.Name $number) }}
{{- end }}
{{- toJson $names }}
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
{{- $_ := set $own "controller_claims" (include "esaas.claims" . | fromJsonArray) }}
{{- if eq (int .Values.controllers) 1 }}
{{- $_ := set $own "controller_machine" "@NODE_NAME@" }}
{{- end }}
{{- with .Values.overlay }}
{{- $_ := set $own "overlay" (toJson .) }}
{{- end }}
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
{{- if include "esaas.backsUp" . }}

[backup]
directory = "/var/backups/esaas/log"
period_s = {{ .Values.backup.periodSeconds | default 3600 | int }}
keep = {{ .Values.backup.keep | default 7 | int }}
with_secrets = true
{{- end }}

{{ required "config needs at least one engine" .Values.config }}
{{- end }}

{{- if .Values.controllers }}
{{- range $suffix := list "" "-peers" }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}{{ $suffix }}
  labels: {{- include "esaas.labels" $ | nindent 4 }}
spec:
  {{- if $suffix }}
  clusterIP: None
  publishNotReadyAddresses: true
  {{- end }}
  selector: {{- include "esaas.labels" $ | nindent 4 }}
  ports:
    - {name: api, port: 9080}
{{- end }}
{{- end }}

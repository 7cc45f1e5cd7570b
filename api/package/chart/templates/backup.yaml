{{- if include "esaas.backsUp" . }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backup-{{ .Release.Name }}
  labels: {{- include "esaas.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: {{ .Values.backup.size | default "20Gi" }} }
  {{- with .Values.backup.storageClass | default .Values.volume.storageClass }}
  storageClassName: {{ . }}
  {{- end }}
{{- end }}

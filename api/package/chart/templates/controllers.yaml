{{- if .Values.controllers }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "esaas.labels" . | nindent 4 }}
data:
  esaas.toml: | {{- include "esaas.config" . | nindent 4 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "esaas.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.controllers }}
  serviceName: {{ .Release.Name }}-peers
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "esaas.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "esaas.labels" . | fromYaml) (.Values.podLabels | default dict) | toYaml | nindent 8 }}
      annotations:
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
        esaas/configuration: {{ include "esaas.config" . | sha256sum }}
    spec:
      serviceAccountName: {{ .Release.Name }}
      enableServiceLinks: false
      {{- /* `helm upgrade --reuse-values` gives an older release none of the newer defaults. */}}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds | default 3600 | int }}
      {{- $ids := ternary .Values.podSecurityContext (dict "runAsUser" 1000 "runAsGroup" 1000 "fsGroup" 1000) (hasKey .Values "podSecurityContext") }}
      {{- $restricted := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") }}
      securityContext: {{ mergeOverwrite $restricted ($ids | default dict) | toJson }}
      {{- range $key := list "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
      {{- with get $.Values $key }}
      {{ $key }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "esaas.labels" . | nindent 14 }}
      containers:
        - name: esaas
          image: {{ .Values.image | quote }}
          {{- with .Values.imagePullPolicy }}
          imagePullPolicy: {{ . }}
          {{- end }}
          command:
            - sh
            - -ec
            - >-
              sed "s/@POD_NAME@/$POD_NAME/; s/@POD_IP@/$POD_IP/; s/@NODE_NAME@/$NODE_NAME/" /etc/esaas/config/esaas.toml > /tmp/esaas.toml;
              {{- if include "esaas.backsUp" . }}
              if [ ! -e /var/lib/esaas/data ] && [ -n "$(ls /var/backups/esaas/log 2>/dev/null)" ]; then
              echo "The volume has no log, but there are backups. If the former volume still exists, its log is newer: bind the claim to it.";
              echo "To restore the newest backup instead: kubectl exec --namespace {{ .Release.Namespace }} $POD_NAME -- touch /tmp/restore";
              trap 'exit 1' TERM; until [ -e /tmp/restore ]; do sleep 1; done;
              rm -rf /var/lib/esaas/restored;
              esaas backup restore --backups /var/backups/esaas/log --data-dir /var/lib/esaas/restored;
              mv /var/lib/esaas/restored /var/lib/esaas/data; fi;
              {{- end }}
              exec esaas serve --config /tmp/esaas.toml
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            {{- with .Values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - {name: api, containerPort: 9080}
          {{- $scheme := ternary "HTTP" "HTTPS" (empty .Values.tlsSecret) }}
          # No liveness probe: a controller that is stuck ends by itself.
          readinessProbe:
            httpGet: {path: /readyz, port: api, scheme: {{ $scheme }} }
            periodSeconds: 2
          resources: {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/esaas}
            - {name: config, mountPath: /etc/esaas/config}
            - {name: tmp, mountPath: /tmp}
            {{- if include "esaas.backsUp" . }}
            - {name: backup, mountPath: /var/backups/esaas}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
            {{- if .Values.tlsSecret }}
            - {name: tls, mountPath: /etc/esaas/tls}
            {{- end }}
            {{- if .Values.filesSecret }}
            - {name: files, mountPath: /etc/esaas/secrets}
            {{- end }}
      volumes:
        - {name: config, configMap: {name: {{ .Release.Name }} } }
        - {name: tmp, emptyDir: {} }
        {{- if include "esaas.backsUp" . }}
        - {name: backup, persistentVolumeClaim: {claimName: backup-{{ .Release.Name }} } }
        {{- end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
        {{- with .Values.tlsSecret }}
        - {name: tls, secret: {secretName: {{ . }} } }
        {{- end }}
        {{- with .Values.filesSecret }}
        - {name: files, secret: {secretName: {{ . }} } }
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: {{ .Values.volume.size }} }
        {{- with .Values.volume.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
{{- if gt (int .Values.controllers) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "esaas.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "esaas.labels" . | nindent 6 }}
{{- end }}
{{- end }}

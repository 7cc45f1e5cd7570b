# A role cannot name namespaces by a prefix, and tenants come and go.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "esaas.globalName" . }}
  labels: {{- include "esaas.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: ["", policy, networking.k8s.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE, DELETE]
        resources: ["*", pods/eviction]
  matchConditions:
    - name: is-the-controller
      expression: request.userInfo.username == "system:serviceaccount:{{ .Release.Namespace }}:{{ .Release.Name }}"
  variables:
    - {name: prefix, expression: '"{{ .Values.namespacePrefix }}-"'}
    - {name: kind, expression: request.resource.resource}
  validations:
    - message: it creates only restricted namespaces with its prefix
      expression: >-
        variables.kind != "namespaces" || (object.metadata.name.startsWith(variables.prefix) &&
          object.metadata.?labels[?"pod-security.kubernetes.io/enforce"].orValue("") == "restricted")
    - message: it changes only the namespaces that it has created
      expression: variables.kind != "namespaces" || oldObject == null || oldObject.metadata.?labels[?"esaas/installation"].hasValue()
    - message: it changes only the volumes of its tenants, and retains its own
      expression: >-
        variables.kind != "persistentvolumes" || (
          oldObject.spec.?claimRef.?namespace.orValue("") == "{{ .Release.Namespace }}" &&
          oldObject.spec.claimRef.name in {{ include "esaas.claims" . }} && object.spec.claimRef == oldObject.spec.claimRef &&
          object.metadata.?labels == oldObject.metadata.?labels && object.spec.persistentVolumeReclaimPolicy == "Retain") || (
          (oldObject.spec.?claimRef.?namespace.orValue("").startsWith(variables.prefix) ||
            oldObject.metadata.?labels[?"esaas/installation"].hasValue()) &&
          object.spec.?claimRef.?namespace.orValue(variables.prefix).startsWith(variables.prefix))
    - message: it replaces only its own Secrets
      expression: variables.kind != "secrets" || request.operation != "UPDATE" || oldObject.metadata.?labels[?"esaas/installation"].hasValue()
    - message: it writes only in the namespaces of its tenants
      expression: >-
        variables.kind in ["namespaces", "persistentvolumes"] || (request.namespace.startsWith(variables.prefix) &&
          "esaas/installation" in namespaceObject.metadata.labels)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "esaas.globalName" . }}
  labels: {{- include "esaas.labels" . | nindent 4 }}
spec:
  policyName: {{ include "esaas.globalName" . }}
  validationActions: [Deny]

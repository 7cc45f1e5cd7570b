# The image that api/package/Containerfile builds, in your registry. Required unless controllers is 0.
image: ""

# 1: the log is on a volume. 2 or more: it is in Kafka. 0: only the account, for a controller outside of Kubernetes.
controllers: 1

# Tenants have the namespaces PREFIX-TENANT. The account can write nowhere else.
namespacePrefix: esaas

# Whether each cluster's own Service is a LoadBalancer, and its annotations. Clouds make it public unless one says otherwise.
clusterLoadBalancers:
  enabled: false
  annotations: {}

# Further keys of [[kubernetes]], such as storage_class.
platform: {}

# Merged into the Pods, claims, Services and namespaces of tenants: see "House rules" in the manual's kubernetes.md.
overlay: {}

# Further tables of the configuration, as TOML: at least one engine.
config: ""

# A Secret with tls.crt and tls.key. With several controllers it also has ca.crt, and names *.RELEASE-peers.NAMESPACE.svc.
tlsSecret: ""
# Without one, tokens and passwords cross the Pods' network unencrypted, which has to be asked for.
plainHttp: false

# A Secret whose files are at /etc/esaas/secrets. With several controllers it has ha.key: openssl rand -hex 32.
filesSecret: ""

# The keys of [ha] and of [ha.kafka], without name, url and key_file.
ha: {}
kafka: {}

# Of each controller. It gets the reclaim policy Retain.
volume:
  size: 20Gi
  storageClass: ""

# A second volume with backups of the log and its secrets, for a single controller. A controller whose own volume is empty offers to
# restore the newest. It is on for new releases, unless config has a table [backup]; set enabled to true or false to decide.
backup:
  size: 20Gi
  storageClass: ""
  periodSeconds: 3600
  keep: 7

# When its machine is drained, a single controller runs on until the nodes there have stopped or moved, for at most so long.
terminationGracePeriodSeconds: 3600

# Of the controllers' Pods, as in other charts. On OpenShift, set the three ids to null.
resources:
  requests: {cpu: 250m, memory: 512Mi}
podSecurityContext:
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
imagePullPolicy: ""
imagePullSecrets: []
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
podLabels: {}
podAnnotations: {}
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
serviceAccount:
  annotations: {}

undone:
  type: object
  properties:
    undoes: {type: string}
    operations: {type: array, items: {type: string}, description: That take it back}
    changes: {type: array, items: {type: string}, description: In plain sentences}
    requests: {type: array, items: {$ref: '#/components/schemas/model.Request'}, description: Of a dry run}
node_group:
  type: object
  additionalProperties: false
  required: [name, roles, count, resources]
  properties:
    name: {type: string}
    roles:
      type: array
      items: {type: string, enum: [master, data, hot, warm, cold, coordinating, proxy, kibana]}
      description: >-
        coordinating stands alone: such nodes are neither master nor data. They take requests, keep nothing, and
        have transient places, which nothing is reserved for and which end with their task. So do proxy and kibana:
        they are no Elasticsearch, and their groups have these names
    preemptible:
      type: boolean
      description: >-
        Only for coordinating groups and Kibana. The nodes take revocable processors and memory where agents lend them, else
        ordinary ones, and are placed anew when Mesos takes them back
    count: {type: integer, minimum: 0, description: 0 for a companion only}
    settings: {type: array, maxItems: 256, items: {$ref: '#/components/schemas/setting'}}
    version: {type: string, description: 'Of a companion''s program; empty, the one for the cluster''s version'}
    resources: {$ref: '#/components/schemas/resources'}
    constraints: {type: array, maxItems: 32, items: {$ref: '#/components/schemas/constraint'}}
    disk_type:
      type: string
      maxLength: 63
      description: >-
        The disk of the volume: empty for the root disk, else path, mount or the profile of a disk that agents
        announce. A mount disk is taken whole, and disk_mib is the least it has
create_request:
  type: object
  additionalProperties: false
  required: [name, spec]
  properties:
    name: {type: string}
    tenant: {type: string, description: Else the token's}
    spec:
      type: object
      additionalProperties: false
      required: [version, node_groups]
      properties:
        version: {type: string}
        node_groups: {type: array, items: {$ref: '#/components/schemas/node_group'}}
        security: {type: boolean, description: 'TLS, users and roles; default: on if the engine has them'}
        plugins: {type: array, maxItems: 32, items: {$ref: '#/components/schemas/plugin'}}
        access: {type: object}
        policies: {$ref: '#/components/schemas/policies'}
        lifecycle: {type: object, additionalProperties: false, properties: {rules: {$ref: '#/components/schemas/lifecycle_rules'}}}
    labels: {type: array, items: {$ref: '#/components/schemas/label_pair'}}
override:
  type: object
  additionalProperties: false
  required: [rule, why]
  properties:
    rule: {type: string, description: 'Name of a rule that blocks now'}
    node: {type: string, description: "Empty, for every node"}
    why: {type: string, maxLength: 500}
force:
  type: object
  additionalProperties: false
  required: [why]
  properties:
    node: {type: string, description: "Empty, every hold of the cluster"}
    why: {type: string, maxLength: 500}
undo:
  type: object
  additionalProperties: false
  properties:
    confirm: {type: string, description: "The cluster's name, where what comes back needs it"}
    reason: {type: string, maxLength: 500}
request:
  type: object
  description: 'Must have exactly one kind of change'
  additionalProperties: false
  properties:
    create: {$ref: '#/components/schemas/create_request'}
    scale: {$ref: '#/components/schemas/asked.ScaleNodeGroup'}
    resize: {$ref: '#/components/schemas/asked.ResizeNodeGroup'}
    delete: {$ref: '#/components/schemas/asked.DeleteCluster'}
    suspend: {$ref: '#/components/schemas/asked.SuspendCluster'}
    resume: {$ref: '#/components/schemas/asked.ResumeCluster'}
    label: {$ref: '#/components/schemas/asked.LabelCluster'}
    restart: {$ref: '#/components/schemas/restart'}
    upgrade: {$ref: '#/components/schemas/upgrade'}
    configure: {$ref: '#/components/schemas/configure'}
    settings: {$ref: '#/components/schemas/cluster_settings'}
    replicas: {$ref: '#/components/schemas/replicas'}
    open_indices: {$ref: '#/components/schemas/indices'}
    close_indices: {$ref: '#/components/schemas/indices'}
    index_settings: {$ref: '#/components/schemas/index_settings'}
    install_plugin: {$ref: '#/components/schemas/install_plugin'}
    remove_plugin: {$ref: '#/components/schemas/asked.RemovePlugin'}
    register_repository: {$ref: '#/components/schemas/repository'}
    take_snapshot: {$ref: '#/components/schemas/take_snapshot'}
    delete_snapshot: {$ref: '#/components/schemas/asked.DeleteSnapshot'}
    restore_snapshot: {$ref: '#/components/schemas/asked.RestoreSnapshot'}
    policies: {$ref: '#/components/schemas/set_policies'}
    lifecycle: {$ref: '#/components/schemas/set_lifecycle'}
    content: {$ref: '#/components/schemas/asked.SetContent'}
    keystore: {$ref: '#/components/schemas/asked.SetKeystore'}
    proxies:
      description: 'Without passwords; set them with PUT /v1/clusters/CLUSTER/proxies'
      allOf: [{$ref: '#/components/schemas/asked.SetProxies'}]
    undoes: {type: string, description: 'The operation that this one undoes'}
    rehearsal: {type: string, enum: [only, none]}
    install_kibana: {$ref: '#/components/schemas/install_kibana'}
    remove_kibana: {$ref: '#/components/schemas/asked.RemoveKibana'}
    set_companion: {$ref: '#/components/schemas/asked.SetCompanion'}
    remove_companion: {$ref: '#/components/schemas/asked.RemoveCompanion'}
    security: {$ref: '#/components/schemas/set_security'}
    set_user: {$ref: '#/components/schemas/asked.ClusterUser'}
    remove_user: {$ref: '#/components/schemas/asked.RemoveUser'}
    copy: {$ref: '#/components/schemas/copy'}
    limit_copy: {$ref: '#/components/schemas/asked.LimitCopy'}
    move: {$ref: '#/components/schemas/move'}
    switch_over: {$ref: '#/components/schemas/switch_over'}
    release: {$ref: '#/components/schemas/release'}
    undelete: {$ref: '#/components/schemas/asked.UndeleteCluster'}
    protect: {$ref: '#/components/schemas/asked.ProtectCluster'}
    restore_kept: {$ref: '#/components/schemas/asked.RestoreKept'}
    purge_kept: {$ref: '#/components/schemas/asked.PurgeKept'}
operation_request:
  type: object
  additionalProperties: false
  required: [request]
  properties:
    cluster: {type: string, description: 'Optional for a create'}
    request: {$ref: '#/components/schemas/request'}
    reason: {type: string, maxLength: 500}
batch:
  type: object
  additionalProperties: false
  required: [operations]
  properties:
    operations:
      type: array
      minItems: 1
      maxItems: 4096
      items:
        type: object
        additionalProperties: false
        required: [request]
        properties:
          cluster: {type: string}
          request: {$ref: '#/components/schemas/request'}
          reason: {type: string, maxLength: 500}
          idempotency_key: {type: string, minLength: 1, maxLength: 255}
          if_match: {type: integer}

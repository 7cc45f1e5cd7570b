cluster_line:
  type: object
  required: [name, tenant, phase, revision, labels, version, health, nodes_wanted, nodes_joined, active_operation, side_operations, queued_operations, bootstrapped, holds]
  properties:
    name: {type: string}
    tenant: {type: string}
    phase: {type: string, enum: [running, suspended, deleted, deleting]}
    revision: {type: integer}
    created_at: {type: string, format: date-time}
    labels: {type: array, items: {$ref: '#/components/schemas/model.Label'}}
    active_operation: {type: string, description: Empty when there is none}
    side_operations: {type: array, items: {type: string}}
    queued_operations: {type: integer}
    bootstrapped: {type: boolean, description: 'All nodes have joined at least once'}
    is_protected: {type: boolean, description: Absent when false}
    version: {type: string}
    health: {type: string, enum: [unknown, red, yellow, green]}
    status: {$ref: '#/components/schemas/cluster_status'}
    is_frozen: {type: boolean, description: 'A freeze of it, its tenant or the fleet is in force; absent when false'}
    is_planned: {type: boolean, description: 'A campaign is to change it, or one of its agents; absent when false'}
    nodes_wanted: {type: integer}
    nodes_joined: {type: integer}
    holds: {type: integer, description: 'Number of blocked steps'}
node:
  allOf:
    - $ref: '#/components/schemas/state.Node'
    - type: object
      required: [cluster, tenant, runs_as_wanted, restarts]
      properties:
        cluster: {type: string}
        tenant: {type: string}
        roles: {type: array, items: {type: string}}
        runs_as_wanted: {type: boolean, description: 'False if the node has to restart for another version, settings or plugins'}
        restarts: {type: integer, description: 'Launches after the first, planned or not'}
        usage:
          type: object
          description: 'By the last sample; absent before the first, and in the past. 1 is all of the heap, the volume or the reserved CPU'
          properties: {heap_ratio: {type: number}, disk_ratio: {type: number}, cpu_ratio: {type: number}}
snapshot_with_indices:
  allOf:
    - $ref: '#/components/schemas/listed_snapshot'
    - type: object
      required: [indices]
      properties:
        indices:
          type: array
          items: {type: object, required: [index, in_cluster], properties: {index: {type: string}, in_cluster: {type: string, enum: [absent, closed, open], description: An open index is not restored over}}}
restore_into:
  type: object
  additionalProperties: false
  required: [name]
  properties:
    name: {type: string, description: Of the new cluster}
    indices: {type: array, maxItems: 256, items: {type: string}, description: 'Names or patterns; none, all'}
    reason: {type: string, maxLength: 500}
timeline:
  type: object
  required: [items]
  properties:
    next_cursor: {type: string}
    items:
      type: array
      items:
        type: object
        required: [seq, at, kind, severity, text]
        properties:
          seq: {type: integer}
          at: {type: string, format: date-time}
          kind: {type: string, enum: [crash, health, restart, move, alert, change]}
          severity: {type: string, enum: [info, warning, critical]}
          text: {type: string}
          node: {type: string}
          task_id: {type: string, description: "Of a crash: the node's log takes it as `task`"}
          lines: {type: array, items: {type: string}, description: The last errors of that task}
          operation_id: {type: string}
          request: {$ref: '#/components/schemas/model.Request'}
          reason: {type: string}
          user: {type: string}
          user_name: {type: string}
texts_by_key: {oneOf: [{type: object, additionalProperties: {type: string}}, {type: array, items: {$ref: '#/components/schemas/label_pair'}}]}
defined_group:
  type: object
  properties:
    name: {type: string}
    roles: {type: array, items: {type: string}}
    count: {type: integer, minimum: 0}
    resources: {$ref: '#/components/schemas/asked.Resources'}
    constraints: {type: array, items: {$ref: '#/components/schemas/asked.Constraint'}}
    disk_type: {type: string}
    preemptible: {type: boolean}
    settings: {$ref: '#/components/schemas/texts_by_key'}
definition:
  type: object
  description: Each collection is an object by name. In a request, and in the form of a file, it may be a list
  properties:
    name: {type: string}
    tenant: {type: string}
    labels: {$ref: '#/components/schemas/texts_by_key'}
    is_protected: {type: boolean}
    is_suspended: {type: boolean}
    spec:
      type: object
      properties:
        version: {type: string}
        platform: {type: string}
        security: {type: boolean}
        node_groups: {oneOf: [{type: object, additionalProperties: {$ref: '#/components/schemas/defined_group'}}, {type: array, items: {$ref: '#/components/schemas/defined_group'}}]}
        plugins: {oneOf: [{type: object, additionalProperties: {$ref: '#/components/schemas/asked.Plugin'}}, {type: array, items: {$ref: '#/components/schemas/asked.Plugin'}}]}
        policies: {$ref: '#/components/schemas/asked.Policies'}
    proxies:
      type: object
      required: [count]
      properties:
        count: {type: integer, minimum: 0}
        resources: {$ref: '#/components/schemas/asked.Resources'}
        constraints: {type: array, items: {$ref: '#/components/schemas/asked.Constraint'}}
        access:
          type: object
          properties:
            allowed: {type: array, items: {type: string}}
            address: {$ref: '#/components/schemas/asked.AddressOptions'}
            users: {type: object, additionalProperties: {type: object, properties: {password: {type: string, writeOnly: true}}}}
            limits: {type: object, properties: {users: {oneOf: [{type: object, additionalProperties: {$ref: '#/components/schemas/asked.UserLimit'}}, {type: array, items: {$ref: '#/components/schemas/asked.UserLimit'}}]}}}
    kibana: {$ref: '#/components/schemas/asked.InstallKibana'}
    content:
      oneOf:
        - {type: object, description: Bodies by KIND/NAME, additionalProperties: {type: object, additionalProperties: true}}
        - {type: array, items: {type: object, additionalProperties: true}}
    lifecycle: {oneOf: [{type: object, additionalProperties: {$ref: '#/components/schemas/asked.LifecycleRule'}}, {type: array, items: {$ref: '#/components/schemas/asked.LifecycleRule'}}]}
    lifecycle_order: {type: array, items: {type: string}, description: 'The keys of lifecycle, if it has several. The first rule that selects an index decides'}
    users:
      type: object
      additionalProperties:
        type: object
        properties:
          role: {type: string, enum: [reader, writer, admin]}
          password: {type: string, writeOnly: true}
          publish: {type: boolean}
          indices: {type: array, items: {type: string}, description: 'Names and patterns that a reader or writer is limited to; none: all'}
    windows: {$ref: '#/components/schemas/asked.Windows'}
    companions: {oneOf: [{type: object, additionalProperties: {$ref: '#/components/schemas/defined_companion'}}, {type: array, items: {$ref: '#/components/schemas/defined_companion'}}]}
    autoscaling: {type: object, additionalProperties: {$ref: '#/components/schemas/asked.Autoscaling'}}
    reason: {type: string, maxLength: 500, writeOnly: true}
defined_companion:
  type: object
  properties:
    name: {type: string}
    kind: {type: string}
    count: {type: integer, minimum: 0}
    resources: {$ref: '#/components/schemas/asked.Resources'}
    preemptible: {type: boolean}
    constraints: {type: array, items: {$ref: '#/components/schemas/asked.Constraint'}}
    parameters: {$ref: '#/components/schemas/texts_by_key'}
    kafka: {$ref: '#/components/schemas/asked.KafkaInput'}
create_cluster:
  type: object
  required: [name, spec]
  properties:
    name: {type: string}
    tenant: {type: string}
    origin: {$ref: '#/components/schemas/model.Origin'}
    spec: {$ref: '#/components/schemas/asked.ClusterSpec'}
    labels: {type: array, items: {$ref: '#/components/schemas/label_pair'}}
    reason: {type: string, maxLength: 500}
delete_cluster:
  type: object
  additionalProperties: false
  properties:
    confirm: {type: string}
    keep_s: {type: integer, minimum: 0, maximum: 7776000, description: 'How long its volumes are kept for an undelete; absent: as its tenant chose'}
    reason: {type: string, maxLength: 500}
protection:
  type: object
  additionalProperties: false
  required: [enabled]
  properties:
    enabled: {type: boolean}
    reason: {type: string, maxLength: 500}
purge_kept:
  type: object
  additionalProperties: false
  required: [confirm]
  properties:
    confirm: {type: string, description: The cluster's name}
    reason: {type: string, maxLength: 500}
retention:
  type: object
  additionalProperties: false
  required: [keep_s]
  properties:
    keep_s: {type: integer, minimum: 0, maximum: 7776000}
    reason: {type: string, maxLength: 500}
scale:
  type: object
  additionalProperties: false
  required: [group, count]
  properties:
    group: {type: string}
    count: {type: integer}
    add: {$ref: '#/components/schemas/asked.NodeGroup'}
    remove: {type: boolean, description: 'Removes the group; count must be 0'}
    confirm: {type: string, description: 'With remove, the name of the cluster'}
    reason: {type: string, maxLength: 500}
resize:
  type: object
  additionalProperties: false
  required: [group]
  description: At least one of resources, count and placement
  properties:
    group: {type: string}
    resources: {$ref: '#/components/schemas/resources'}
    count: {type: integer, minimum: 1, description: 'New number'}
    placement: {$ref: '#/components/schemas/asked.Placement'}
    reason: {type: string, maxLength: 500}
label:
  type: object
  additionalProperties: false
  required: [labels]
  properties:
    labels: {type: array, items: {$ref: '#/components/schemas/label_pair'}}
    reason: {type: string, maxLength: 500}
put_proxies:
  type: object
  additionalProperties: false
  required: [count]
  properties:
    count: {type: integer, minimum: 0, description: 0 takes them away}
    resources: {$ref: '#/components/schemas/resources'}
    constraints: {type: array, items: {type: object}}
    access:
      type: object
      description: Absent, it stays as it is
      additionalProperties: false
      properties:
        users:
          type: array
          description: Basic authentication; none, it is not asked for
          items:
            type: object
            additionalProperties: false
            required: [name]
            properties:
              name: {type: string}
              password: {type: string, minLength: 8, maxLength: 128, description: 'Absent, it stays as it is'}
        allowed: {type: array, items: {type: string}, description: 'Source networks as 10.0.0.0/8; none, all'}
        address: {$ref: '#/components/schemas/asked.AddressOptions'}
    limits:
      type: object
      description: For each user at each proxy. Absent, they stay as they are
      additionalProperties: false
      properties:
        users:
          type: array
          items:
            type: object
            additionalProperties: false
            properties:
              user: {type: string, description: 'Or an address without a user; empty, each of the others'}
              requests_per_s: {type: integer, minimum: 0, description: 0 is no limit}
              concurrent: {type: integer, minimum: 0, description: 0 is no limit}
    reason: {type: string, maxLength: 500}
set_companion:
  type: object
  additionalProperties: false
  required: [kind]
  properties:
    name: {type: string, description: 'If given, the same as in the path'}
    kind: {type: string, description: One of /v1/companion-kinds}
    count: {type: integer, minimum: 1, maximum: 64, description: 'Default: as it is, or 1'}
    resources: {$ref: '#/components/schemas/resources'}
    preemptible: {type: boolean}
    constraints: {type: array, maxItems: 32, items: {$ref: '#/components/schemas/constraint'}}
    parameters: {type: array, description: One that is left out gets its default, items: {$ref: '#/components/schemas/asked.Label'}}
    kafka: {$ref: '#/components/schemas/asked.KafkaInput'}
    reason: {type: string, maxLength: 500}
companion:
  type: object
  required: [name, kind, count, resources, preemptible, constraints, parameters, healthy, instances]
  properties:
    name: {type: string}
    kind: {type: string}
    count: {type: integer, description: Instances wanted; 0 while it is being removed}
    resources: {$ref: '#/components/schemas/model.Resources'}
    preemptible: {type: boolean}
    constraints: {type: array, items: {$ref: '#/components/schemas/model.Constraint'}}
    parameters: {type: array, items: {$ref: '#/components/schemas/model.Label'}}
    kafka: {$ref: '#/components/schemas/model.KafkaInput'}
    healthy: {type: integer, description: Instances that pass their health check}
    instances:
      type: array
      items:
        type: object
        required: [node, healthy, up_to_date, leaves]
        properties:
          node: {type: string}
          healthy: {type: boolean}
          up_to_date: {type: boolean}
          leaves: {type: boolean}
          address: {type: string, description: 'HOST:PORT; absent while it is not placed'}
          why: {type: string, description: What it waits for}
          failure: {type: string, description: Why its last task ended}
companion_kind:
  type: object
  required: [name, description, parameters, consumes_kafka, engines, resources]
  properties:
    name: {type: string}
    description: {type: string}
    fixed_name: {type: string, description: The only name that a companion of this kind can have}
    consumes_kafka: {type: boolean}
    engines: {type: array, description: 'Such as "elasticsearch 7"; empty: all', items: {type: string}}
    resources: {$ref: '#/components/schemas/model.Resources'}
    parameters:
      type: array
      items:
        type: object
        required: [name, description, pattern, required]
        properties:
          name: {type: string}
          description: {type: string}
          pattern: {type: string, description: 'RE2, for the whole value'}
          required: {type: boolean}
          default: {type: string}
cluster_settings:
  type: object
  additionalProperties: false
  properties:
    persistent: {type: array, items: {$ref: '#/components/schemas/setting'}}
    transient: {type: array, items: {$ref: '#/components/schemas/setting'}}
    reason: {type: string, maxLength: 500}
restore_snapshot:
  type: object
  additionalProperties: false
  properties:
    indices: {type: array, maxItems: 256, items: {type: string}, description: 'Names or patterns; none, all'}
    global_state: {type: boolean, description: 'Templates, pipelines, lifecycle policies and persistent settings too'}
    features: {type: string, description: 'Feature states of Elasticsearch, with commas between them'}
    prefix: {type: string, description: 'Put before the name of each restored index and data stream; aliases are left out then'}
    reason: {type: string, maxLength: 500}
put_user:
  type: object
  additionalProperties: false
  properties:
    role: {type: string, enum: [reader, writer, admin], description: Required for a new user}
    password: {type: string, minLength: 8, maxLength: 72, description: Printable ASCII; required for a new user that is not published}
    indices: {type: array, items: {type: string}, description: 'Names and patterns that a reader or writer is limited to; none: all'}
    publish: {type: boolean, description: "Its password is put into the cluster's Secret on Kubernetes. A new user without one gets a random one"}
    reason: {type: string, maxLength: 500}
limit_copy:
  type: object
  additionalProperties: false
  required: [rate_max_mib]
  properties:
    rate_max_mib: {type: integer, minimum: 0, maximum: 100000, description: 'MiB of the source that are read in a second; 0: no limit'}
    reason: {type: string, maxLength: 500}
undelete:
  type: object
  additionalProperties: false
  properties:
    detach: {type: boolean, description: A follower keeps its old data and does not follow again}
    reason: {type: string, maxLength: 500}
cluster_security:
  type: object
  required: [enabled, users]
  properties:
    enabled: {type: boolean}
    ca_certificate: {type: string, description: 'PEM; two certificates while the authority is being replaced. Absent before the first node starts'}
    next_authority_step: {type: string, enum: [add, use, drop], description: 'What a restart may name as its authority'}
    users:
      type: array
      items:
        type: object
        required: [name, role]
        properties:
          name: {type: string}
          role: {type: string, enum: [reader, writer, admin]}
          indices: {type: array, items: {type: string}, description: 'Names and patterns that a reader or writer is limited to; none: all'}
          publish: {type: boolean, description: "Its password is in the cluster's Secret on Kubernetes"}
known_setting:
  type: object
  required: [key, value]
  properties:
    key: {type: string}
    value: {type: string}
one_step:
  type: object
  description: >-
    As in the answer to a change of a definition. Absent if no value changes, and in a replayed answer. A request with an
    Idempotency-Key therefore gets them only with the header `ESaaS-Messages: steps`
  properties:
    steps: {type: array, items: {type: object, required: [what], properties: {what: {type: string, description: 'What changes, from what to what'}}}}
    earlier_operations: {type: array, items: {type: string}, description: The cluster's open operations; none for a tenant}
preview_with_step: {allOf: [{$ref: '#/components/schemas/one_step'}, {$ref: '#/components/schemas/preview'}]}
accepted_with_step: {allOf: [{$ref: '#/components/schemas/one_step'}, {$ref: '#/components/schemas/accepted'}]}
setting_logged: {allOf: [{$ref: '#/components/schemas/one_step'}, {type: object, required: [tenant, seq], properties: {tenant: {type: string}, seq: {type: integer}}}]}
put_repository:
  type: object
  description: The members are explained at the POST of repositories
  properties: {repository: {type: string}, type: {type: string}, location: {type: string}, client: {type: string}, settings: {type: array, items: {type: object, required: [key, value], properties: {key: {type: string}, value: {type: string}}}}, read_only: {type: boolean}, reason: {type: string, maxLength: 500}}
registered_repository:
  type: object
  required: [repository, registered_by]
  properties: {repository: {type: string}, type: {type: string}, location: {type: string}, client: {type: string}, settings: {type: array, items: {$ref: '#/components/schemas/model.Setting'}}, read_only: {type: boolean}, writer: {type: string}, registered_by: {$ref: '#/components/schemas/made_by'}}
catalogue:
  type: object
  required: [items]
  properties:
    defaults: {type: object, description: For a client to propose for a new cluster, required: [version, nodes], properties: {version: {type: string}, nodes: {type: integer}}}
    items:
      type: array
      items:
        type: object
        required: [product, version, plugins, has_repositories, default_for]
        properties:
          product: {type: string, enum: [elasticsearch, opensearch, kibana]}
          version: {type: string}
          plugins: {type: array, items: {type: string}, description: That can be installed}
          has_repositories: {type: boolean, description: 'Snapshots can use a shared file system'}
          has_security: {type: boolean, description: New clusters have TLS and users}
          default_for: {type: string, description: "Kibana: the version of Elasticsearch that gets it when none is named"}
          can:
            type: object
            description: Of an engine. The lists name what this installation has, and what works with the engine
            required: [upgrades, kibanas, companions, keystore, pipelines, composable_templates]
            properties:
              upgrades: {type: array, items: {type: string}}
              kibanas: {type: array, items: {type: string}}
              companions: {type: array, items: {type: string}}
              keystore: {type: boolean}
              pipelines: {type: boolean}
              composable_templates: {type: boolean}
shards:
  type: object
  required: [items, count, nodes, master]
  properties:
    count: {type: integer, description: Indices that match}
    next_cursor: {type: string}
    master: {type: string}
    data_bytes: {type: integer}
    unassigned_because: {type: string, description: "Elasticsearch's explanation, from 5.x on"}
    nodes: {type: array, items: {type: object, required: [name], properties: {name: {type: string}, data_bytes: {type: integer}}}}
    items:
      type: array
      items:
        type: object
        required: [index, open, shards, replicas, copies]
        properties:
          index: {type: string}
          open: {type: boolean}
          shards: {type: integer}
          replicas: {type: integer}
          data_bytes: {type: integer}
          health: {type: string, enum: [green, yellow, red], description: Absent while it is closed}
          refresh_interval: {type: string, description: 'Absent: the default'}
          filters: {type: array, items: {type: string}, description: Allocation filters}
          aliases: {type: array, items: {type: string}}
          blocks_writes: {type: boolean, description: Absent when false}
          created_at: {type: string, format: date-time}
          copies:
            type: array
            items:
              type: object
              required: [shard, primary, state]
              properties:
                shard: {type: integer}
                primary: {type: boolean}
                state: {type: string, enum: [unassigned, initializing, started, relocating]}
                node: {type: string}
                relocating_to: {type: string}
connection:
  type: object
  properties:
    url: {type: string, description: 'At the gateways; without them that of its Service, or of its first proxy'}
    is_lasting: {type: boolean, description: It outlives the proxies' machines}
    serves: {type: boolean, description: A proxy serves behind it and a gateway is up to date if it needs one}
    kibana_url: {type: string}
    service_url: {type: string, description: Within Kubernetes}
    other_urls: {type: array, items: {type: string}, description: 'Added names, and the addresses of deleted clusters that led here'}
    transport: {type: string, description: 'HOST:PORT for transport clients; it asks for no password'}
    ca_certificate: {type: string, description: "For `url`, in PEM; absent: there is no TLS, or the certificate is the company's"}
    snippets: {type: object, required: [curl, python, java], properties: {curl: {type: string}, python: {type: string}, java: {type: string}}}
adoption:
  type: object
  required: [origin, spec, nodes, repositories, obstacles, owner_changes, notes, bytes, seconds]
  properties:
    origin: {$ref: '#/components/schemas/model.Origin'}
    spec: {$ref: '#/components/schemas/model.ClusterSpec'}
    nodes:
      type: array
      items:
        type: object
        required: [name, address, is_master, holds_data]
        properties: {name: {type: string}, address: {type: string}, is_master: {type: boolean}, holds_data: {type: boolean}}
    repositories: {type: array, items: {type: string}}
    obstacles: {type: array, items: {type: string}, description: 'Each would stop a move, or harm the cluster in one'}
    owner_changes: {type: array, items: {type: string}, description: To make on the old nodes before a move}
    notes: {type: array, items: {type: string}}
    bytes: {type: integer, description: Of all shard copies}
    seconds: {type: integer, description: 'That a move takes, without the waits for the owner'}
old_node:
  type: object
  required: [name, group, address, status]
  properties:
    name: {type: string}
    group: {type: string}
    address: {type: string}
    status: {type: string, enum: [in_use, leaving, safe_to_stop, stopped, gone, returned]}

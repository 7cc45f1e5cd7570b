agent:
  type: object
  required: [agent_id, hostname, nodes, evacuations, reserved]
  properties:
    agent_id: {type: string}
    hostname: {type: string}
    reserved: {$ref: '#/components/schemas/quantities'}
    nodes: {type: array, items: {type: object, properties: {cluster: {type: string}, node: {type: string}, task: {type: string}, leaves: {type: boolean}}}}
    kept: {type: array, description: 'Kept volumes; absent when there are none', items: {type: object, required: [cluster, name, until_at], properties: {cluster: {type: string}, name: {type: string}, until_at: {type: string, format: date-time}}}}
    not_enforced: {type: array, description: 'Limits and boundaries that its tasks can exceed; absent when no task runs there, and in the past', items: {type: string, enum: [cpu, memory, disk, sandbox, processes, files, network]}}
    limits_unknown: {type: string, description: 'Why it is not known whether cpu, memory and disk are limited'}
    evacuations:
      type: array
      description: Why it is to be left
      items:
        type: object
        properties:
          cause: {type: string}
          since: {type: string, format: date-time}
          begins_at: {type: string, format: date-time}
          lasts_s: {type: integer}
          downtime: {$ref: '#/components/schemas/model.AgentDowntime'}
          reason: {type: string}
reboot_request:
  type: object
  additionalProperties: false
  required: [deadline_s]
  properties:
    deadline_s: {type: integer, minimum: 10, maximum: 3600, description: From the moment at which it is safe to stop}
    manual_return: {type: boolean, description: 'It is back when it is returned, and not when it registers again'}
    reason: {type: string}
platform:
  type: object
  required: [name, kind, is_default, connected, clusters]
  properties:
    name: {type: string}
    kind: {type: string, enum: [mesos, kubernetes]}
    is_default: {type: boolean, description: Of clusters that name none}
    connected: {type: boolean}
    problem: {type: string, description: 'Why it is not connected; only for tokens of all tenants'}
    clusters: {type: integer, description: One that is being moved counts for both platforms}
    has_snapshot_folder: {type: boolean}
    reaches: {type: array, items: {type: string}, description: The platforms that its clusters can move to}
version_use:
  type: object
  required: [version, engine, clusters, nodes, tenants, is_end_of_life]
  properties:
    version: {type: string}
    engine: {type: string}
    clusters: {type: integer, description: One that is being upgraded counts for both versions}
    nodes: {type: integer}
    tenants: {type: integer}
    is_end_of_life: {type: boolean}
    end_of_life: {type: string, format: date, description: 'Absent: none is announced, or it is long past'}
ledger:
  type: object
  required: [items, asked_at, seq, lines, imbalances, balanced, ours, theirs]
  properties:
    items:
      type: array
      items:
        type: object
        required: [tenant, cluster, node, place, agent_id, hostname, ours, theirs, status]
        properties:
          tenant: {type: string}
          cluster: {type: string}
          node: {type: string}
          place: {type: string, description: The id of its volume}
          agent_id: {type: string}
          hostname: {type: string}
          ours: {$ref: '#/components/schemas/amounts'}
          theirs: {$ref: '#/components/schemas/amounts'}
          status: {type: string}
          why: {type: string}
          installation: {type: string}
    asked_at: {type: string, format: date-time}
    seq: {type: integer}
    lines: {type: integer}
    imbalances: {type: integer}
    balanced: {type: boolean}
    ours: {$ref: '#/components/schemas/amounts'}
    theirs: {$ref: '#/components/schemas/amounts'}
    next_cursor: {type: string}
shares:
  type: object
  description: What is neither reserved nor free belongs to other frameworks, or is on an agent that is evacuated
  required: [total, reserved, free, nodes, more_nodes]
  properties:
    total: {$ref: '#/components/schemas/amounts'}
    reserved: {$ref: '#/components/schemas/amounts'}
    free: {$ref: '#/components/schemas/amounts'}
    nodes: {type: integer}
    more_nodes: {type: integer, description: How many more of the size `node` fit on the root disk}
capacity:
  allOf:
    - $ref: '#/components/schemas/shares'
    - type: object
      required: [items, agents, node, more_in_one_cluster, asked_at]
      properties:
        next_cursor: {type: string}
        items:
          type: array
          items:
            allOf:
              - $ref: '#/components/schemas/shares'
              - {type: object, required: [agent_id, hostname, is_evacuated], properties: {agent_id: {type: string}, hostname: {type: string}, zone: {type: string}, is_evacuated: {type: boolean}}}
        agents: {type: integer}
        node: {$ref: '#/components/schemas/model.Resources'}
        more_in_one_cluster: {type: integer, description: A cluster has at most one node on an agent}
        largest_node: {$ref: '#/components/schemas/model.Resources', description: 'On the agent with the most free memory; absent when no node fits'}
        asked_at: {type: string, format: date-time, description: When the master was asked}
        forecast:
          type: object
          description: 'Absent in the first days of an installation'
          required: [since, growth]
          properties:
            since: {type: string, format: date-time}
            growth: {$ref: '#/components/schemas/amounts', description: Of what is reserved in 30 days}
            full_at: {type: string, format: date-time, description: Absent when nothing is used up within ten years}
            resource: {type: string, enum: [cpu, memory, disk], description: That is used up first}
money:
  type: object
  required: [currency, amount]
  properties:
    currency: {type: string}
    amount: {type: string, description: Decimal}
fleet_line:
  type: object
  required: [name, tenant, phase, version, health, nodes_wanted, nodes_joined, shards, unassigned_shards]
  properties:
    name: {type: string}
    tenant: {type: string}
    phase: {type: string, enum: [running, suspended, deleted, deleting]}
    version: {type: string}
    health: {type: string, enum: [unknown, red, yellow, green]}
    status: {$ref: '#/components/schemas/cluster_status'}
    is_frozen: {type: boolean, description: 'A freeze of it, its tenant or the fleet is in force; absent when false'}
    is_planned: {type: boolean, description: 'A campaign is to change it, or one of its agents; absent when false'}
    labels: {type: array, items: {$ref: '#/components/schemas/model.Label'}, description: Absent when it has none}
    nodes_wanted: {type: integer}
    nodes_joined: {type: integer}
    is_protected: {type: boolean, description: Absent when false}
    shards: {type: integer, description: Active copies}
    unassigned_shards: {type: integer}
    data_bytes: {type: integer, description: 'Measured in the background, at most every 30 s and only while the cluster is listed; absent at first and for the past'}
    monthly: {$ref: '#/components/schemas/money'}
    active_operation: {type: string}
    attention:
      type: object
      description: Its worst condition, unless that is an info
      required: [kind, text]
      properties:
        kind: {type: string, enum: [red, node_fails, unreachable, node_down, alert, blocked, yellow, scaling]}
        text: {type: string}
        blocked_by: {type: string, description: The rule}
        type: {type: string, description: Of the condition}
        severity: {$ref: '#/components/schemas/severity'}
fleet:
  type: object
  required: [items, count, attention_count, attention, health, versions, monthly, seq]
  properties:
    items: {type: array, items: {$ref: '#/components/schemas/fleet_line'}}
    next_cursor: {type: string}
    count: {type: integer, description: Clusters that match the filters}
    attention_count: {type: integer, description: 'Of clusters. /v1/conditions also has campaigns, agents, tenants and the service'}
    attention: {type: array, description: The five most urgent, items: {$ref: '#/components/schemas/fleet_line'}}
    health: {type: object, description: Running clusters by health, additionalProperties: {type: integer}}
    versions: {type: array, description: 'In use, whatever the filters', items: {type: string}}
    monthly: {type: array, description: Sum by currency, items: {$ref: '#/components/schemas/money'}}
    seq: {type: integer}
found:
  type: object
  required: [items]
  properties:
    items:
      type: array
      items:
        type: object
        required: [kind, name, detail]
        properties:
          kind: {type: string, enum: [cluster, tenant, operation, person]}
          name: {type: string}
          detail: {type: string, description: "A cluster's tenant, an operation's cluster, a person's full name"}
cluster_status:
  type: string
  description: 'What the cluster is now; `phase` is what it should be. pending: no node has a machine. starting: it has not formed yet. unavailable: red or silent. released: only an address of another cluster'
  enum: [pending, starting, running, unavailable, released, suspended, deleted, deleting]
severity: {type: string, enum: [critical, warning, info]}
condition:
  type: object
  required: [type, severity, subject, message, remedy]
  properties:
    type: {type: string, description: 'The manual lists them. Later versions may add types'}
    severity: {$ref: '#/components/schemas/severity'}
    subject:
      type: object
      required: [kind, name]
      properties:
        kind: {type: string, enum: [service, platform, agent, tenant, campaign, sink, cluster]}
        name: {type: string, description: Empty for the service}
    tenant: {type: string}
    cluster: {type: string}
    node: {type: string}
    operation: {type: string}
    campaign: {type: string}
    rule: {type: string, description: 'The rule of a hold, the name of an alert, or the check of the set-up'}
    since: {type: string, format: date-time, description: Absent when it is not known}
    message: {type: string}
    remedy: {type: string}
    command: {type: string, description: A first step at the terminal}
conditions:
  type: object
  required: [items, counts, seq]
  properties:
    items: {type: array, items: {$ref: '#/components/schemas/condition'}}
    next_cursor: {type: string}
    counts:
      type: object
      description: Of all pages
      required: [critical, warning, info]
      properties: {critical: {type: integer}, warning: {type: integer}, info: {type: integer}}
    seq: {type: integer}
gateway_server:
  type: object
  required: [host, port]
  properties:
    host: {type: string}
    port: {type: integer}
    authorities: {type: string, description: 'In PEM; absent: it speaks plain HTTP'}
    is_spare: {type: boolean, description: Only while no other answers}
gateway_address:
  type: object
  required: [port, cluster, tls, timeout_s, names, token, proxies]
  properties:
    port: {type: integer}
    cluster: {type: string}
    tls: {type: boolean}
    timeout_s: {type: integer}
    names: {type: array, items: {type: string}}
    token: {type: string, description: By which the proxies know a gateway}
    proxies: {type: array, items: {$ref: '#/components/schemas/gateway_server'}}
    transport: {type: object, properties: {port: {type: integer}, allowed: {type: array, items: {type: string}}, nodes: {type: array, items: {$ref: '#/components/schemas/gateway_server'}}}}

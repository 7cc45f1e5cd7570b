# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/clusters/{cluster}/nodes/{node}/lost:
  parameters:
    - Cluster
    - {name: node, in: path, required: true, schema: {type: string}}
  post:
    operationId: declare_node_lost
    summary: Give up the data of a node whose disk or machine is lost; it restarts elsewhere with an empty volume
    description: 'Refused while Mesos reports a running task (`task_is_seen`)'
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {$ref: '#/components/requestBodies/reason'}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/ledger:
  get:
    operationId: get_ledger
    summary: Compare the reservations in the log with those of the Mesos master
    x-roles: VOA
    x-standby: leader
    x-no-at: the master is asked, and tells only what is
    parameters: [tenant, cluster, ledger_status, installation, wide_limit, cursor]
    responses:
      '200': {description: 'Lines by cluster, and the sums of all of them', content: {application/json: {schema: {$ref: '#/components/schemas/ledger'}}}}
/v1/capacity:
  get:
    operationId: get_capacity
    summary: Get each agent's total, reserved and free resources, what still fits, and when the fleet will be full
    x-roles: voa
    x-no-at: the master is asked, and tells only what is
    parameters: [cpus_milli, mem_mib, disk_mib, wide_limit, cursor]
    responses:
      '200': {description: 'One page of agents, with the figures of all', content: {application/json: {schema: {$ref: '#/components/schemas/capacity'}}}}
/v1/agents:
  get:
    operationId: list_agents
    summary: List agents with their nodes and evacuations
    x-roles: voa
    x-sync: true
    x-standby: leader
    parameters: [wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/agent'}}}}]}}}}
/v1/agents/{agent}/evacuate:
  parameters: [Agent]
  post:
    operationId: evacuate_agent
    summary: "Move what runs on an agent to others, one node of a cluster after the other: each is replaced, then drained. Nothing new is placed there until it is returned"
    x-roles: a
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {$ref: '#/components/requestBodies/reason'}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/agents/{agent}/reboot:
  parameters: [Agent]
  post:
    operationId: reboot_agent
    summary: "Make an agent safe for a short reboot: its nodes stop and wait, and are replaced after the deadline"
    description: 'A node with a last copy or a needed vote moves first. The event `agent_ready` says when the machine may stop'
    x-roles: a
    parameters: [dry_run, rehearse, IdempotencyKey, Reason, Emergency]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/reboot_request'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/agents/{agent}/return:
  parameters: [Agent]
  post:
    operationId: return_agent
    summary: Use an agent again after an evacuation, a reboot or a service
    x-roles: a
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {$ref: '#/components/requestBodies/reason'}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/agents/{agent}/lost:
  parameters: [Agent]
  post:
    operationId: declare_agent_lost
    summary: Give up an agent that never comes back; its nodes restart elsewhere with empty volumes
    description: 'Refused while the Mesos master still has the agent (`agent_is_away`) or reports a running task there (`task_is_seen`)'
    x-roles: a
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {$ref: '#/components/requestBodies/reason'}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/firewall:
  get:
    operationId: list_firewall
    summary: List for each cluster what its tasks may connect to, and which of its ports only its own agents may reach
    x-roles: voa
    x-sync: true
    x-no-at: firewalls need only what holds now
    parameters: [agent_address, in_force, wide_limit, cursor]
    responses:
      '200':
        description: The clusters, by name
        content:
          application/json:
            schema:
              type: object
              required: [items]
              properties:
                next_cursor: {type: string}
                items:
                  type: array
                  items:
                    type: object
                    required: [cluster, group, reachable, guarded, peers]
                    properties:
                      cluster: {type: string}
                      group: {type: integer, description: The Unix group of its confined tasks}
                      reachable: {type: array, items: {type: object, required: [address, port], properties: {address: {type: string}, port: {type: integer}}}}
                      guarded: {type: array, items: {type: object, required: [address, port], properties: {address: {type: string}, port: {type: integer}}}}
                      peers: {type: array, items: {type: string}}
                      gateway_ports: {type: string, description: 'FIRST-LAST; closed to tasks, which would reach other tenants there'}
            example: {items: [{cluster: search, group: 1000000012, reachable: [{address: 10.0.0.5, port: 31000}], guarded: [{address: 10.0.0.5, port: 31000}], peers: [10.0.0.5]}]}
/v1/gateway:
  get:
    operationId: get_gateway
    summary: Get the version of the gateways' table, and their certificates with the keys
    x-roles: ag
    x-standby: leader
    x-no-at: gateways need only what holds now
    parameters: [serving]
    responses:
      '200':
        description: The version and the certificates; the first is for clients that name no host. With none, a gateway keeps those that it has
        content:
          application/json:
            schema:
              type: object
              required: [version, domain]
              properties:
                version: {type: string}
                domain: {type: string}
                certificates: {type: array, items: {type: object, required: [pem, names], properties: {pem: {type: string}, names: {type: array, items: {type: string}}}}}
            example: {version: 5f0c1e7a9b3d4c2e8a6f1b0d7c9e3a54, domain: search.example.com}
/v1/gateway/addresses:
  get:
    operationId: list_gateway_addresses
    summary: List where each port of the gateways leads
    x-roles: ag
    x-standby: leader
    x-no-at: gateways need only what holds now
    parameters: [wide_limit, cursor]
    responses:
      '200':
        description: The addresses, by port
        content:
          application/json:
            schema: {type: object, required: [items], properties: {next_cursor: {type: string}, items: {type: array, items: {$ref: '#/components/schemas/gateway_address'}}}}
            example: {items: [{port: 20000, cluster: search, tls: false, timeout_s: 600, names: [search.search.example.com], token: 0b7e4a1c9d2f6e385a0c7b1d4e9f2a63, proxies: [{host: 10.0.0.5, port: 31000}]}]}
/v1/task-secrets/{ticket}:
  parameters:
    - {name: ticket, in: path, required: true, description: 'From the launch of a task; it works once', schema: {type: string}}
  get:
    operationId: get_task_secrets
    summary: Fetch the secrets of a task that starts; for Mesos agents
    security: []
    x-roles: open
    x-sync: true
    x-standby: leader
    x-no-at: secrets are not in the log
    responses:
      '200': {description: Commands for /bin/sh, content: {text/plain: {schema: {type: string}, example: "export ESAAS_PASSWORD='...'"}}}
/v1/fleet:
  get:
    operationId: get_fleet
    summary: List clusters by tenant and name, with size, cost and what needs attention
    x-roles: VOBA
    x-standby: leader
    parameters: [tenant, phase, health, label, text, version, attention, wide_limit, cursor, at]
    responses:
      '200': {description: One page, content: {application/json: {schema: {$ref: '#/components/schemas/fleet'}}}}
/v1/conditions:
  get:
    operationId: list_conditions
    summary: List what is wrong or waiting, worst first, each with its remedy
    description: With `cluster` or `tenant`, also what reaches it from above, such as a freeze of the fleet or a lost platform
    x-roles: VOA
    x-standby: leader
    parameters: [tenant, cluster, least_severity, condition_type, wide_limit, cursor, at]
    responses:
      '200':
        description: One page
        content:
          application/json:
            schema: {$ref: '#/components/schemas/conditions'}
            example: {items: [{type: campaign_paused, severity: warning, subject: {kind: campaign, name: campaign-812}, campaign: campaign-812, message: 'The campaign is paused: the canary is slow', remedy: 'Remove the cause and continue the campaign, or skip the target, or cancel it.', command: esaas campaign show campaign-812}], counts: {critical: 0, warning: 1, info: 0}, seq: 1204}
/v1/installation/findings:
  get:
    operationId: list_findings
    summary: List the checks of the installation that fail
    x-roles: voa
    x-standby: leader
    x-no-at: it tells of the configuration, which is not in the log
    parameters: [all_conditions, wide_limit, cursor]
    responses:
      '200':
        description: Worst first
        content:
          application/json:
            schema: {type: object, required: [items], properties: {next_cursor: {type: string}, items: {type: array, items: {allOf: [{$ref: '#/components/schemas/condition'}, {type: object, required: [check, problem], properties: {check: {type: string, description: 'The check of the set-up, an older name of the type, or the type'}, problem: {type: string, description: The message}}}]}}}}
            example: {items: [{type: unsafe_setup, severity: warning, subject: {kind: service, name: ''}, rule: backups, message: No backups of the log are scheduled., check: backups, problem: No backups of the log are scheduled., remedy: Set backup.directory and backup.period_s.}]}
/v1/search:
  get:
    operationId: search
    summary: Find clusters, tenants, operations and people by name; up to 8 of each, best first
    x-roles: VOBA
    parameters: [text, at]
    responses:
      '200': {description: What the caller may see, content: {application/json: {schema: {$ref: '#/components/schemas/found'}}}}
/v1/platforms:
  get:
    operationId: list_platforms
    summary: List the platforms on which clusters can run
    x-roles: VOA
    x-sync: true
    x-standby: leader
    x-no-at: The configuration is not in the log
    responses:
      '200': {description: The platforms, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/platform'}}}}, example: {items: [{name: mesos, kind: mesos, is_default: true, connected: true, clusters: 44}]}}}}
/v1/versions:
  get:
    operationId: list_versions
    summary: List the versions that clusters run, oldest first, and which have reached their end of life
    x-roles: VOA
    x-sync: true
    parameters: [tenant, at]
    responses:
      '200': {description: The versions, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/version_use'}}}}}}}

# What all routes share in the description of the HTTP API. The routes themselves are in api/routes/*/routes.yaml.
# `state.Cluster` and other such names are messages of the .proto files. api/describe.py puts it all together.
openapi: 3.1.0
info:
  title: ESaaS
  version: 1.0.0
  summary: Elasticsearch as a service, on Mesos and Kubernetes
  description: |
    Names are snake_case. Moments are RFC 3339 in UTC. Changes answer 202 once they are durable in the event log; what they
    lead to is followed at `/v1/operations/{operation}`. Errors are RFC 9457 problem details that name the field and the
    rule. Unknown fields and query parameters are refused, and so is a field that one object has twice. A token of one tenant
    finds other tenants' things as 404.

    Sentences are English. With the header `ESaaS-Messages: true`, a JSON answer also has the member `messages`, with the id
    and the values of each sentence in it, so that a client can show them in another language.

    Where several controllers share a log, any of them takes any request. Answers have the headers ESaaS-Controller and
    ESaaS-Role (who answered), ESaaS-Log-Seq (its newest event) and, from a standby, ESaaS-Lag-Ms (how old its copy is at
    most). A 503 with the rule `no_leader` changed nothing. After one with the rule `outcome_unknown`, repeat the request
    with the same Idempotency-Key.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: http://127.0.0.1:9080
security:
  - token: []
  - session: []
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: '"esaas_" and 43 characters, from POST /v1/tokens'}
    session: {type: apiKey, in: cookie, name: esaas_session, description: 'From POST /v1/session; named __Host-esaas_session over HTTPS. Requests other than GET need the header X-CSRF-Token'}
  parameters:
    Cluster: {name: cluster, in: path, required: true, schema: {type: string}}
    Agent: {name: agent, in: path, required: true, description: Agent id or host name, schema: {type: string}}
    Event: {name: event, in: path, required: true, description: Event number, schema: {type: integer}}
    Operation: {name: operation, in: path, required: true, schema: {type: string}}
    File: {name: file, in: path, required: true, schema: {type: string}}
    Person: {name: person, in: path, required: true, description: User name, schema: {type: string}}
    Token: {name: token, in: path, required: true, description: Token id, schema: {type: string}}
    IdempotencyKey: {name: Idempotency-Key, in: header, description: 'A repeated request with the same key returns the first response, for 7 days; another request with it is 422. White space between JSON''s tokens makes no difference', schema: {type: string, minLength: 1, maxLength: 255}}
    IfMatch: {name: If-Match, in: header, description: 'ETag from a previous response; 412 if the cluster has changed since', schema: {type: string}}
    Reason: {name: X-Reason, in: header, description: 'Reason for the change, kept in the audit log; can also be sent as "reason" in the body', schema: {type: string, maxLength: 500}}
    Emergency: {name: X-Emergency, in: header, description: 'Why an administrator overrides freezes, and for a campaign windows too; kept in the audit log', schema: {type: string, maxLength: 500}}
    Campaign: {name: campaign, in: path, required: true, schema: {type: string}}
    LastEventId: {name: Last-Event-ID, in: header, description: 'Number of the last event received', schema: {type: integer}}
    action: {name: action, in: query, schema: {type: string, enum: [create, scale, resize, delete, suspend, resume, label, restart, upgrade, configure, settings, replicas, open_indices, close_indices, index_settings, install_plugin, remove_plugin, register_repository, take_snapshot, delete_snapshot, restore_snapshot, policies, lifecycle, content, keystore, read_documents, proxies, install_kibana, remove_kibana, set_companion, remove_companion, security, set_user, remove_user, copy, limit_copy, move, switch_over, release, undelete, protect, restore_kept, purge_kept, reinstate, set_retention, pause, continue, cancel, override, create_tenant, delete_tenant, set_quota, set_policies, issue_token, revoke_token, use_token, request, configure_sink, remove_sink, publish_price_list, close_invoice, set_budget, set_billing_terms, name_seller, silence_alert, end_silence, set_autoscaling, book, sign_digest, set_account, remove_account, set_password, sign_in, sign_out, take_backup, take_over_installation, evacuate_agent, return_agent, declare_lost, set_windows, freeze, lift_freeze, start_campaign, pause_campaign, continue_campaign, skip_in_campaign, cancel_campaign, override_campaign, reboot_agent]}}
    in_force: {name: in_force, in: query, description: The agent has loaded its rules; only then does it count as having a firewall, schema: {type: boolean}}
    agent_address: {name: address, in: query, description: Only clusters with a node on the agent of this address, schema: {type: string}}
    at: {name: at, in: query, description: 'Point in time: an event number or an RFC 3339 time between the first and the newest event. The response header ESaaS-Seq has the number of the last event before it', schema: {type: string}}
    moment_from: {name: from, in: query, description: Event number or time, schema: {type: string}}
    moment_to: {name: to, in: query, description: 'Event number or time; default: now', schema: {type: string}}
    agent: {name: agent, in: query, description: 'Agent id or address', schema: {type: string}}
    cluster: {name: cluster, in: query, schema: {type: string}}
    confirm: {name: confirm, in: query, description: 'Repeat the cluster''s name; can also be sent in the body', schema: {type: string}}
    compression: {name: compression, in: query, schema: {type: string, enum: [none, zstd], default: none}}
    cursor: {name: cursor, in: query, description: 'next_cursor of the previous page', schema: {type: string}}
    rehearse: {name: rehearse, in: query, description: 'only: test the configuration on a temporary node, or for a move the networks, and change nothing; never: skip this test. Default: test each new configuration before the first node restarts', schema: {type: string, enum: [only, never]}}
    never_rehearse: {name: rehearse, in: query, description: 'Skip the test of each new configuration on a temporary node', schema: {type: string, enum: [never]}}
    definition_form: {name: form, in: query, description: 'keyed: lists are objects by name. file: as `esaas apply` takes it', schema: {type: string, enum: [keyed, file], default: keyed}}
    dry_run: {name: dry_run, in: query, description: 'Return the consequences without changing anything', schema: {type: boolean, default: false}}
    export_cursor: {name: cursor, in: query, description: 'Value of ESaaS-Cursor or ESaaS-Next-Cursor', schema: {type: string}}
    export_format: {name: format, in: query, schema: {type: string, enum: [csv, jsonl, cloudevents, focus, focus-1.1, xlsx], default: csv}}
    export_limit: {name: limit, in: query, description: 'Records per page; default: all records as a stream', schema: {type: integer, minimum: 1, maximum: 10000}}
    format: {name: format, in: query, schema: {type: string, enum: [json, text, csv, jsonl, otlp], default: json}}
    from: {name: from, in: query, description: 'Start: a date or time; for events an event number', schema: {type: string}}
    group: {name: group, in: query, schema: {type: string, enum: [cluster, tenant, interval], default: cluster}}
    health: {name: health, in: query, schema: {type: string, enum: [any, unknown, red, yellow, green], default: any}}
    kind: {name: kind, in: query, description: 'Event kind, such as node_joined', schema: {type: string}}
    label: {name: label, in: query, description: 'KEY or KEY:VALUE', schema: {type: string}}
    operation_limit: {name: limit, in: query, description: 'Items per page; default: up to 1000 open operations, then 100 finished ones', schema: {type: integer, minimum: 1, maximum: 500}}
    part_limit: {name: limit, in: query, description: Items of a page, schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}}
    limit: {name: limit, in: query, description: Items of a page, schema: {type: integer, minimum: 1, maximum: 500, default: 100}}
    order: {name: order, in: query, schema: {type: string, enum: [newest, oldest], default: newest}}
    outcome: {name: outcome, in: query, schema: {type: string, enum: [queued, running, succeeded, failed, cancelled, done, refused, rejected]}}
    invoice_format: {name: format, in: query, schema: {type: string, enum: [json, html], default: json}}
    audit_format: {name: format, in: query, description: 'json: one page; csv: all matching entries with names, local times and old values', schema: {type: string, enum: [json, csv], default: json}}
    time_zone: {name: time_zone, in: query, description: 'IANA time zone of the times in CSV', schema: {type: string, default: UTC}}
    installation: {name: installation, in: query, description: 'Only reservations of this other installation', schema: {type: string}}
    ledger_status: {name: status, in: query, schema: {type: string, enum: [any, balanced, under_way, agent_away, kept, missing, volume_missing, differs, without_owner, foreign, hidden], default: any}}
    phase: {name: phase, in: query, schema: {type: string, enum: [any, running, suspended, deleted, deleting], default: any}}
    repository: {name: repository, in: query, description: 'Only this repository', schema: {type: string}}
    snapshot: {name: snapshot, in: query, description: 'Begin with the current state of all clusters', schema: {type: boolean, default: false}}
    status: {name: status, in: query, schema: {type: string, enum: [any, open, queued, running, succeeded, failed, cancelled], default: any}}
    skip: {name: skip, in: query, description: 'Number of records after the cursor to skip', schema: {type: integer, minimum: 0, default: 0}}
    tenant: {name: tenant, in: query, description: 'A name that no tenant ever had is 404, and so is that of another tenant than the caller''s', schema: {type: string}}
    text: {name: text, in: query, description: Part of the name, schema: {type: string}}
    task: {name: task, in: query, description: 'An earlier task of the node, as the timeline names it', schema: {type: string}}
    previous: {name: previous, in: query, description: 'The task before the latest', schema: {type: boolean, default: false}}
    timeline_kind: {name: kind, in: query, schema: {type: string, enum: [crash, health, restart, move, alert, change]}}
    node: {name: node, in: query, description: Only this node, schema: {type: string}}
    cpus_milli: {name: cpus_milli, in: query, description: 'Of the nodes that are counted; default: as most data nodes have', schema: {type: integer, minimum: 1}}
    mem_mib: {name: mem_mib, in: query, description: 'Of the nodes that are counted; default: as most data nodes have', schema: {type: integer, minimum: 1}}
    disk_mib: {name: disk_mib, in: query, description: 'Of the nodes that are counted; default: as most data nodes have', schema: {type: integer, minimum: 1}}
    lines: {name: lines, in: query, description: 'Number of last lines per file, at most 5000', schema: {type: integer, minimum: 1, default: 100}}
    month: {name: month, in: query, description: 'Such as 2026-11; by the time zone of the tenant that it is of, else in UTC', schema: {type: string, pattern: '^[0-9]{4}-[0-9]{2}$'}}
    words: {name: text, in: query, description: 'Full-text search in request, user, reason and result: all words must match, in any letter case', schema: {type: string}}
    to: {name: to, in: query, description: 'End, exclusive: a date or time', schema: {type: string}}
    until_seq: {name: until_seq, in: query, description: 'Last event number to include; default: the newest', schema: {type: integer, minimum: 1}}
    user: {name: user, in: query, description: "A person's user name, or the id of a service's token", schema: {type: string}}
    changes_only: {name: changes_only, in: query, description: 'Leave out sign-ins, uses of tokens, digests and refused requests', schema: {type: boolean, default: false}}
    details: {name: details, in: query, description: 'Add the change in words, with the values before and after', schema: {type: boolean, default: false}}
    attention: {name: attention, in: query, description: 'Only clusters that need attention', schema: {type: boolean, default: false}}
    version: {name: version, in: query, description: 'Only this version', schema: {type: string}}
    index_limit: {name: limit, in: query, description: 'Indices per page, at most 1000', schema: {type: integer, minimum: 1, default: 100}}
    day_zone: {name: time_zone, in: query, description: 'IANA time zone in which days begin', schema: {type: string, default: UTC}}
    everywhere: {name: everywhere, in: query, description: 'End all of your sessions', schema: {type: boolean, default: false}}
    return_to: {name: return_to, in: query, description: 'Page of the console to open afterwards: the part of its URL after #', schema: {type: string}}
    code: {name: code, in: query, description: Authorization code, schema: {type: string}}
    state: {name: state, in: query, schema: {type: string}}
    error: {name: error, in: query, schema: {type: string}}
    iss: {name: iss, in: query, description: Issuer, schema: {type: string}}
    signal: {name: by, in: query, description: 'Sort by this signal, highest first; default: cpu', schema: {$ref: '#/components/schemas/signal_name'}}
    with_clusters: {name: clusters, in: query, description: "Whether the clusters' metrics are included; auto: up to monitoring.clusters_in_metrics_max clusters", schema: {type: string, enum: [auto, all, none]}}
    planned: {name: planned, in: query, description: Only clusters that a campaign has yet to finish, schema: {type: boolean, default: false}}
    step_status: {name: status, in: query, schema: {type: string, enum: [any, waiting, running, stuck, watched, succeeded, regressed, failed, skipped, refused], default: any}}
    wide_limit: {name: limit, in: query, description: 'Items per page', schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
  requestBodies:
    reason: {content: {application/json: {schema: {type: object, properties: {reason: {type: string}}}, example: {reason: Its machine is replaced}}}}
  responses:
    logged: {description: Logged, content: {application/json: {schema: {type: object, required: [seq], properties: {seq: {type: integer}, nodes: {type: array, items: {type: string}, description: 'That are to move, or are given up'}}}, example: {seq: 52}}}}
    problem:
      description: 400 wrong input, 401 no token, 403 not allowed, 404 not there, 409 conflict, 412 If-Match, 413 and 431 too long, 415 another content type, 422 an Idempotency-Key of another request, 429 and 503 later (Retry-After), 504 no answer in time
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/problem'}}}
    accepted:
      description: 'Accepted and stored; Location has the operation'
      headers:
        Location: {schema: {type: string}}
        ETag: {schema: {type: string}}
      content: {application/json: {schema: {$ref: '#/components/schemas/accepted'}}}
    preview:
      description: For a dry run, the events that would be appended, the intents of the first plan after it, the holds, and what it comes to
      content: {application/json: {schema: {$ref: '#/components/schemas/preview'}}}
    definition_steps:
      description: '202: all steps are accepted and stored. 200: a dry run, or there is no difference'
      content: {application/json: {schema: {$ref: '#/components/schemas/definition_steps'}}}
    why:
      description: format=json, or format=text for a terminal
      content:
        application/json: {schema: {$ref: '#/components/schemas/why'}}
        text/plain: {schema: {type: string}}
    snapshots:
      description: All items; 503 if no node responds, or the named repository cannot be read
      content: {application/json: {schema: {$ref: '#/components/schemas/snapshots'}}}
    repositories:
      description: All of them at once, by name; 503 while no node answers
      content: {application/json: {schema: {$ref: '#/components/schemas/repositories'}}}
    node_log:
      description: The lines, oldest first, and the failure that a task of the node was last explained by
      content: {application/json: {schema: {$ref: '#/components/schemas/node_log'}}}
    page:
      description: Items, and next_cursor when there are more
      content: {application/json: {schema: {$ref: '#/components/schemas/page'}}}
    audit:
      description: Entries, next_cursor when there are more, and how many match in all; or lines of CSV
      content:
        application/json: {schema: {$ref: '#/components/schemas/audit'}}
        text/csv: {schema: {type: string}}
    batch:
      description: One result per item, each with the status that a request of its own would have had
      content: {application/json: {schema: {$ref: '#/components/schemas/batch_results'}}}
    cluster:
      description: The cluster
      headers:
        ETag: {schema: {type: string}}
      content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/state.Cluster'}, {type: object, required: [endpoints], properties: {holds: {type: array, items: {$ref: '#/components/schemas/hold'}}, endpoints: {type: array, items: {$ref: '#/components/schemas/endpoint'}}, doing: {type: array, items: {type: string}, description: 'Progress of its recoveries and snapshots'}, copied_documents: {type: integer, description: 'In the stage copying: about how many documents it has so far. Only the leader knows it'}, lag_s: {type: integer, description: 'Of a follower: seconds since the newest complete pass began; absent while unknown'}}}]}}}
    operation:
      description: The operation
      content: {application/json: {schema: {$ref: '#/components/schemas/operation'}}}
  schemas:
    node_log:
      type: object
      required: [cluster, node, task_id, stdout, stderr]
      properties:
        cluster: {type: string}
        node: {type: string}
        task_id: {type: string}
        stdout: {type: array, items: {type: string}}
        stderr: {type: array, items: {type: string}}
        failure:
          type: object
          description: 'Absent if there was no failure since the node joined'
          properties:
            task_id: {type: string}
            why: {type: string, description: What names the cause}
            lines: {type: array, items: {type: string}, description: 'The last errors, oldest first, at most 5'}
            failed_at: {type: string, format: date-time}
    logged_event:
      description: 'An event of the log; the member named by `kind` has its data'
      allOf:
        - $ref: '#/components/schemas/event.Event'
        - {type: object, required: [kind], properties: {kind: {type: string}}}
    hold:
      allOf:
        - $ref: '#/components/schemas/state.Hold'
        - {type: object, required: [blocked_by], properties: {brief: {type: boolean, description: 'It began a moment ago, which is normal during a change'}, blocked_by: {type: string, description: 'Name of the rule for people; `rule` is its identifier. Requests accept both'}, rule_is_there_because: {type: string}}}
    endpoint:
      type: object
      required: [node, url, serves]
      properties:
        node: {type: string}
        url: {type: string}
        serves: {type: boolean}
        former: {type: boolean, description: 'On a platform that the cluster has left; it serves until it is released, and is listed last'}
        kibana_url: {type: string}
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
    operation:
      allOf:
        - $ref: '#/components/schemas/state.Operation'
        - type: object
          properties:
            holds: {type: array, items: {$ref: '#/components/schemas/hold'}}
            requests: {type: array, items: {$ref: '#/components/schemas/state.ElasticsearchRequest'}}
            doing: {type: array, items: {type: string}, description: 'Progress of the recoveries or snapshots that it waits for'}
            requested_by_name: {type: string}
            waits_for: {type: string, description: 'The operation it is queued behind'}
    tenant_line:
      type: object
      required: [name]
      properties:
        name: {type: string}
    sink_status:
      type: object
      required: [name, through_seq, lag_events, tenant, cluster, from_seq, configured_seq]
      properties:
        name: {type: string}
        tenant: {type: string, description: 'Only its events; empty, all'}
        cluster: {type: string}
        kinds: {type: array, items: {type: string}, description: 'Only events of these kinds; none: all'}
        from_seq: {type: integer}
        configured_seq: {type: integer}
        webhook:
          type: object
          properties:
            url: {type: string}
            format: {type: string}
            signed: {type: boolean}
            sends_token: {type: boolean}
        kafka:
          type: object
          properties:
            brokers: {type: string}
            topic: {type: string}
            security_protocol: {type: string}
            ca_certificates: {type: string}
            sasl_mechanism: {type: string}
            sasl_username: {type: string}
            has_password: {type: boolean}
        through_seq: {type: integer, description: 'Last event number delivered'}
        lag_events: {type: integer}
        failures: {type: integer, description: In a row}
        last_error: {type: string}
        stalled: {type: object, properties: {why: {type: string}, since: {type: string, format: date-time}}}
        set_aside: {type: integer, description: 'Events that the receiver rejected'}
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
    campaign_request:
      type: object
      additionalProperties: false
      description: Has either request or agents
      properties:
        selector: {$ref: '#/components/schemas/asked.Selector'}
        request: {$ref: '#/components/schemas/asked.Request'}
        agents: {$ref: '#/components/schemas/asked.AgentWork'}
        waves: {$ref: '#/components/schemas/asked.Waves'}
        confirm: {type: integer, minimum: 0, description: 'The number of targets. It stands for each cluster''s name where a request needs that; another number is refused'}
        reason: {type: string}
    campaign_undo:
      type: object
      additionalProperties: false
      properties:
        waves: {$ref: '#/components/schemas/asked.Waves'}
        confirm: {type: integer, minimum: 0, description: As when a campaign starts}
        reason: {type: string}
    campaign_skip:
      type: object
      additionalProperties: false
      required: [target]
      properties:
        target: {type: string, description: 'A cluster, or an agent''s id or host name'}
        reason: {type: string}
    campaign_accepted:
      type: object
      required: [campaign_id, seq, left_out]
      properties:
        campaign_id: {type: string}
        seq: {type: integer}
        left_out: {type: integer, description: 'Clusters that an undo leaves as they are; its dry run says why'}
    campaign:
      type: object
      required: [campaign, work, waiting, agents]
      properties:
        campaign: {$ref: '#/components/schemas/model.Campaign'}
        work: {type: string, description: 'What it does, in words'}
        waiting: {type: integer, description: Targets that an open campaign has yet to reach}
        agents:
          type: array
          description: That are being made safe to stop, or are down
          items: {type: object, required: [agent_id, hostname, downtime], properties: {agent_id: {type: string}, hostname: {type: string}, downtime: {$ref: '#/components/schemas/model.AgentDowntime'}}}
    campaign_preview:
      type: object
      required: [dry_run, work, plan, total, needs_confirmation, waves, takes_s, ends_at, changed, skipped, refused, would_fail, monthly_cost, items]
      properties:
        dry_run: {type: boolean}
        work: {type: string}
        plan: {$ref: '#/components/schemas/model.CampaignPlan'}
        total: {type: integer, description: The number of targets}
        needs_confirmation: {type: boolean, description: 'It is shown as with confirm; without, some clusters refuse'}
        waves: {type: integer}
        takes_s: {type: integer, description: 'An estimate, with all waits for windows and freezes'}
        ends_at: {type: string, format: date-time}
        changed: {type: integer}
        skipped: {type: integer}
        refused: {type: integer}
        would_fail: {type: integer}
        monthly_cost:
          type: array
          description: Of the clusters that change, for each currency
          items: {type: object, required: [currency, before, after], properties: {currency: {type: string}, before: {type: string}, after: {type: string}}}
        items:
          type: array
          items:
            type: object
            required: [target, outcome]
            properties:
              target: {type: string}
              tenant: {type: string}
              version: {type: string}
              hostname: {type: string}
              group: {type: string}
              outcome: {type: string, enum: [changed, skipped, refused, would_fail]}
              why: {type: string}
              nodes: {type: object, required: [restarted, added, removed, all_at_once], properties: {restarted: {type: integer}, added: {type: integer}, removed: {type: integer}, all_at_once: {type: boolean}}}
              wave: {type: integer}
              begins_at: {type: string, format: date-time}
              takes_s: {type: integer}
              waits_for_calendar: {type: boolean}
    windows_request:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/asked.WeeklyWindow'}}
        time_zone: {type: string, description: 'Such as Europe/Berlin; default: UTC'}
        reason: {type: string}
    calendar:
      type: object
      required: [cluster, tenant, freezes, is_open, planned]
      properties:
        cluster: {type: string}
        tenant: {type: string}
        windows: {$ref: '#/components/schemas/model.Windows'}
        windows_of: {type: string, enum: [cluster, tenant]}
        freezes: {type: array, items: {$ref: '#/components/schemas/model.Freeze'}}
        is_open: {type: boolean, description: Campaigns and automatic restarts may change it now}
        opens_at: {type: string, format: date-time}
        planned:
          type: array
          items:
            type: object
            required: [campaign, work, status, by_platform, is_emergency, reason]
            properties:
              campaign: {type: string}
              work: {type: string}
              node: {type: string, description: Whose agent is to be maintained}
              status: {type: string, enum: [waiting, paused, begun]}
              by_platform: {type: boolean}
              is_emergency: {type: boolean}
              reason: {type: string}
    freeze:
      type: object
      required: [freeze, tenant, cluster]
      properties:
        freeze: {$ref: '#/components/schemas/model.Freeze'}
        tenant: {type: string, description: 'Empty: of the fleet'}
        cluster: {type: string, description: 'Empty: of the whole tenant'}
    freeze_request:
      type: object
      additionalProperties: false
      description: Has one of cluster, tenant and fleet, one of expires_at and lasts_s, and a reason
      properties:
        cluster: {type: string}
        tenant: {type: string}
        fleet: {type: boolean}
        begins_at: {type: string, format: date-time, description: 'Default: now'}
        expires_at: {type: string, format: date-time}
        lasts_s: {type: integer, minimum: 1}
        reason: {type: string}
    rate:
      type: object
      required: [currency, tenant]
      description: What is in use now, an hour; what the month has come to, and comes to at this rate
      properties:
        tenant: {type: string}
        cluster: {type: string}
        currency: {type: string}
        hour: {type: string}
        hour_minor: {type: integer}
        month_to_date: {type: string}
        month_to_date_minor: {type: integer}
        month_projected: {type: string}
        month_projected_minor: {type: integer}
    invoice:
      allOf:
        - $ref: '#/components/schemas/model.Invoice'
        - type: object
          required: [total, lines]
          properties:
            total: {type: string, description: 'Amount in the main unit of the currency'}
            warning: {type: string, description: 'The total is negative'}
            lines:
              type: array
              items:
                allOf:
                  - $ref: '#/components/schemas/model.InvoiceLine'
                  - {type: object, required: [amount], properties: {amount: {type: string}}}
    booked:
      allOf:
        - $ref: '#/components/schemas/model.Booking'
        - type: object
          required: [amount, at, by, reason]
          properties:
            amount: {type: string, description: 'Amount in the main unit of the currency'}
            at: {type: string, format: date-time}
            by: {type: string}
            reason: {type: string}
    shown_terms:
      type: object
      properties:
        customer: {$ref: '#/components/schemas/model.Party'}
        currency: {type: string}
        time_zone: {type: string}
        taxes: {type: array, items: {type: object, properties: {name: {type: string}, percent: {type: string}}}}
        free_use: {type: array, items: {type: object, properties: {kind: {type: string}, hours: {type: integer}}}}
        minimum: {type: string}
        discount_percent: {type: string}
    readiness:
      type: object
      required: [ready, log_writable, mesos_connected, mesos_problem, framework_stopped, durable_seq, leader_term]
      properties:
        ready: {type: boolean}
        log_writable: {type: boolean}
        mesos_connected: {type: boolean}
        mesos_problem: {type: string}
        stuck: {type: boolean, description: "Only while the controller's thread is stuck"}
        framework_stopped: {type: boolean}
        durable_seq: {type: integer}
        leader_term: {type: integer}
        role: {type: string, enum: [leader, standby], description: Only where several controllers share the log}
        leader: {type: string, description: Its name; absent while none leads}
        lag_ms: {type: integer}
    controller:
      type: object
      required: [name, role, url, version, seq]
      properties:
        name: {type: string}
        role: {type: string, enum: [leader, standby, gone]}
        url: {type: string}
        version: {type: string}
        seq: {type: integer, description: Its newest event}
        lag_ms: {type: integer, description: Since it last had every acknowledged event; absent before the first time}
        reaches_leader: {type: boolean}
        plan_differences: {type: integer, description: Found by its process}
        problem: {type: string, description: Why it cannot lead; absent if it can}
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
    amounts:
      type: object
      properties:
        cpus_milli: {type: integer}
        mem_mib: {type: integer}
        disk_mib: {type: integer}
    undone:
      type: object
      properties:
        undoes: {type: string}
        operations: {type: array, items: {type: string}, description: That take it back}
        changes: {type: array, items: {type: string}, description: In plain sentences}
        requests: {type: array, items: {$ref: '#/components/schemas/model.Request'}, description: Of a dry run}
    trace:
      type: object
      required: [operation_id, tenant, cluster, truncated, roots]
      properties:
        operation_id: {type: string}
        tenant: {type: string}
        cluster: {type: string}
        truncated: {type: boolean}
        subject_seq: {type: integer, description: 'The requested event'}
        roots: {type: array, items: {$ref: '#/components/schemas/trace_node'}}
    trace_node:
      type: object
      description: An event, with those that it caused
      required: [seq, cause_seq, at, duration_us, kind, actor, sentence, children]
      properties:
        seq: {type: integer}
        cause_seq: {type: integer}
        at: {type: string, format: date-time}
        duration_us: {type: integer}
        kind: {type: string}
        actor: {type: string}
        sentence: {type: string}
        user_name: {type: string, description: "The person's full name, or the service's name"}
        span:
          type: object
          properties:
            outcome: {type: string, enum: [open, done, failed]}
            ended_seq: {type: integer}
            marks:
              type: array
              items: {type: object, required: [name, seq, at, after_us], properties: {name: {type: string}, seq: {type: integer}, at: {type: string, format: date-time}, after_us: {type: integer}}}
        facts: {type: object, additionalProperties: {type: string}}
        basis: {type: object, additionalProperties: {type: string}, description: 'Values on which the decision was based'}
        children: {type: array, items: {$ref: '#/components/schemas/trace_node'}}
    open_telemetry:
      type: object
      description: An ExportTraceServiceRequest of OpenTelemetry
      required: [resourceSpans]
      properties:
        resourceSpans: {type: array, items: {type: object, additionalProperties: true}}
    differences:
      type: object
      required: [from, to, items, truncated]
      properties:
        from: {$ref: '#/components/schemas/moment'}
        to: {$ref: '#/components/schemas/moment'}
        truncated: {type: boolean}
        items:
          type: array
          items:
            type: object
            required: [object, change]
            properties:
              object: {type: string}
              change: {type: string, enum: [added, removed, changed]}
              name: {type: string}
              tenant: {type: string}
              cluster: {type: string}
              path: {type: string}
              before: {description: As the object has it, x-any: true}
              after: {description: As the object has it, x-any: true}
    moment:
      type: object
      required: [seq, at]
      properties:
        seq: {type: integer}
        at: {type: string, format: date-time}
    use:
      type: object
      required: [from, to, items]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        items:
          type: array
          items:
            type: object
            required: [tenant, cpu_hours, mem_gib_hours, disk_gib_hours, node_hours, cluster_hours]
            properties:
              tenant: {type: string}
              cluster: {type: string}
              cpu_hours: {type: number}
              mem_gib_hours: {type: number}
              disk_gib_hours: {type: number}
              node_hours: {type: number}
              cluster_hours: {type: number, description: That the cluster existed}
    audit_entry:
      type: object
      required: [seq, at, action]
      properties:
        seq: {type: integer}
        at: {type: string, format: date-time}
        action: {type: string}
        user: {type: string, description: "A person's user name, or the id of a service's token"}
        user_name: {type: string, description: "The person's full name, or the service's name"}
        change: {type: string, description: The change in words}
        before: {type: string, description: The values before it}
        after: {type: string, description: The values after it}
        address: {type: string}
        tenant: {type: string}
        cluster: {type: string}
        operation_id: {type: string}
        method: {type: string}
        url: {type: string}
        reason: {type: string}
        outcome: {type: string}
        detail: {type: string}
        request: {type: object, additionalProperties: true, description: What was asked for}
        finished_at: {type: string, format: date-time}
    problem:
      type: object
      required: [type, title, status, detail]
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        field: {type: string, description: 'Path of the invalid field'}
        rule: {type: string, description: 'Name of the rule that refused the request'}
        instance: {type: string}
    backup:
      type: object
      properties:
        name: {type: string}
        through_seq: {type: integer, description: 'Last event number in the backup'}
        chain_hash: {type: string, description: 'Hash of the record at through_seq, in hexadecimal'}
        taken_at: {type: string, format: date-time}
        bytes: {type: integer, description: 'Size of all files, including files shared with other backups'}
        has_secrets: {type: boolean}
        of_this_log: {type: boolean, description: 'False if another installation created it; it is not managed here'}
    digest:
      type: object
      description: What store/digests/format.md explains, with bytes in hexadecimal
      required: [seq, first_seq, through_seq, root, chain_hash, previous_digest_seq, signed_at, signed_at_us, key_id, signature]
      properties:
        seq: {type: integer, description: Of the event}
        first_seq: {type: integer}
        through_seq: {type: integer}
        root: {type: string}
        chain_hash: {type: string}
        previous_digest_seq: {type: integer, description: 0 for the first}
        signed_at: {type: string, format: date-time}
        signed_at_us: {type: integer, description: 'Microseconds since 1970, as signed'}
        key_id: {type: string}
        public_key: {type: string, description: 'From the log; verify with your own copy of the key'}
        signature: {type: string, description: Ed25519}
    proof:
      type: object
      required: [seq, record_hash, path, digest]
      properties:
        seq: {type: integer}
        kind: {type: string, description: 'Time of the event'}
        time_at: {type: string, format: date-time}
        record_hash: {type: string, description: 'BLAKE2b-256 of the stored record'}
        record: {type: string, description: 'The record (see store/log/format.md); omitted if it contains a token''s hash'}
        path: {type: array, items: {type: string}, description: 'Merkle path, lowest level first'}
        digest: {$ref: '#/components/schemas/digest'}
    accepted:
      type: object
      required: [operation_id, seq, revision]
      properties:
        operation_id: {type: string}
        cluster: {type: string}
        seq: {type: integer}
        revision: {type: integer}
        replayed: {type: boolean}
    preview:
      type: object
      required: [dry_run, events, next, holds]
      properties:
        dry_run: {type: boolean}
        events: {type: array, items: {$ref: '#/components/schemas/logged_event'}}
        next: {type: array, items: {$ref: '#/components/schemas/logged_event'}}
        holds: {type: array, items: {$ref: '#/components/schemas/hold'}}
        consequences:
          type: array
          items: {type: string}
          description: >-
            What it comes to, in plain sentences; which nodes restart and how, how much data moves, what cannot be taken
            back
        data: {$ref: '#/components/schemas/data_moved'}
        fit:
          type: object
          description: Whether the agents have room for an operation or an evacuation now. Each dry run is judged by itself
          required: [text]
          properties:
            fits: {type: boolean, description: Absent when it is not known}
            text: {type: string}
            takes_room: {type: boolean, description: The operation fits and needs more of the agents}
            group: {type: string, description: The first that lacks room}
            count: {type: integer, description: The most nodes of the wanted size with which that group fits}
            resources: {$ref: '#/components/schemas/model.Resources', description: The nearest size with which the wanted number fits}
        nodes: {type: object, description: 'Absent while the operation would be queued', required: [restarted, added, removed, all_at_once], properties: {restarted: {type: integer}, added: {type: integer}, removed: {type: integer}, all_at_once: {type: boolean}}}
        cost: {type: object, description: 'Absent while the operation would be queued', required: [after], properties: {before: {$ref: '#/components/schemas/quote'}, after: {$ref: '#/components/schemas/quote'}}}
    data_moved:
      type: object
      description: >-
        How much data the change moves from node to node, from what the nodes keep now. Only of changes that are of
        data; `unknown` alone when Elasticsearch does not say.
      properties:
        moved_bytes_min: {type: integer, description: 'Minimum amount of data that moves'}
        moved_bytes_max: {type: integer}
        dropped_bytes: {type: integer, description: 'Size of deleted copies'}
        estimated: {type: boolean, description: 'Estimated as described by `how`'}
        how: {type: string}
        unknown: {type: string, description: 'Reason for missing values'}
    made_by:
      type: object
      required: [kind]
      properties:
        kind: {type: string, enum: [operation, policy, unknown], description: 'unknown: not created by this installation, or too long ago'}
        operation_id: {type: string}
        policy: {type: string}
        seq: {type: integer, description: 'Event number'}
    listed_snapshot:
      type: object
      required: [repository, snapshot, state, taken_by, shards, failed_shards]
      properties:
        repository: {type: string}
        snapshot: {type: string}
        state: {type: string, enum: [in_progress, success, partial, failed, incompatible]}
        taken_by: {$ref: '#/components/schemas/made_by'}
        started_at: {type: string, format: date-time}
        ended_at: {type: string, format: date-time, description: Absent while it is taken}
        shards: {type: integer}
        failed_shards: {type: integer}
        reason: {type: string, description: 'Elasticsearch''s reason for a partial snapshot'}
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
    messages:
      type: object
      description: By the English text. A value may be a key here itself
      additionalProperties:
        type: object
        required: [id, values]
        properties:
          id: {type: string, description: "The sentence with its values named, as: Node {node} joined the cluster."}
          values: {type: object, additionalProperties: {type: string}}
    snapshots:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/listed_snapshot'}
        unread_repositories: {type: array, items: {type: string}, description: 'Repositories that Elasticsearch could not read; absent if none'}
    repositories:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            required: [repository, registered_by]
            properties:
              repository: {type: string}
              registered_by: {$ref: '#/components/schemas/made_by'}
              location: {type: string, description: 'Location as Elasticsearch reports it; absent if unknown'}
              read_only: {type: boolean, description: 'True if the cluster cannot write to it; absent if unknown'}
              writer: {type: string, description: 'The cluster that writes to a read-only repository; absent if none'}
    page:
      type: object
      required: [items]
      properties:
        next_cursor: {type: string, description: 'Cursor of the next page; absent on the last page'}
        seq: {type: integer, description: 'Number of the last event included'}
        revision: {type: integer, description: 'Revision of the cluster'}
    sink:
      type: object
      additionalProperties: false
      description: 'Has either webhook or kafka. Read-only fields are in responses only.'
      properties:
        kinds: {type: array, items: {type: string}, description: 'Only events of these kinds, such as agent_ready; none: all'}
        name: {type: string, description: As in the path}
        webhook:
          type: object
          additionalProperties: false
          required: [url]
          properties:
            url: {type: string, format: uri, description: 'http or https, without user and password'}
            secret:
              type: string
              writeOnly: true
              description: 'Secret that signs each body: 16 to 256 printable characters; empty removes it, absent keeps it'
            signed: {type: boolean, readOnly: true}
            sends_token: {type: boolean, readOnly: true}
            secret_use: {type: string, writeOnly: true, enum: ['', bearer], description: 'bearer: send the secret as a bearer token instead of signing'}
            format: {type: string, enum: ['', cloudevents, cloudevents-batch], description: 'Format of the body; empty: own envelope format'}
        kafka:
          type: object
          additionalProperties: false
          required: [brokers, topic]
          properties:
            brokers: {type: string, maxLength: 8000, description: 'HOST:PORT, separated by commas'}
            topic: {type: string}
            security_protocol: {type: string, enum: ['', plaintext, ssl, sasl_plaintext, sasl_ssl], description: 'Empty: plaintext'}
            ca_certificates:
              type: string
              maxLength: 16384
              description: 'CA certificates for the brokers (PEM); empty: the system''s'
            sasl_mechanism: {type: string, enum: ['', PLAIN, SCRAM-SHA-256, SCRAM-SHA-512], description: With sasl_* only}
            sasl_username: {type: string, maxLength: 255, description: With sasl_* only}
            sasl_password:
              type: string
              writeOnly: true
              maxLength: 256
              description: 'Printable characters; absent keeps the current value'
            has_password: {type: boolean, readOnly: true}
        tenant: {type: string, description: Only its events}
        cluster: {type: string, description: Only its events}
        from_seq: {type: integer, minimum: 0, description: 'First event number to deliver'}
        reason: {type: string, writeOnly: true}
        configured_seq: {type: integer, readOnly: true, description: 'Event number of its last change'}
        through_seq: {type: integer, readOnly: true, description: 'Last event number delivered, from the log'}
        lag_events: {type: integer, readOnly: true, description: 'Number of events not processed yet'}
        failures: {type: integer, readOnly: true, description: 'Number of consecutive failed deliveries'}
        last_error: {type: string, readOnly: true}
        stalled: {type: object, readOnly: true, properties: {why: {type: string}, since: {type: string, format: date-time}}}
    price_list:
      type: object
      additionalProperties: false
      description: 'Has a currency and prices, or names a tenant and is `general`'
      properties:
        tenant: {type: string, description: 'Empty: for all tenants without a price list of their own'}
        currency: {type: string, pattern: '^[A-Za-z]{3}$', description: Of ISO 4217}
        minor_digits: {type: integer, minimum: 0, maximum: 4, description: 'Decimal digits of the currency; default from ISO 4217'}
        effective_at: {type: string, format: date-time, description: 'Start of validity, now or later; default: now'}
        prices:
          type: object
          additionalProperties: false
          description: Of one hour, in billionths of the currency's unit; what is not named is free
          properties:
            cpu_hour_nanos: {type: integer, description: Of one core}
            memory_gib_hour_nanos: {type: integer}
            storage_gib_hour_nanos: {type: integer}
            ssd_gib_hour_nanos: {type: integer, description: 'Price for disks whose type is in ssd_disk_types'}
            cluster_hour_nanos: {type: integer, description: 'Price per cluster while it exists, even if suspended'}
        high_availability:
          type: array
          description: Of those that apply, the largest factor multiplies cpu, memory, storage and SSD
          items:
            type: object
            additionalProperties: false
            properties:
              zones: {type: integer, description: 'That hold data, at least'}
              dedicated_masters: {type: integer, description: 'That run, at least'}
              factor_permille: {type: integer, minimum: 1, maximum: 100000}
        ssd_disk_types: {type: array, items: {type: string}}
        revocable_permille: {type: integer, maximum: 1000, description: 'Share of the price for revocable CPU and memory'}
        note: {type: string}
        general: {type: boolean, description: 'End the tenant''s own prices; the general price list applies again'}
        reason: {type: string}
    closing:
      type: object
      additionalProperties: false
      properties:
        tenant: {type: string}
        month: {type: string, description: 'Month such as 2026-11; must be over in the tenant''s time zone'}
        corrects: {type: string, description: 'Alternatively the invoice to correct, with a reason'}
        reason: {type: string}
    budget:
      type: object
      additionalProperties: false
      required: [currency, alert_percents]
      properties:
        currency: {type: string, pattern: '^[A-Za-z]{3}$', description: 'Currency of the tenant''s prices'}
        minor_digits: {type: integer, minimum: 0, maximum: 4, description: 'Decimal digits of the currency; default from ISO 4217'}
        monthly: {type: [string, number], description: 'Amount, such as 1999 or "19.99"'}
        monthly_minor: {type: integer, minimum: 1, description: 'Alternatively the amount in the currency''s smallest unit'}
        alert_percents: {type: array, items: {type: integer, minimum: 1, maximum: 1000}, description: Ascending}
        reason: {type: string}
    audit:
      type: object
      required: [items, count, count_is_exact]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/audit_entry'}}
        next_cursor: {type: string}
        count: {type: integer, maximum: 1000, description: 'Of all that match, on this page or not'}
        count_is_exact: {type: boolean, description: 'False: at least this many entries match'}
    party:
      type: object
      additionalProperties: false
      properties:
        name: {type: string, maxLength: 200}
        address: {type: array, maxItems: 10, items: {type: string, maxLength: 200}, description: Its lines}
        tax_number: {type: string, maxLength: 200}
        reason: {type: string}
    booking:
      type: object
      additionalProperties: false
      required: [tenant, currency, amount, text]
      properties:
        tenant: {type: string}
        currency: {type: string, description: 'Currency of the tenant''s prices'}
        amount: {description: 'Amount; negative for a credit', type: [number, string]}
        text: {type: string, maxLength: 200, description: As the invoice says it}
        reason: {type: string}
    billing_terms:
      type: object
      additionalProperties: false
      properties:
        customer: {$ref: '#/components/schemas/party'}
        currency: {type: string, description: Of the minimum}
        minimum: {description: 'Minimum monthly charge', type: [number, string]}
        discount_percent: {description: 'Discount on charges after free use', type: [number, string]}
        free_use:
          type: array
          items: {type: object, additionalProperties: false, properties: {kind: {type: string, enum: [cpu, memory, storage, ssd, cluster]}, hours: {type: integer, description: 'Free hours per month of one core, one GiB or one cluster'}}}
        taxes:
          type: array
          items: {type: object, additionalProperties: false, properties: {name: {type: string}, percent: {type: [number, string]}}}
        time_zone: {type: string, description: 'Time zone of the billing month, such as Asia/Shanghai; default: UTC. Applies from the next month that has not begun in any time zone'}
        reason: {type: string}
    resources:
      type: object
      additionalProperties: false
      properties:
        cpus_milli: {type: integer, description: Thousandths of a core}
        mem_mib: {type: integer, description: 'Memory of the node, including the Java heap'}
        disk_mib: {type: integer, description: 'Size of the persistent volume; for a coordinating node, of its sandbox'}
    label_pair:
      type: object
      additionalProperties: false
      required: [key]
      properties:
        key: {type: string}
        value: {type: string}
    constraint:
      type: object
      additionalProperties: false
      required: [attribute, operator]
      properties:
        attribute:
          type: string
          maxLength: 255
          description: An attribute of the agents, hostname (or @hostname), or of their fault domain, @zone or @region
        operator: {type: string, enum: [like, unlike, unique, group_by, cluster, max_per]}
        value:
          type: string
          maxLength: 255
          description: >-
            like, unlike: a regular expression (RE2) for the whole value. unique: none. group_by: how many values there
            are at least, or empty. cluster: the value, or empty for the first node's. max_per: how many nodes a value
            takes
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
    definition_steps:
      type: object
      required: [cluster, steps, notes, operations, earlier_operations]
      properties:
        cluster: {type: string}
        steps:
          type: array
          items:
            type: object
            required: [what]
            properties:
              what: {type: string, description: 'What changes, with the new and the present value'}
              request: {$ref: '#/components/schemas/model.Request'}
              windows: {$ref: '#/components/schemas/model.Windows'}
              autoscaling: {type: object, required: [group], properties: {group: {type: string}, policy: {$ref: '#/components/schemas/model.Autoscaling'}}}
              preview: {$ref: '#/components/schemas/preview'}
        notes: {type: array, items: {type: string}}
        operations: {type: array, items: {type: string}, description: In the order of their steps}
        earlier_operations: {type: array, items: {type: string}, description: Those that were open already; the cluster is as defined once they have succeeded too}
        dry_run: {type: boolean}
        etag: {type: string, description: 'Of a dry run: the ETag of the definition that it compared, without quotes'}
        seq: {type: integer}
        revision: {type: integer}
        replayed: {type: boolean}
    create_cluster:
      type: object
      required: [name, spec]
      properties:
        name: {type: string}
        tenant: {type: string}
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
        reason: {type: string, maxLength: 500}
    resize:
      type: object
      additionalProperties: false
      required: [group]
      description: Resources, a count, or both
      properties:
        group: {type: string}
        resources: {$ref: '#/components/schemas/resources'}
        count: {type: integer, minimum: 1, description: 'New number'}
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
    install_kibana:
      type: object
      additionalProperties: false
      properties:
        version: {type: string, description: 'Empty, the configuration''s for the cluster''s version'}
        resources: {$ref: '#/components/schemas/resources'}
        preemptible: {type: boolean}
        reason: {type: string, maxLength: 500}
    setting:
      type: object
      additionalProperties: false
      description: Its full name, as Elasticsearch shows it with flat_settings
      required: [key]
      properties:
        key: {type: string, maxLength: 200}
        value: {type: string, maxLength: 1000}
        unset: {type: boolean, description: Take the setting away}
    restart:
      type: object
      additionalProperties: false
      properties:
        group: {type: string, description: 'Only this one; empty, every group of Elasticsearch'}
        node: {type: string, description: Only this node}
        full: {type: boolean, description: All at once}
        confirm: {type: string, description: "The cluster's name, for a full restart"}
        authority: {type: string, enum: [add, use, drop], description: 'The next step in replacing the certificate authority: trust a new one too, sign with it, stop trusting the old one'}
        reason: {type: string, maxLength: 500}
    upgrade:
      type: object
      additionalProperties: false
      required: [version]
      properties:
        version: {type: string, description: Of the catalogue}
        repository: {type: string, description: "That a snapshot of all goes to first; empty, none is taken"}
        confirm: {type: string, description: "The cluster's name, when the two versions do not work together"}
        reason: {type: string, maxLength: 500}
    configure:
      type: object
      additionalProperties: false
      required: [group, settings]
      properties:
        group: {type: string}
        settings: {type: array, minItems: 1, maxItems: 256, items: {$ref: '#/components/schemas/setting'}}
        reason: {type: string, maxLength: 500}
    cluster_settings:
      type: object
      additionalProperties: false
      properties:
        persistent: {type: array, items: {$ref: '#/components/schemas/setting'}}
        transient: {type: array, items: {$ref: '#/components/schemas/setting'}}
        reason: {type: string, maxLength: 500}
    replicas:
      type: object
      additionalProperties: false
      required: [replicas]
      properties:
        replicas: {type: integer, minimum: 0, maximum: 100}
        indices: {type: array, maxItems: 256, items: {type: string}, description: 'Names or patterns; none, all'}
        confirm: {type: string, description: "The cluster's name, for fewer than one"}
        reason: {type: string, maxLength: 500}
    index_settings:
      type: object
      additionalProperties: false
      required: [indices]
      description: At least one of refresh_interval and routing
      properties:
        indices: {type: array, minItems: 1, maxItems: 256, items: {type: string}, description: Names or patterns}
        refresh_interval: {type: string, description: 'A duration such as 30s, or -1 to disable'}
        routing: {type: array, items: {$ref: '#/components/schemas/asked.Setting'}, description: 'Allocation filters with keys such as require.box; an empty value removes one'}
        reason: {type: string, maxLength: 500}
    indices:
      type: object
      additionalProperties: false
      required: [indices]
      properties:
        indices: {type: array, maxItems: 256, items: {type: string}, description: Names or patterns}
        reason: {type: string, maxLength: 500}
    plugin:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, description: As _cat/plugins shows it}
        uri: {type: string, description: "Of its archive; empty, the catalogue's"}
        sha256: {type: string, description: 'Of the archive, 64 hexadecimal digits'}
    install_plugin:
      type: object
      additionalProperties: false
      required: [plugin]
      properties:
        plugin: {$ref: '#/components/schemas/plugin'}
        reason: {type: string, maxLength: 500}
    repository:
      type: object
      additionalProperties: false
      required: [repository]
      properties:
        repository: {type: string}
        location: {type: string, description: "An absolute path on the agents, below repository_root/TENANT. Without it: repository_root/TENANT/CLUSTER/REPOSITORY, which no other cluster writes to. In a bucket: BUCKET or BUCKET/PATH"}
        type: {type: string, enum: [fs, s3, gcs, azure], default: fs}
        client: {type: string, description: "Of a bucket: whose credentials in the keystore are used; default: default"}
        read_only: {type: boolean, default: false, description: "Only restore from it. A location that another cluster writes to is registered read-only in any case; the operation's detail names the writer"}
        reason: {type: string, maxLength: 500}
    take_snapshot:
      type: object
      additionalProperties: false
      required: [repository, snapshot]
      properties:
        repository: {type: string}
        snapshot: {type: string}
        indices: {type: array, maxItems: 256, items: {type: string}, description: 'Names or patterns; none, all'}
        reason: {type: string, maxLength: 500}
    restore_snapshot:
      type: object
      additionalProperties: false
      properties:
        indices: {type: array, maxItems: 256, items: {type: string}, description: 'Names or patterns; none, all'}
        global_state: {type: boolean, description: 'Templates, pipelines, lifecycle policies and persistent settings too'}
        features: {type: string, description: 'Feature states of Elasticsearch, with commas between them'}
        reason: {type: string, maxLength: 500}
    lifecycle_rules:
      type: array
      maxItems: 32
      description: The first that selects an index decides. Ages count from its rollover, or from the end of the date in its name
      items:
        type: object
        additionalProperties: false
        required: [indices]
        properties:
          indices: {type: string, description: 'A data stream, an alias, a name without its date or number, or a pattern'}
          rollover_after_s: {type: integer, minimum: 60}
          rollover_mib: {type: integer, minimum: 1}
          warm_after_s: {type: integer, minimum: 0}
          cold_after_s: {type: integer, minimum: 0}
          merge_after_s: {type: integer, minimum: 0}
          delete_after_s: {type: integer, minimum: 3600}
          total_mib: {type: integer, minimum: 1, description: Of all primary shards; beyond it the oldest indices are deleted}
          repository: {type: string, description: Takes a snapshot of each index before it is deleted}
    set_lifecycle:
      type: object
      additionalProperties: false
      required: [rules]
      properties:
        rules: {$ref: '#/components/schemas/lifecycle_rules'}
        confirm: {type: string, description: "The cluster's name, if a rule deletes"}
        reason: {type: string, maxLength: 500}
    lifecycle:
      type: object
      required: [rules, items]
      properties:
        rules: {$ref: '#/components/schemas/lifecycle_rules'}
        note: {type: string, description: 'Why the rules rest, or the indices are not listed'}
        next_cursor: {type: string}
        items:
          type: array
          items:
            type: object
            required: [index, rule, status, primary_bytes, documents, segments]
            properties:
              index: {type: string}
              rule: {type: string}
              status: {type: string, enum: [current, finished, due, left_alone]}
              primary_bytes: {type: integer}
              documents: {type: integer}
              segments: {type: integer}
              tier: {type: string, description: That it should be on}
              finished_at: {type: string, format: date-time}
              deletes_at: {type: string, format: date-time}
              why: {type: string, description: 'It is due for deletion, or left alone'}
    content_kind: {type: string, enum: [pipeline, component_template, index_template, template, alias, file]}
    set_content:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items:
          type: array
          maxItems: 100
          items:
            type: object
            additionalProperties: false
            required: [kind, name, body]
            properties:
              kind: {$ref: '#/components/schemas/content_kind'}
              name: {type: string}
              body: {type: object, additionalProperties: true, description: 'As the engine takes it. Of an alias: indices with its properties, or rollover. Of a file: text'}
        reason: {type: string, maxLength: 500}
    content:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            required: [kind, name, body, status]
            properties:
              kind: {$ref: '#/components/schemas/content_kind'}
              name: {type: string}
              body: {type: object, additionalProperties: true}
              status: {type: string, enum: [applied, drifted, unknown]}
              drift: {type: string}
    keystore_change:
      type: object
      additionalProperties: false
      required: [values]
      properties:
        values: {type: object, additionalProperties: {type: [string, 'null']}, description: 'By key; null removes one. Others stay'}
        reason: {type: string, maxLength: 500}
    document_search:
      type: object
      additionalProperties: false
      properties:
        indices: {type: string, description: 'Names or patterns, with commas between them; default: all'}
        query: {type: string, maxLength: 4096, description: "In Lucene's syntax; all words must match"}
        time_field: {type: string, description: 'Default: @timestamp. Empty: no order'}
        from: {type: string, description: 'A time, or so long ago, such as 15m. Without it there is no range and no histogram'}
        to: {type: string, description: 'Default: now'}
        size: {type: integer, minimum: 0, maximum: 500, default: 100}
        offset: {type: integer, minimum: 0, maximum: 10000}
    found_documents:
      type: object
      required: [total, took_ms, is_partial, fields, items]
      properties:
        total: {type: integer}
        took_ms: {type: integer}
        is_partial: {type: boolean, description: Some shards did not answer in time}
        failure: {type: string, description: Of the first shard that failed}
        histogram:
          type: object
          required: [interval_s, buckets]
          properties:
            interval_s: {type: integer}
            buckets: {type: array, items: {type: object, required: [at, count], properties: {at: {type: string, format: date-time}, count: {type: integer}}}}
        fields:
          type: array
          description: Of the items, with their five most frequent values
          items:
            type: object
            required: [name, documents, top]
            properties:
              name: {type: string}
              documents: {type: integer}
              top: {type: array, items: {type: object, required: [value, count], properties: {value: {type: string}, count: {type: integer}}}}
        items:
          type: array
          items:
            type: object
            required: [index, id, fields]
            properties:
              index: {type: string}
              id: {type: string}
              time: {type: string, description: As the document has it}
              fields: {type: object, additionalProperties: {type: string}, description: By their dotted names}
    engine_request:
      type: object
      additionalProperties: false
      required: [path]
      properties:
        method: {type: string, enum: [GET, POST]}
        path: {type: string, maxLength: 2000}
        body: {type: string}
    engine_answer:
      type: object
      required: [status, body]
      properties:
        status: {type: integer}
        body: {type: string}
    query_group:
      type: object
      required: [user, path, shape, count, percent, mean_ms, max_ms, last_at]
      properties:
        user: {type: string, description: "Or the client's address"}
        path: {type: string}
        shape: {type: string, description: The body without its values}
        count: {type: integer, description: In the sample}
        percent: {type: integer}
        mean_ms: {type: integer}
        max_ms: {type: integer}
        last_at: {type: string, format: date-time}
    queries:
      type: object
      required: [sampled, slow_ms, frequent, slow]
      properties:
        sampled: {type: integer}
        slow_ms: {type: integer, description: From which a search counts as slow}
        frequent: {type: array, items: {$ref: '#/components/schemas/query_group'}}
        slow: {type: array, items: {$ref: '#/components/schemas/query_group'}}
    policies:
      type: object
      additionalProperties: false
      description: 'Absent policies are not enforced'
      properties:
        replicas_min: {type: integer, minimum: 0, description: Of every index}
        shards_per_node_max: {type: integer, minimum: 1}
        snapshots: {$ref: '#/components/schemas/asked.SnapshotSchedule'}
        correct: {type: boolean, description: 'Correct violations; default: only report them'}
        node_start_s: {type: integer, minimum: 1, description: 'How long a node may take to start before it counts as late; absent: 600'}
        node_stop_s: {type: integer, minimum: 1, description: "How long a node may take to stop before it is killed; absent: the engine's default"}
    set_policies:
      type: object
      description: Without policies a cluster has none of its own, and those of its tenant count
      additionalProperties: false
      properties:
        policies: {$ref: '#/components/schemas/policies'}
        reason: {type: string, maxLength: 500}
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
    why:
      type: object
      required: [subject, answer, wanted, doing, held, next, lately]
      properties:
        subject: {type: string}
        answer: {type: string, description: The one sentence}
        wanted:
          type: array
          items:
            type: object
            required: [text]
            properties:
              text: {type: string}
              operation: {type: string, description: That wants it}
              by: {type: string}
              by_name: {type: string, description: "The person's full name, or the service's name"}
              at: {type: string, format: date-time}
              reason: {type: string}
        failed:
          type: array
          description: 'Nodes that fail to start'
          items:
            type: object
            required: [text, node]
            properties:
              text: {type: string}
              node: {type: string}
              lines: {type: array, items: {type: string}, description: 'Last errors from the log'}
              at: {type: string, format: date-time}
        doing: {type: array, items: {type: string}}
        held:
          type: array
          items:
            allOf:
              - $ref: '#/components/schemas/hold'
              - {type: object, properties: {what_can_be_done: {type: string}, can_be_overridden: {type: boolean}, operation: {type: string}}}
        next: {type: array, items: {type: object, required: [text], properties: {text: {type: string}, at: {type: string, format: date-time, description: Where a moment is known}}}}
        left_out: {type: object, additionalProperties: {type: integer}, description: 'Number of omitted items per list; lists end after 100 items'}
        alerts: {type: array, description: Firing alerts of the cluster, items: {$ref: '#/components/schemas/alert'}}
        scaling: {type: array, description: Open advice and holds of the autoscaler, items: {type: string}}
        lately: {type: array, description: 'Latest events', items: {type: object, required: [seq, at, text], properties: {seq: {type: integer}, at: {type: string, format: date-time}, text: {type: string}}}}
    only_reason:
      type: object
      additionalProperties: false
      properties:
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
    set_security:
      type: object
      additionalProperties: false
      required: [enabled]
      properties:
        enabled: {type: boolean}
        confirm: {type: string, description: The cluster's name}
        reason: {type: string, maxLength: 500}
    put_user:
      type: object
      additionalProperties: false
      properties:
        role: {type: string, enum: [reader, writer, admin], description: Required for a new user}
        password: {type: string, minLength: 8, maxLength: 72, description: Printable ASCII; required for a new user}
        reason: {type: string, maxLength: 500}
    copy:
      type: object
      additionalProperties: false
      required: [source]
      properties:
        source: {type: string, description: 'A cluster of the same tenant, or a URL that the configuration allows'}
        standby: {type: boolean, description: Keep following instead of switching}
        failover: {type: boolean, description: The follower takes over when its source loses all data nodes}
        lag_max_s: {type: integer, minimum: 1, description: 'With more lag it does not take over by itself; absent: controller.failover_lag_max_s'}
        rate_max_mib: {type: integer, minimum: 0, maximum: 100000, description: 'MiB of the source that are read in a second; absent or 0: no limit'}
        queries: {type: array, maxItems: 100, description: Compared besides the recorded ones, items: {$ref: '#/components/schemas/asked.SearchQuery'}}
        accept_differences: {type: boolean, description: Switch although queries are answered differently}
        max_block_s: {type: integer, minimum: 1, maximum: 604800, description: 'If the switch has not committed after so long, it fails, the write block is lifted and the copy keeps following; absent: no limit'}
        reason: {type: string, maxLength: 500}
    limit_copy:
      type: object
      additionalProperties: false
      required: [rate_max_mib]
      properties:
        rate_max_mib: {type: integer, minimum: 0, maximum: 100000, description: 'MiB of the source that are read in a second; 0: no limit'}
        reason: {type: string, maxLength: 500}
    move:
      type: object
      additionalProperties: false
      properties:
        platform: {type: string, description: 'Empty, with release_proxies: the cluster stays where it is'}
        release_proxies: {type: boolean, description: 'Those on other platforms stop, once the new ones serve'}
        reason: {type: string, maxLength: 500}
    switch_over:
      type: object
      additionalProperties: false
      properties:
        force: {type: boolean, description: Without the source; writes since the last pass are lost}
        confirm: {type: string, description: The cluster's name}
        queries: {type: array, maxItems: 100, description: Compared besides the recorded ones, items: {$ref: '#/components/schemas/asked.SearchQuery'}}
        accept_differences: {type: boolean, description: Switch although queries are answered differently}
        max_block_s: {type: integer, minimum: 1, maximum: 604800, description: 'If the switch has not committed after so long, it fails, the write block is lifted and the copy keeps following; absent: no limit'}
        reason: {type: string, maxLength: 500}
    release:
      type: object
      additionalProperties: false
      required: [confirm]
      properties:
        confirm: {type: string, description: The cluster's name}
        detach: {type: boolean, description: Keep the data as an independent cluster}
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
    known_setting:
      type: object
      required: [key, value]
      properties:
        key: {type: string}
        value: {type: string}
    catalogue:
      type: object
      required: [items]
      properties:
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
    batch_results:
      type: object
      required: [results]
      properties:
        results:
          type: array
          items:
            type: object
            required: [status]
            properties:
              status: {type: integer}
              accepted: {$ref: '#/components/schemas/accepted'}
              preview: {$ref: '#/components/schemas/preview'}
              problem: {$ref: '#/components/schemas/problem'}
    tenant:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string}
    quantities:
      type: object
      additionalProperties: false
      properties:
        cpus_milli: {type: integer, minimum: 0, maximum: 1000000000000}
        mem_mib: {type: integer, minimum: 0, maximum: 1000000000000}
        disk_mib: {type: integer, minimum: 0, maximum: 1000000000000}
    quota:
      type: object
      properties:
        guarantee: {$ref: '#/components/schemas/quantities'}
        limit: {$ref: '#/components/schemas/quantities'}
    quota_change:
      type: object
      additionalProperties: false
      description: At least one of guarantee and limit; no guarantee may exceed its limit
      properties:
        guarantee: {$ref: '#/components/schemas/quantities'}
        limit: {$ref: '#/components/schemas/quantities'}
        reason: {type: string, maxLength: 500}
    tenant_quota:
      type: object
      required: [tenant, role, quota, wanted, reserved, used, left]
      properties:
        tenant: {type: string}
        role: {type: string, description: The Mesos role}
        seq: {type: integer, description: 'Event number of the last change; 0 if none'}
        quota: {$ref: '#/components/schemas/quota'}
        intended: {$ref: '#/components/schemas/quota'}
        refused: {type: string, description: 'The master''s reason for refusing the last quota'}
        found:
          description: >-
            What the master was found to hold instead, set by somebody else; there until ours is in force again. With no
            quota of ours it is only reported
          allOf: [{$ref: '#/components/schemas/quota'}]
        wanted: {$ref: '#/components/schemas/quantities'}
        reserved: {$ref: '#/components/schemas/quantities'}
        used: {$ref: '#/components/schemas/quantities'}
        left:
          description: 'Remaining resources; unlimited ones are omitted'
          allOf: [{$ref: '#/components/schemas/amounts'}]
    token:
      type: object
      additionalProperties: false
      required: [role]
      properties:
        role: {type: string, enum: [viewer, operator, billing, admin, searcher]}
        tenant: {type: string, description: 'Default: the caller''s tenant; empty: all tenants'}
        description: {type: string, maxLength: 255}
        expires_at: {type: string, description: In 90 days when absent}
        service: {type: string, maxLength: 100, description: 'Name of the program that uses the token; not for personal tokens'}
    role: {type: string, enum: [viewer, operator, billing, admin, searcher]}
    grant:
      type: object
      additionalProperties: false
      required: [tenant, role]
      properties:
        tenant: {type: string, description: 'Empty: all tenants. An admin of all tenants is a platform administrator'}
        role: {$ref: '#/components/schemas/role'}
    password: {type: string, format: password, minLength: 12, maxLength: 1024}
    sign_in_methods:
      type: object
      properties:
        single_sign_on: {type: string, description: 'Name of the identity provider; absent when there is none'}
    credentials:
      type: object
      additionalProperties: false
      required: [name, password]
      properties:
        name: {type: string}
        password: {type: string, format: password}
    password_change:
      type: object
      additionalProperties: false
      required: [current_password, password]
      properties:
        current_password: {type: string, format: password}
        password: {$ref: '#/components/schemas/password'}
    session:
      type: object
      required: [user, tenant, role]
      properties:
        user: {type: string, description: "A person's user name, or the id of a service's token"}
        tenant: {type: string, description: 'Of the grant in use; empty: all tenants'}
        role: {$ref: '#/components/schemas/role'}
        person: {$ref: '#/components/schemas/person'}
        is_searcher: {type: boolean, description: The person has the role searcher in this tenant too}
        session: {type: integer, description: "Which of the person's sessions this is"}
        csrf_token: {type: string, description: Send it as X-CSRF-Token}
    person:
      type: object
      required: [name, display_name, grants, disabled, source, sessions]
      properties:
        name: {type: string}
        display_name: {type: string}
        grants: {type: array, items: {$ref: '#/components/schemas/grant'}}
        disabled: {type: boolean}
        source: {type: string, enum: [local, oidc], description: 'Of an oidc account only `disabled` can be changed'}
        signed_in_at: {type: string, format: date-time}
        sessions: {type: array, items: {$ref: '#/components/schemas/state.Session'}}
    new_account:
      type: object
      additionalProperties: false
      required: [name, grants, password]
      properties:
        name: {type: string, maxLength: 100, description: Letter case is ignored}
        display_name: {type: string, maxLength: 255}
        grants: {type: array, minItems: 1, items: {$ref: '#/components/schemas/grant'}}
        password: {$ref: '#/components/schemas/password'}
    account_change:
      type: object
      additionalProperties: false
      properties:
        display_name: {type: string, maxLength: 255}
        grants: {type: array, minItems: 1, items: {$ref: '#/components/schemas/grant'}}
        disabled: {type: boolean}
        password: {$ref: '#/components/schemas/password'}
    money:
      type: object
      required: [currency, amount]
      properties:
        currency: {type: string}
        amount: {type: string, description: Decimal}
    signal_name: {type: string, enum: [search_rate, search_latency, index_rate, index_latency, rejections, cpu, heap, load, disk, read_rate, write_rate, documents, store, lag, produce_rate, consume_rate]}
    metric_targets: {type: array, items: {type: object, required: [targets, labels], properties: {targets: {type: array, items: {type: string}}, labels: {type: object, additionalProperties: {type: string}}}}}
    top:
      type: object
      required: [items, clusters]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/top_line'}}
        clusters: {type: integer}
    top_line:
      type: object
      required: [cluster, tenant, health, alerts, values]
      properties:
        cluster: {type: string}
        tenant: {type: string}
        health: {type: string}
        alerts: {type: integer}
        values: {type: object, description: By the name of the signal, additionalProperties: {type: number}}
    signals:
      type: object
      required: [source, from, step_s, series]
      properties:
        source: {type: string, enum: [prometheus, controller]}
        note: {type: string, description: Why Prometheus was not used}
        from: {type: string, format: date-time, description: Time of the first value}
        step_s: {type: integer}
        series: {type: array, items: {$ref: '#/components/schemas/series'}}
    series:
      type: object
      required: [name, unit, values]
      properties:
        name: {$ref: '#/components/schemas/signal_name'}
        unit: {type: string, enum: [per_second, seconds, ratio, count, bytes, bytes_per_second]}
        values: {type: array, description: 'One for each step; null: unknown', items: {type: [number, 'null']}}
    alert:
      type: object
      required: [fingerprint, name, severity, summary, labels, seq]
      properties:
        cluster: {type: string, description: Absent for the controller}
        fingerprint: {type: string}
        name: {type: string}
        severity: {type: string}
        summary: {type: string}
        labels: {type: array, items: {$ref: '#/components/schemas/model.Label'}}
        started_at: {type: string, format: date-time}
        seq: {type: integer, description: Of the event whose trace tells its story}
        silence: {$ref: '#/components/schemas/model.Silence'}
    listed_silence:
      type: object
      required: [alert, expires_at, reason, by, seq]
      properties:
        cluster: {type: string}
        alert: {type: string}
        expires_at: {type: string, format: date-time}
        reason: {type: string}
        by: {type: string}
        seq: {type: integer}
    alerts:
      type: object
      required: [items, firing, silences, is_monitored]
      properties:
        is_monitored: {type: boolean, description: 'False: no Alertmanager is configured'}
        items: {type: array, items: {$ref: '#/components/schemas/alert'}}
        firing: {type: integer, description: Including those beyond the limit}
        silences: {type: array, items: {$ref: '#/components/schemas/listed_silence'}}
    alertmanager_message:
      type: object
      required: [alerts]
      properties:
        alerts: {type: array, items: {type: object, required: [status, labels, startsAt], properties: {status: {type: string, enum: [firing, resolved]}, labels: {type: object, additionalProperties: {type: string}}, annotations: {type: object, additionalProperties: {type: string}}, startsAt: {type: string, format: date-time}, fingerprint: {type: string}}}}
    alerts_received:
      type: object
      required: [logged, repeated, skipped]
      properties:
        logged: {type: integer}
        repeated: {type: integer}
        skipped: {type: array, description: Why each of the others was not taken, items: {type: string}}
    silence:
      type: object
      additionalProperties: false
      required: [for_s]
      properties:
        for_s: {type: [integer, string], description: 'Seconds, or a time such as 2h; at most 90 days'}
        reason: {type: string, maxLength: 500, description: Required here or in X-Reason}
    scalers:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/scaler'}}
    scaler:
      type: object
      required: [group, count, policy, decision_seq, can_accept]
      properties:
        group: {type: string}
        count: {type: integer}
        policy: {$ref: '#/components/schemas/model.Autoscaling'}
        decision: {$ref: '#/components/schemas/event.ScalingDecided'}
        decision_seq: {type: integer}
        decided_at: {type: string, format: date-time}
        can_accept: {type: boolean}
    set_autoscaling:
      type: object
      additionalProperties: false
      required: [policy]
      properties:
        policy: {$ref: '#/components/schemas/asked.Autoscaling'}
        reason: {type: string, maxLength: 500}
    accept_scaling:
      type: object
      additionalProperties: false
      properties:
        decision_seq: {type: integer, description: Refuse if newer advice has replaced this}
        reason: {type: string, maxLength: 500}
    checks:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {type: object, required: [name, area, title], properties: {name: {type: string}, area: {type: string}, title: {type: string}}}}
    advice:
      type: object
      required: [items, not_judged]
      properties:
        inspected_at: {type: string, format: date-time, description: Absent if no node answered}
        items: {type: array, items: {$ref: '#/components/schemas/finding'}}
        not_judged: {type: array, description: Checks that lack their data, items: {type: string}}
    finding:
      type: object
      required: [id, check, subject, severity, title, cause, figures, remedy, can_undo]
      properties:
        id: {type: string, description: It changes when the repair does}
        check: {type: string}
        subject: {type: string}
        severity: {type: string, enum: [critical, warning, info]}
        title: {type: string}
        cause: {type: string}
        figures: {type: array, items: {$ref: '#/components/schemas/model.Figure'}}
        remedy: {type: string}
        repair: {$ref: '#/components/schemas/model.Request'}
        can_undo: {type: boolean}
    advice_history:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/episode'}}
    episode:
      type: object
      required: [check, subject, severity, title, from]
      properties:
        check: {type: string}
        subject: {type: string}
        severity: {type: string, enum: [critical, warning, info]}
        title: {type: string}
        from: {type: string, format: date-time}
        until: {type: string, format: date-time}
        ended_by: {type: string, enum: [change, itself]}
        false_alarm: {type: boolean, description: A warning that ended by itself soon and without harm}
    fleet_line:
      type: object
      required: [name, tenant, phase, version, health, nodes_wanted, nodes_joined, shards, unassigned_shards]
      properties:
        name: {type: string}
        tenant: {type: string}
        phase: {type: string, enum: [running, suspended, deleted, deleting]}
        version: {type: string}
        health: {type: string, enum: [unknown, red, yellow, green]}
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
          required: [kind, text]
          properties:
            kind: {type: string, enum: [red, node_fails, unreachable, node_down, alert, blocked, yellow, scaling]}
            text: {type: string}
            blocked_by: {type: string, description: The rule}
    fleet:
      type: object
      required: [items, count, attention_count, attention, health, versions, monthly, seq]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/fleet_line'}}
        next_cursor: {type: string}
        count: {type: integer, description: Clusters that match the filters}
        attention_count: {type: integer}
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
    quote:
      type: object
      description: 'List prices, before discounts and taxes; a month is 730 hours. Amounts are decimals, absent without a price list'
      required: [cpus_milli, mem_mib, storage_mib, ssd_mib, high_availability_permille]
      properties:
        cpus_milli: {type: integer}
        mem_mib: {type: integer}
        storage_mib: {type: integer}
        ssd_mib: {type: integer}
        high_availability_permille: {type: integer, description: 'Factor on resources; 1000: none'}
        currency: {type: string}
        hourly: {type: string}
        monthly: {type: string}
        monthly_by_kind: {type: object, description: 'cpu, memory, storage, ssd and cluster', additionalProperties: {type: string}}
    cost_line:
      type: object
      required: [currency, amount, hours]
      properties:
        day: {type: string, format: date}
        tenant: {type: string}
        cluster: {type: string}
        currency: {type: string, description: Empty for use without a price list}
        amount: {type: string, description: Decimal}
        hours: {type: object, description: 'Core hours (cpu), GiB hours (memory, storage, ssd) and cluster hours (cluster)', additionalProperties: {type: number}}
    costs:
      type: object
      required: [from, to, totals, days, tenants, clusters]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        totals: {type: array, items: {$ref: '#/components/schemas/cost_line'}}
        days: {type: array, description: Days with use in order, items: {$ref: '#/components/schemas/cost_line'}}
        tenants: {type: array, description: The 100 most expensive of each currency, items: {$ref: '#/components/schemas/cost_line'}}
        clusters: {type: array, description: The 100 most expensive of each currency, items: {$ref: '#/components/schemas/cost_line'}}

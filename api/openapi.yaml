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
    finds other tenants' things as 404. In the examples of answers, lists are shortened, so counts and totals may exceed them.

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
    IfMatch: {name: If-Match, in: header, description: 'ETag from a previous response; 412 if the resource has changed since', schema: {type: string}}
    Reason: {name: X-Reason, in: header, description: 'Reason for the change, kept in the audit log; can also be sent as "reason" in the body', schema: {type: string, maxLength: 500}}
    Emergency: {name: X-Emergency, in: header, description: 'Why an administrator overrides freezes, and for a campaign windows too; kept in the audit log', schema: {type: string, maxLength: 500}}
    Campaign: {name: campaign, in: path, required: true, schema: {type: string}}
    LastEventId: {name: Last-Event-ID, in: header, description: 'Number of the last event received', schema: {type: integer}}
    action: {name: action, in: query, schema: {type: string, enum: [create, scale, resize, delete, suspend, resume, label, restart, upgrade, configure, settings, replicas, open_indices, close_indices, index_settings, install_plugin, remove_plugin, register_repository, take_snapshot, delete_snapshot, restore_snapshot, policies, lifecycle, content, keystore, read_documents, proxies, install_kibana, remove_kibana, set_companion, remove_companion, security, set_user, remove_user, copy, limit_copy, move, switch_over, release, undelete, protect, restore_kept, purge_kept, reinstate, set_retention, pause, continue, cancel, override, create_tenant, delete_tenant, set_quota, set_policies, issue_token, revoke_token, use_token, request, configure_sink, remove_sink, publish_price_list, close_invoice, set_budget, set_billing_terms, name_seller, silence_alert, end_silence, set_autoscaling, book, sign_digest, set_account, remove_account, set_password, sign_in, sign_out, take_backup, take_over_installation, evacuate_agent, return_agent, declare_lost, set_windows, freeze, lift_freeze, start_campaign, pause_campaign, continue_campaign, skip_in_campaign, cancel_campaign, override_campaign, reboot_agent]}}
    serving: {name: serving, in: query, description: 'The version that this gateway got last, if it serves that; if it is current, the certificates are left out', schema: {type: string}}
    in_force: {name: in_force, in: query, description: The agent has loaded its rules; only then does it count as having a firewall, schema: {type: boolean}}
    agent_address: {name: address, in: query, description: Only clusters with a node on the agent of this address, schema: {type: string}}
    at: {name: at, in: query, description: 'Point in time: an event number or an RFC 3339 time between the first and the newest event. The response header ESaaS-Seq has the number of the last event before it', schema: {type: string}}
    moment_from: {name: from, in: query, required: true, description: Event number or time, schema: {type: string}}
    moment_to: {name: to, in: query, description: 'Event number or time; default: now', schema: {type: string}}
    agent: {name: agent, in: query, description: 'Agent id or address', schema: {type: string}}
    cluster: {name: cluster, in: query, schema: {type: string}}
    confirm: {name: confirm, in: query, description: 'Repeat the cluster''s name; can also be sent in the body', schema: {type: string}}
    compression: {name: compression, in: query, schema: {type: string, enum: [none, zstd], default: none}}
    cursor: {name: cursor, in: query, description: 'next_cursor of the previous page', schema: {type: string}}
    rehearse: {name: rehearse, in: query, description: 'only: test the configuration on a temporary node, or for a move the networks, and change nothing; never: skip this test. Default: test each new configuration before the first node restarts', schema: {type: string, enum: [only, never]}}
    definition_form: {name: form, in: query, description: 'keyed: lists are objects by name. file: as `esaas apply` takes it', schema: {type: string, enum: [keyed, file], default: keyed}}
    dry_run: {name: dry_run, in: query, description: 'Return the consequences without changing anything', schema: {type: boolean, default: false}}
    export_cursor: {name: cursor, in: query, description: 'Value of ESaaS-Cursor or ESaaS-Next-Cursor', schema: {type: string}}
    export_format: {name: format, in: query, schema: {type: string, enum: [csv, jsonl, cloudevents, focus, focus-1.1, xlsx], default: csv}}
    export_limit: {name: limit, in: query, description: 'Records per page; default: all records as a stream', schema: {type: integer, minimum: 1, maximum: 10000}}
    format: {name: format, in: query, schema: {type: string, enum: [json, text, csv, jsonl, otlp], default: json}}
    remote_url: {name: from, in: query, required: true, description: 'The URL of a [[remote]] table with take_over', schema: {type: string}}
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
    kafka: {name: kafka, in: query, description: 'A Kafka cluster of the configuration', schema: {type: string}}
    topics: {name: topics, in: query, description: 'With commas between them', schema: {type: string}}
    indexer_name: {name: name, in: query, description: 'Of the indexer, its alias, template, pipeline and rule', schema: {type: string}}
    delete_after_s: {name: delete_after_s, in: query, description: 'How long indices are kept; default: for ever', schema: {type: integer, minimum: 0}}
    line_format: {name: line_format, in: query, description: 'For a ready pipeline: nginx, java, syslog or json', schema: {type: string}}
    charset: {name: charset, in: query, description: 'Of the messages; default: UTF-8', schema: {type: string}}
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
    all_conditions: {name: all, in: query, description: 'Add every other condition that needs attention', schema: {type: boolean, default: false}}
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
    least_severity: {name: severity, in: query, description: This severity and worse ones, schema: {type: string, enum: [info, warning, critical], default: info}}
    condition_type: {name: type, in: query, description: Only conditions of this type, schema: {type: string}}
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
      content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/state.Cluster'}, {type: object, required: [endpoints], properties: {has_way_back: {type: boolean, description: It was adopted and can move back outside}, status: {$ref: '#/components/schemas/cluster_status'}, holds: {type: array, items: {$ref: '#/components/schemas/hold'}}, endpoints: {type: array, items: {$ref: '#/components/schemas/endpoint'}}, doing: {type: array, items: {type: string}, description: 'Progress of its recoveries and snapshots'}, copied_documents: {type: integer, description: 'In the stage copying: about how many documents it has so far. Only the leader knows it'}, lag_s: {type: integer, description: 'Of a follower: seconds since the newest complete pass began; absent while unknown'}}}]}}}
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
    amounts:
      type: object
      properties:
        cpus_milli: {type: integer}
        mem_mib: {type: integer}
        disk_mib: {type: integer}
    audit_entry:
      type: object
      required: [seq, at, action]
      properties:
        seq: {type: integer}
        at: {type: string, format: date-time}
        action: {type: string}
        user: {type: string, description: "A person's user name, or the id of a service's token"}
        via: {type: string, description: "The campaign that asked for the user, or `drill`"}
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
        impact: {$ref: '#/components/schemas/impact'}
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
        nodes: {type: object, required: [restarted, added, removed, all_at_once], properties: {restarted: {type: integer}, added: {type: integer}, removed: {type: integer}, all_at_once: {type: boolean}}}
        cost: {type: object, required: [after], properties: {before: {$ref: '#/components/schemas/quote'}, after: {$ref: '#/components/schemas/quote'}}}
    impact:
      type: object
      description: What a change of clusters does if nothing fails. Of several steps or clusters, the sum or the worst
      required: [outage, restarts, data_deleted, access_widened, address_changed, reversible, seconds, unknown]
      properties:
        outage: {type: string, enum: [none, writes, partial, full], description: 'writes: only writes are refused; partial: some indices are unavailable. The election of a master does not count'}
        restarts: {type: integer, description: Elasticsearch nodes that stop and start again on their own data}
        data_moved: {type: object, description: Absent when nothing is known to move, required: [bytes_min, bytes_max], properties: {bytes_min: {type: integer}, bytes_max: {type: integer}}}
        data_deleted:
          type: array
          items:
            type: object
            required: [kind, name]
            properties:
              kind: {type: string, description: 'cluster, volume, index, shards (some of the index that is named), snapshot, writes, or a kind of declared content'}
              name: {type: string}
              cluster: {type: string, description: In a sum over clusters}
        data_deleted_more: {type: integer, description: 'A sum over clusters lists 1000; so many more are deleted'}
        access_widened: {type: boolean, description: Somebody can reach the cluster or do something there who could not}
        address_changed: {type: boolean, description: 'An address of a proxy, or without proxies of a node, ends or changes its scheme'}
        reversible: {type: boolean, description: An undo or another request brings back what there was}
        seconds: {type: integer, description: An estimate}
        cost: {type: object, description: 'Of a month at list prices, as decimals. Absent without prices, or with several currencies', required: [currency, before, after], properties: {currency: {type: string}, before: {type: string}, after: {type: string}}}
        unknown: {type: array, description: Members that may be worse than they say, items: {type: string, enum: [outage, restarts, data_moved, data_deleted, address_changed, reversible, seconds]}}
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
    audit:
      type: object
      required: [items, count, count_is_exact]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/audit_entry'}}
        next_cursor: {type: string}
        count: {type: integer, maximum: 1000, description: 'Of all that match, on this page or not'}
        count_is_exact: {type: boolean, description: 'False: at least this many entries match'}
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
        impact: {$ref: '#/components/schemas/impact'}
        notes: {type: array, items: {type: string}}
        operations: {type: array, items: {type: string}, description: In the order of their steps}
        earlier_operations: {type: array, items: {type: string}, description: Those that were open already; the cluster is as defined once they have succeeded too}
        dry_run: {type: boolean}
        etag: {type: string, description: 'Of a dry run: the ETag of the definition that it compared, without quotes'}
        seq: {type: integer}
        revision: {type: integer}
        replayed: {type: boolean}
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
        settings: {type: array, description: 'Of a bucket, such as endpoint or storage_class; never its keys', items: {type: object, required: [key, value], properties: {key: {type: string}, value: {type: string}}}}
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
          spare_s: {type: integer, minimum: 0, description: 'How long an index is spared that arrives or is written to after its time; default: delete_after_s, and at most a day'}
    set_lifecycle:
      type: object
      additionalProperties: false
      required: [rules]
      properties:
        rules: {$ref: '#/components/schemas/lifecycle_rules'}
        confirm: {type: string, description: "The cluster's name, if a rule deletes"}
        reason: {type: string, maxLength: 500}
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
    why:
      type: object
      required: [subject, answer, wanted, doing, held, next, lately]
      properties:
        subject: {type: string}
        answer: {type: string, description: The one sentence}
        conditions: {type: array, description: Worst first, items: {$ref: '#/components/schemas/condition'}}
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
    set_security:
      type: object
      additionalProperties: false
      required: [enabled]
      properties:
        enabled: {type: boolean}
        confirm: {type: string, description: The cluster's name}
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
    quantities:
      type: object
      additionalProperties: false
      properties:
        cpus_milli: {type: integer, minimum: 0, maximum: 1000000000000}
        mem_mib: {type: integer, minimum: 0, maximum: 1000000000000}
        disk_mib: {type: integer, minimum: 0, maximum: 1000000000000}
    signal_name: {type: string, enum: [search_rate, search_latency, index_rate, index_latency, rejections, cpu, heap, load, disk, read_rate, write_rate, documents, store, lag, produce_rate, consume_rate]}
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

# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/audit:
  get:
    operationId: list_audit
    summary: "Search the audit log: time, user, change and result"
    x-roles: VOBA
    parameters: [user, action, cluster, tenant, outcome, from, to, words, cursor, limit, order, changes_only, details, audit_format, time_zone, at]
    responses:
      '200': {$ref: '#/components/responses/audit'}
/v1/trace/{operation}:
  parameters: [Operation]
  get:
    operationId: get_trace
    summary: Get all events of an operation as a tree by cause
    x-roles: VOA
    parameters: [format, at]
    responses:
      '200':
        description: format=json (a tree), text (for a terminal), or otlp (one ExportTraceServiceRequest for Jaeger or Tempo)
        content:
          application/json: {schema: {oneOf: [{$ref: '#/components/schemas/trace'}, {$ref: '#/components/schemas/open_telemetry'}]}}
          text/plain: {schema: {type: string}}
/v1/diff:
  get:
    operationId: get_diff
    summary: Compare the state at two points in time; tokens and sinks only for administrators
    x-roles: VOA
    x-no-at: from and to are its moments
    parameters: [moment_from, moment_to, tenant, cluster, format]
    responses:
      '200':
        description: format=json or text. Items have object, name, path, change (added, removed, changed), before and after
        content:
          application/json: {schema: {$ref: '#/components/schemas/differences'}}
          text/plain: {schema: {type: string}}
/v1/events/{event}/trace:
  parameters: [Event]
  get:
    operationId: get_event_trace
    summary: Get the causes and effects of an event
    x-roles: VOA
    parameters: [format, at]
    responses:
      '200':
        description: format=json (a tree), text (the event is marked by >), or otlp
        content:
          application/json: {schema: {oneOf: [{$ref: '#/components/schemas/trace'}, {$ref: '#/components/schemas/open_telemetry'}]}}
          text/plain: {schema: {type: string}}
/v1/usage:
  get:
    operationId: get_usage
    summary: Get core, memory, disk and node hours by cluster, tenant or interval
    x-roles: VOBA
    parameters: [from, to, tenant, cluster, group, format, at]
    responses:
      '200':
        description: format=json, csv or jsonl; intervals only as csv or jsonl
        content:
          application/json: {schema: {$ref: '#/components/schemas/use'}}
          text/csv: {schema: {type: string}}
          application/x-ndjson: {schema: {type: string}}
/v1/events:
  get:
    operationId: stream_events
    summary: Stream the event log as server-sent events, without gaps
    description: |
      Each event's id is its seq. A client that connects again sends Last-Event-ID and goes on after it. Without `from`
      the stream begins with what happens next. A comment comes every 15 s of silence. Whoever reads too slowly gets
      older events from the disk; whoever reads nothing for 30 s is cut off, and goes on from its last id.

      With `snapshot=true` (and no `from`) it begins with the fleet as it is: an event `snapshot` for each tenant, cluster
      and open operation, with {"type": ..., "object": ...} as GET shows it, then `snapshot_end`, whose id is the seq at
      which that was so; the events behind that seq follow. A client that sends Last-Event-ID had its snapshot and gets
      none.

      With `at` it is the log as it was then: it begins with `from` (the first event when absent), or with the fleet as it
      was then, and ends with that moment's last event, whose id comes last in any case. Who comes back with that id has
      seen it all and gets 204, upon which a browser comes back no more.
    x-roles: VOA
    x-sync: true
    parameters: [from, snapshot, tenant, cluster, kind, at, LastEventId]
    responses:
      '200': {description: The stream, content: {text/event-stream: {schema: {type: object, description: One event, properties: {id: {type: string}, event: {type: string}, data: {type: string, contentMediaType: application/json}}}}}}
      '204': {description: 'With `at`: nothing is left to be read'}
/v1/events/{event}/proof:
  parameters:
    - {name: event, in: path, required: true, description: Event number, schema: {type: integer, minimum: 1}}
  get:
    operationId: get_event_proof
    summary: Get a proof that an event is covered by a signed digest
    description: |
      404 with the rule `in_a_digest` while no digest is over it. How it is checked, and what is signed, is in
      store/digests/format.md; `esaas log verify --proof` does it with the key's public half alone.
    x-roles: VOA
    parameters: [at]
    responses:
      '200': {description: The proof, content: {application/json: {schema: {$ref: '#/components/schemas/proof'}}}}
/v1/digests:
  get:
    operationId: list_digests
    summary: List signed digests of the log, oldest first
    x-roles: voa
    parameters: [wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/digest'}}}}]}}}}
  post:
    operationId: sign_digest
    summary: Sign the log now; without new events, returns the newest digest
    x-roles: a
    responses:
      '201': {description: Signed, content: {application/json: {schema: {$ref: '#/components/schemas/digest'}}}}
/v1/digests/{digest}:
  parameters:
    - {name: digest, in: path, required: true, description: Event number, schema: {type: integer, minimum: 1}}
  get:
    operationId: get_digest
    summary: Get a digest with its signature and public key
    x-roles: voa
    parameters: [at]
    responses:
      '200': {description: The digest, content: {application/json: {schema: {$ref: '#/components/schemas/digest'}}}}
/v1/backups:
  get:
    operationId: list_backups
    summary: List backups, oldest first, and the one in progress
    x-roles: voa
    x-sync: true
    x-standby: leader
    x-no-at: it tells what is in the folder of backups, which is not in the log
    parameters: [wide_limit, cursor]
    responses:
      '200':
        description: The backups
        content:
          application/json:
            schema:
              type: object
              properties:
                items: {type: array, items: {$ref: '#/components/schemas/backup'}}
                under_way:
                  type: object
                  description: The backup in progress, also after a restart
                  properties:
                    name: {type: string}
                    since: {type: string, format: date-time}
                    seq: {type: integer, description: 'Event number of the request'}
                failed:
                  type: object
                  description: 'The last failure since the newest backup'
                  properties:
                    name: {type: string}
                    why: {type: string}
                    seq: {type: integer, description: 'Event number of the request'}
  post:
    operationId: take_backup
    summary: Start a backup of the log
    description: |
      202 once it is in the log that it is to be taken: it is then, whatever happens to this process, and what came of it
      is in the list. Refused by name: `backup_directory` (none is configured), `one_backup_at_a_time`, `unique`, and
      `backup_free_space` (it would not fit, or take the reserve of the disk that the log is on).
    x-roles: a
    parameters: [dry_run, rehearse, IdempotencyKey]
    requestBody:
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            properties:
              name: {type: string, pattern: '^[a-z0-9][a-z0-9-]{0,62}$', description: 'Default: the current time'}
              secrets: {type: boolean, default: false, description: Include keys and password hashes}
          example: {name: before-the-upgrade}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202':
        description: Begun
        content: {application/json: {schema: {type: object, properties: {name: {type: string}, seq: {type: integer}}}, example: {name: before-the-upgrade, seq: 1204}}}

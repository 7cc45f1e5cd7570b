# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/sinks:
  get:
    operationId: list_sinks
    summary: List sinks and their progress
    x-roles: A
    x-sync: true
    x-standby: leader
    parameters: [wide_limit, cursor, tenant, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/sink_status'}}}}]}}}}
/v1/sinks/{sink}:
  parameters:
    - {name: sink, in: path, required: true, schema: {type: string}}
  x-resource: sink
  get:
    operationId: get_sink
    summary: Get a sink with its position (through_seq), lag (lag_events) and last error
    x-roles: A
    x-sync: true
    x-standby: leader
    parameters: [at]
    responses:
      '200': {description: The sink, content: {application/json: {schema: {$ref: '#/components/schemas/sink'}}}}
  put:
    operationId: put_sink
    summary: "Create or change a sink: forward events to a webhook or Kafka, at least once and in order"
    description: |
      A new sink begins with what happens next, or at `from_seq` (1: all that ever happened). One that is there goes on
      where it is, unless `from_seq` is another one than it was given before. It is for administrators of all
      tenants, for the controller reaches more than a tenant may; with `tenant` a sink gets that tenant's events, and the
      tenant's administrators see it and may remove it.

      A webhook gets POSTs of {"sink", "first_seq", "last_seq", "events": [...]}, the events as GET /v1/events shows them,
      with the headers ESaaS-Sink, ESaaS-First-Seq and ESaaS-Last-Seq, and with a secret ESaaS-Signature: sha256=HEX, the
      HMAC-SHA-256 of the body; or, with secret_use `bearer`, Authorization: Bearer SECRET. With the format `cloudevents-batch` it gets an array of CloudEvents 1.0 instead
      (application/cloudevents-batch+json), with `cloudevents` one CloudEvent a POST (application/cloudevents+json): `data`
      is the event, type `esaas.KIND`, subject TENANT/CLUSTER, the extension `sequence` its seq, and the id is another one
      where a restored log gives a seq again. A POST has 500 events at the most, and ends behind 512 KiB of them. Any 2xx
      takes them; anything else is tried again, after 250 ms at first and 30 s at the longest, or after what a 429 or 503
      says by Retry-After (seconds or a date). After a 410 nothing is sent until the sink is configured anew. After a 413
      less is sent at once, and an event that is too large by itself is set aside (SinkEventSetAside); with Kafka too. Who
      gets CloudEvents is asked first by OPTIONS whether it wants them (WebHook-Request-Origin: esaas), and gets none when
      it allows another origin alone.

      Kafka gets a message an event, keyed by its cluster (else its tenant), with the header seq. `sasl_password` is kept
      where no event and no answer shows it. It stays when it is not given, and has to be given again when brokers,
      security_protocol or sasl_mechanism become other ones. What deserves a warning, as PLAIN over sasl_plaintext does,
      is in `warnings`. Beside another change of the same sink that is on its way it is a 409 of the rule changed_meanwhile,
      and may be asked for again.

      After five failures in a row, or when it asks for more than 30 s, the sink is stalled, which is an event, and tried on. How far a sink has come is an event
      too, every 5 s at most; sinks get neither. After a crash of the server what was delivered behind the last such event
      is delivered again: tell events by their seq, and after a restore of an older log, which gives seqs again, by their
      `prev_hash` too.
    x-roles: a
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/sink'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {description: Logged, content: {application/json: {schema: {type: object, required: [name, seq], properties: {name: {type: string}, seq: {type: integer}, warnings: {type: array, items: {type: string}}}}}}}
  delete:
    operationId: remove_sink
    summary: Remove a sink and its position
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {description: Logged, content: {application/json: {schema: {type: object, required: [name, seq], properties: {name: {type: string}, seq: {type: integer}}}}}}

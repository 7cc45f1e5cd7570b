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

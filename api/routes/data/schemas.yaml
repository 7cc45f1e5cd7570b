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
          rule: {type: string, description: 'Empty if none selects it; its status is left_alone then'}
          status: {type: string, enum: [current, finished, due, left_alone]}
          primary_bytes: {type: integer}
          documents: {type: integer}
          segments: {type: integer}
          tier: {type: string, description: That it should be on}
          finished_at: {type: string, format: date-time}
          deletes_at: {type: string, format: date-time}
          why: {type: string, description: 'It is due for deletion, or left alone'}
content_kind: {type: string, enum: [pipeline, component_template, index_template, template, alias, file, query]}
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
          body: {type: object, additionalProperties: true, description: 'As the engine takes it. Of an alias: indices with its properties, or rollover. Of a file: text. Of a query: indices, query, within_s, limit and time_field'}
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
          matches: {type: integer, description: 'Of a query, at the last sample'}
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
offset_counts:
  type: object
  description: Of one partition they add up to its end
  required: [earlier, indexed, rejected, skipped, lost, waiting]
  properties:
    earlier: {type: integer, description: Before the account began}
    indexed: {type: integer}
    rejected: {type: integer, description: 'They are in rejected-INDEX, with their reasons'}
    skipped: {type: integer, description: 'Markers of transactions, and messages that were aborted, compacted or without a value'}
    lost: {type: integer, description: Kafka dropped them before they were read}
    waiting: {type: integer}
indexers:
  type: object
  required: [items]
  properties:
    items:
      type: array
      items:
        type: object
        required: [name, kafka, topics, index, status, counts, partitions]
        properties:
          name: {type: string}
          kafka: {type: string}
          topics: {type: array, items: {type: string}}
          index: {type: string}
          status: {type: string, enum: [reading, replaying, paused, stalled, unknown]}
          why: {type: string, description: It is stalled}
          read_at: {type: string, format: date-time}
          counts: {$ref: '#/components/schemas/offset_counts'}
          partitions:
            type: array
            items:
              type: object
              required: [topic, partition, end, counts, rewound, losses]
              properties:
                topic: {type: string}
                partition: {type: integer}
                end: {type: integer}
                counts: {$ref: '#/components/schemas/offset_counts'}
                rewound: {type: integer, description: Counted offsets that are still to be read again}
                losses:
                  type: array
                  description: The last eight
                  items:
                    type: object
                    required: [found_at, why]
                    properties:
                      found_at: {type: string, format: date-time}
                      why: {type: string}
                      first: {type: integer, description: Absent if Kafka cannot tell}
                      last: {type: integer}
topic_sample:
  type: object
  required: [items]
  properties:
    items:
      type: array
      items:
        type: object
        required: [partition, offset, document]
        properties:
          partition: {type: integer}
          offset: {type: integer}
          document: {type: object, additionalProperties: true}

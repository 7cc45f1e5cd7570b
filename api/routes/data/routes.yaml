# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/clusters/{cluster}/lifecycle:
  parameters: [Cluster]
  get:
    operationId: get_lifecycle
    summary: Get the lifecycle rules, and the stage of each index
    x-roles: VOA
    x-standby: leader
    x-no-at: Elasticsearch is asked, and tells only what is
    parameters: [text, wide_limit, cursor]
    responses:
      '200': {description: The rules and a page of indices, content: {application/json: {schema: {$ref: '#/components/schemas/lifecycle'}, example: {rules: [{indices: logs, delete_after_s: 2592000}], items: [{index: logs-2026.01.15, rule: logs, status: current, primary_bytes: 5200, documents: 3, segments: 1}]}}}}
  put:
    operationId: set_lifecycle
    summary: Replace the rules by which indices roll over, move, are merged, and are deleted
    x-roles: OA
    x-handler: set_contents
    x-change: lifecycle
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/set_lifecycle'}, example: {rules: [{indices: logs, rollover_mib: 51200, delete_after_s: 2592000}], confirm: search}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/content:
  parameters: [Cluster]
  get:
    operationId: get_content
    summary: List the declared templates, pipelines and aliases, and how the engine differs from them
    x-roles: VOA
    x-standby: leader
    x-no-at: Elasticsearch is asked, and tells only what is
    responses:
      '200': {description: All items, content: {application/json: {schema: {$ref: '#/components/schemas/content'}, example: {items: [{kind: alias, name: logs, body: {rollover: true}, status: applied}]}}}}
  put:
    operationId: set_content
    summary: Replace the declared templates, pipelines and aliases, and put back what has drifted
    x-roles: OA
    x-handler: set_contents
    x-change: content
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/set_content'}, example: {items: [{kind: alias, name: logs, body: {rollover: true}}]}}}}
    responses:
      '200': {description: A dry run, content: {application/json: {schema: {$ref: '#/components/schemas/preview_with_step'}}}}
      '202': {description: Accepted and stored, headers: {Location: {schema: {type: string}}, ETag: {schema: {type: string}}}, content: {application/json: {schema: {$ref: '#/components/schemas/accepted_with_step'}}}}
/v1/clusters/{cluster}/keystore:
  parameters: [Cluster]
  patch:
    operationId: change_keystore
    summary: Set or remove secure settings of the nodes; the cluster's spec lists their keys
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/keystore_change'}, example: {values: {s3.client.default.access_key: EXAMPLE}}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/search:
  parameters: [Cluster]
  post:
    operationId: search_documents
    summary: Search documents, newest first; the read is audited
    x-roles: S
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/document_search'}, example: {indices: logs, query: 'level:error', from: 15m}}}}
    responses:
      '200': {description: What was found, content: {application/json: {schema: {$ref: '#/components/schemas/found_documents'}, example: {total: 1, took_ms: 4, is_partial: false, fields: [{name: level, documents: 1, top: [{value: error, count: 1}]}], items: [{index: logs, id: a1, fields: {level: error}}]}}}}
/v1/clusters/{cluster}/requests:
  parameters: [Cluster]
  post:
    operationId: send_request
    summary: Send the engine a request that only reads; the read is audited
    x-roles: S
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/engine_request'}, example: {method: GET, path: /logs/_count}}}}
    responses:
      '200': {description: 'The engine''s answer, whatever its status', content: {application/json: {schema: {$ref: '#/components/schemas/engine_answer'}, example: {status: 200, body: '{"count":1}'}}}}
/v1/clusters/{cluster}/queries:
  parameters: [Cluster]
  get:
    operationId: list_queries
    summary: List the slow and the frequent searches at the proxies, by user and shape
    x-roles: VOA
    x-standby: leader
    x-no-at: the proxies are asked, and have only recent searches
    responses:
      '200': {description: At most 50 groups of each kind, content: {application/json: {schema: {$ref: '#/components/schemas/queries'}, example: {sampled: 1, slow_ms: 1000, slow: [], frequent: [{user: app, path: /logs-*/_search, shape: '{"size":?}', count: 1, percent: 100, mean_ms: 3, max_ms: 3, last_at: '2026-01-15T09:00:00.000000Z'}]}}}}
/v1/clusters/{cluster}/indexers:
  parameters: [Cluster]
  get:
    operationId: list_indexers
    summary: List the cluster's indexers, with what became of each partition's offsets
    x-roles: VOA
    x-sync: true
    x-standby: leader
    x-no-at: the accounts are in Kafka
    responses:
      '200': {description: 'All indexers, as of the last sample', content: {application/json: {schema: {$ref: '#/components/schemas/indexers'}, example: {items: [{name: app, kafka: logs, topics: [app], index: app, status: reading, read_at: '2026-01-15T09:00:00.000000Z', counts: {earlier: 0, indexed: 97, rejected: 1, skipped: 2, lost: 0, waiting: 5}, partitions: [{topic: app, partition: 0, end: 105, rewound: 0, losses: [], counts: {earlier: 0, indexed: 97, rejected: 1, skipped: 2, lost: 0, waiting: 5}}]}]}}}}
/v1/clusters/{cluster}/indexer-setup:
  parameters: [Cluster]
  get:
    operationId: get_indexer_setup
    summary: Get the merge patch of the definition that takes topics to a search
    x-roles: VOA
    x-sync: true
    x-no-at: it is a proposal
    parameters:
      - indexer_name
      - kafka
      - topics
      - line_format
      - charset
      - delete_after_s
    responses:
      '200': {description: 'The patch, and the pattern to search', content: {application/json: {schema: {type: object, required: [patch, indices], properties: {patch: {type: object, additionalProperties: true}, indices: {type: string}}}, example: {patch: {companions: {app: {kind: indexer, kafka: {name: logs, topics: [app]}}}}, indices: app-00*}}}}
/v1/clusters/{cluster}/topic-sample:
  parameters: [Cluster]
  post:
    operationId: sample_topic
    summary: Show the documents that the last messages of a topic would become; the read is audited
    x-roles: S
    parameters: [kafka, topics, line_format, charset]
    responses:
      '200': {description: 'Of the first topic, oldest first', content: {application/json: {schema: {$ref: '#/components/schemas/topic_sample'}, example: {items: [{partition: 0, offset: 7, document: {'@timestamp': '2026-01-15T09:00:00.000Z', message: started}}]}}}}

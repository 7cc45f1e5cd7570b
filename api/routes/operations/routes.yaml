# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/operations:
  get:
    operationId: list_operations
    summary: "List operations: open ones first, then finished ones, newest first"
    description: |
      Whatever begins or ends between two pages, each operation that was there at the first page is on one of them. One that
      was open then and ended before its page came is shown before those that are still open.
    x-roles: VOA
    parameters: [tenant, cluster, status, operation_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/operation'}}}}]}}}}
  post:
    operationId: submit_operation
    summary: Submit an operation of any kind
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/operation_request'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/operations/batch:
  post:
    operationId: submit_batch
    summary: Submit many operations; each has its own result
    description: Idempotency-Key, If-Match and X-Reason are refused here; an item says them as idempotency_key, if_match and reason. A dry run takes 100 items at most, and previews each as if it were the only one
    x-roles: OA
    parameters: [dry_run]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/batch'}}}}
    responses:
      '200': {$ref: '#/components/responses/batch'}
/v1/operations/{operation}:
  parameters: [Operation]
  get:
    operationId: get_operation
    summary: Get an operation with its steps and what blocks it
    x-roles: VOA
    parameters: [at]
    responses:
      '200': {$ref: '#/components/responses/operation'}
/v1/operations/{operation}/cancel:
  parameters: [Operation]
  post:
    operationId: cancel_operation
    summary: "Cancel an operation: queued ones; a restart (nodes not reached run on as they are); one that asks Elasticsearch, with what it asked in its detail; an upgrade before it changes the version. What else runs is undone"
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey]
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/operations/{operation}/pause:
  parameters: [Operation]
  post:
    operationId: pause_operation
    summary: Pause an operation before its next step
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey]
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/operations/{operation}/continue:
  parameters: [Operation]
  post:
    operationId: continue_operation
    summary: Continue a paused operation
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey]
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/operations/{operation}/override:
  parameters: [Operation]
  post:
    operationId: override_rule
    summary: Override a rule that blocks this operation
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/override'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/operations/{operation}/force:
  parameters: [Operation]
  post:
    operationId: force_operation
    summary: Override all rules that block a node or the cluster now
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/force'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/operations/{operation}/undo:
  parameters: [Operation]
  post:
    operationId: undo_operation
    summary: "Undo an operation: restore the state before it"
    description: |
      For scale, resize, configure, plugins, settings, replicas, policies, proxies and labels. It takes the place of an
      operation that is still running. 409 with the rule `touched_later` names a later operation that changed the same
      thing. A dry run also has `changes`, in sentences, and `requests`. Where indices had different numbers of replicas
      it is several operations, in `operations`.
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/undo'}}}}
    responses:
      '200': {description: What it would take, content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/preview'}, {$ref: '#/components/schemas/undone'}]}}}}
      '202': {description: Durable, content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/accepted'}, {$ref: '#/components/schemas/undone'}]}}}}

# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/tenants:
  get:
    operationId: list_tenants
    summary: List tenants
    x-roles: VOBA
    x-sync: true
    parameters: [wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/tenant_line'}}}}]}}}}
  post:
    operationId: create_tenant
    summary: Create a tenant
    x-roles: a
    parameters: [dry_run, rehearse, IdempotencyKey]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/tenant'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '201': {description: Created, content: {application/json: {schema: {type: object, required: [name, seq], properties: {name: {type: string}, seq: {type: integer}}}}}}
/v1/tenants/{tenant}:
  parameters:
    - {name: tenant, in: path, required: true, schema: {type: string}}
  x-resource: tenant
  get:
    operationId: get_tenant
    summary: Get a tenant
    x-roles: VOBA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The tenant, content: {application/json: {schema: {$ref: '#/components/schemas/tenant_line'}}}}
  put:
    operationId: put_tenant
    summary: Create a tenant unless it exists
    x-roles: a
    x-handler: create_tenant
    parameters: [dry_run, rehearse, IdempotencyKey]
    requestBody: {required: true, content: {application/json: {schema: {type: object, additionalProperties: false, properties: {name: {type: string, description: As in the path}}}, example: {name: shop}}}}
    responses:
      '200': {description: 'It exists, or a dry run', content: {application/json: {schema: {oneOf: [{$ref: '#/components/schemas/tenant_line'}, {$ref: '#/components/schemas/preview'}]}}}}
      '201': {description: Created, content: {application/json: {schema: {type: object, required: [name, seq], properties: {name: {type: string}, seq: {type: integer}}}}}}
  delete:
    operationId: delete_tenant
    summary: Delete a tenant that has no clusters and no quota. Its tokens are void at once; its last months can still be closed
    x-roles: a
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {content: {application/json: {schema: {type: object, properties: {reason: {type: string}}}, example: {reason: The team has moved away}}}}
    responses:
      '200': {description: 'Deleted; with dry_run the preview', content: {application/json: {schema: {oneOf: [{type: object, required: [name, seq], properties: {name: {type: string}, seq: {type: integer}}}, {$ref: '#/components/schemas/preview'}]}, example: {name: shop, seq: 71}}}}
/v1/tenants/{tenant}/quota:
  parameters:
    - {name: tenant, in: path, required: true, schema: {type: string}}
  x-resource: quota
  get:
    operationId: get_quota
    summary: Get a tenant's quota and its use
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The quota, content: {application/json: {schema: {$ref: '#/components/schemas/tenant_quota'}}}}
  put:
    operationId: set_quota
    summary: Replace a tenant's quota; amounts that are not given are unlimited
    description: >-
      The quota is logged, then sent to the Mesos master until it answers. It is in force when GET shows it as `quota`
      and no longer as `intended`; `refused` has the master's words when it did not take it.
    x-roles: a
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/quota_change'}}}}
    responses:
      '200': {description: A dry run, content: {application/json: {schema: {$ref: '#/components/schemas/preview_with_step'}}}}
      '202': {description: Logged, content: {application/json: {schema: {$ref: '#/components/schemas/setting_logged'}}}}
  patch:
    operationId: patch_quota
    summary: Change amounts of a tenant's quota with a JSON Merge Patch
    x-roles: a
    x-handler: set_quota
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {type: object, additionalProperties: true}, example: {limit: {mem_mib: 65536}}}}}
    responses:
      '200': {description: A dry run, content: {application/json: {schema: {$ref: '#/components/schemas/preview_with_step'}}}}
      '202': {description: Logged, content: {application/json: {schema: {$ref: '#/components/schemas/setting_logged'}}}}
/v1/tenants/{tenant}/policies:
  parameters:
    - {name: tenant, in: path, required: true, schema: {type: string}}
  x-resource: policies
  get:
    operationId: get_tenant_policies
    summary: Get the policies of the tenant's clusters that have none of their own
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The policies; absent when there are none, content: {application/json: {schema: {type: object, required: [tenant], properties: {tenant: {type: string}, policies: {$ref: '#/components/schemas/model.Policies'}}}}}}
  put:
    operationId: set_tenant_policies
    summary: Replace the tenant's policies
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey, Reason, Emergency]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/set_policies'}}}}
    responses:
      '200': {description: A dry run, content: {application/json: {schema: {$ref: '#/components/schemas/preview_with_step'}}}}
      '202': {description: Logged, content: {application/json: {schema: {$ref: '#/components/schemas/setting_logged'}}}}
  patch:
    operationId: patch_tenant_policies
    summary: Change some of the tenant's policies with a JSON Merge Patch
    x-roles: A
    x-handler: set_tenant_policies
    parameters: [dry_run, rehearse, IdempotencyKey, Reason, Emergency]
    requestBody: {required: true, content: {application/json: {schema: {type: object, additionalProperties: true}, example: {policies: {snapshots: {keep: 30}}}}}}
    responses:
      '200': {description: A dry run, content: {application/json: {schema: {$ref: '#/components/schemas/preview_with_step'}}}}
      '202': {description: Logged, content: {application/json: {schema: {$ref: '#/components/schemas/setting_logged'}}}}
/v1/tokens:
  get:
    operationId: list_tokens
    summary: List tokens, without their secrets
    x-roles: A
    x-sync: true
    parameters: [wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/state.Token'}}}}]}}}}
  post:
    operationId: issue_token
    summary: Issue a token; its secret is in this response only
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/token'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '201': {description: 'The token, which is not shown again', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/event.TokenIssued'}, {type: object, required: [token], properties: {token: {type: string}}}]}}}}
/v1/tokens/{token}:
  parameters:
    - {name: token, in: path, required: true, schema: {type: string}}
  x-resource: token
  get:
    operationId: get_token
    summary: Get a token, without its secret
    x-roles: A
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The token, content: {application/json: {schema: {$ref: '#/components/schemas/state.Token'}}}}
  delete:
    operationId: revoke_token
    summary: Revoke a token at once
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey]
    responses:
      '200': {description: Revoked, content: {application/json: {schema: {type: object, required: [token_id, seq], properties: {token_id: {type: string}, seq: {type: integer}}}}}}
/v1/me/tokens:
  get:
    operationId: list_own_tokens
    summary: List your personal tokens
    x-roles: VOBA
    x-sync: true
    parameters: [wide_limit, cursor, at]
    responses:
      '200': {description: One page, content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/state.Token'}}}}]}}}}
  post:
    operationId: issue_own_token
    summary: Issue a personal token with your role or a lesser one; needs a session
    x-roles: VOBA
    parameters: [dry_run, rehearse, IdempotencyKey]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/token'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '201': {description: 'The token, which is not shown again', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/event.TokenIssued'}, {type: object, required: [token], properties: {token: {type: string}}}]}}}}
/v1/me/tokens/{token}:
  parameters: [Token]
  delete:
    operationId: revoke_own_token
    summary: Revoke a personal token
    x-roles: VOBA
    parameters: [dry_run, rehearse, IdempotencyKey]
    responses:
      '200': {description: 'Revoked, or a dry run', content: {application/json: {schema: {oneOf: [{type: object, required: [token_id, seq], properties: {token_id: {type: string}, seq: {type: integer}}}, {$ref: '#/components/schemas/preview'}]}}}}

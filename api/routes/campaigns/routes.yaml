# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/campaigns:
  get:
    operationId: list_campaigns
    summary: "List campaigns: all open ones on the first page, then finished ones, newest first"
    x-roles: VOA
    parameters: [tenant, wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/campaign'}}}}]}}}}
  post:
    operationId: start_campaign
    summary: Apply one request to many clusters in waves, or take agents through maintenance
    description: A dry run has one item for each target, and judges each cluster as if it were the only one
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, Reason, Emergency]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/campaign_request'}}}}
    responses:
      '200': {description: What would become of each target, content: {application/json: {schema: {$ref: '#/components/schemas/campaign_preview'}}}}
      '202': {description: 'Accepted and stored; Location has the campaign', content: {application/json: {schema: {$ref: '#/components/schemas/campaign_accepted'}}}}
/v1/campaigns/{campaign}:
  parameters: [Campaign]
  get:
    operationId: get_campaign
    summary: Get a campaign with its present wave
    x-roles: VOA
    parameters: [at]
    responses:
      '200': {description: The campaign, content: {application/json: {schema: {$ref: '#/components/schemas/campaign'}}}}
/v1/campaigns/{campaign}/steps:
  parameters: [Campaign]
  get:
    operationId: list_campaign_steps
    summary: List what has become of each target of a campaign, in their order
    x-roles: VOA
    parameters: [step_status, wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/model.CampaignStep'}}}}]}}}}
/v1/campaigns/{campaign}/pause:
  parameters: [Campaign]
  post:
    operationId: pause_campaign
    summary: Pause a campaign; operations that have begun go on
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {$ref: '#/components/requestBodies/reason'}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/campaigns/{campaign}/continue:
  parameters: [Campaign]
  post:
    operationId: continue_campaign
    summary: Continue a paused campaign; failed steps are tried again, and regressions are accepted
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {$ref: '#/components/requestBodies/reason'}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/campaigns/{campaign}/skip:
  parameters: [Campaign]
  post:
    operationId: skip_in_campaign
    summary: Leave a cluster or an agent out; an operation that has begun goes on
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/campaign_skip'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/campaigns/{campaign}/cancel:
  parameters: [Campaign]
  post:
    operationId: cancel_campaign
    summary: End a campaign; operations that have begun go on
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {$ref: '#/components/requestBodies/reason'}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/campaigns/{campaign}/override:
  parameters: [Campaign]
  post:
    operationId: override_campaign
    summary: Let a campaign pass windows and freezes in an emergency; the reason is required
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {$ref: '#/components/requestBodies/reason'}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/campaigns/{campaign}/undo:
  parameters: [Campaign]
  post:
    operationId: undo_campaign
    summary: Start a campaign that undoes all that can be undone of one that has ended, last cluster first
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, Reason, Emergency]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/campaign_undo'}}}}
    responses:
      '200': {description: What would become of each target, content: {application/json: {schema: {$ref: '#/components/schemas/campaign_preview'}}}}
      '202': {description: 'Accepted and stored; Location has the campaign', content: {application/json: {schema: {$ref: '#/components/schemas/campaign_accepted'}}}}
/v1/calendars:
  get:
    operationId: list_calendars
    summary: List each cluster's maintenance windows and freezes, and what campaigns have planned for it
    x-roles: VOA
    x-sync: true
    parameters: [tenant, cluster, planned, wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/calendar'}}}}]}}}}
/v1/clusters/{cluster}/windows:
  parameters: [Cluster]
  x-resource: cluster_windows
  get:
    operationId: get_cluster_windows
    summary: Get a cluster's own maintenance windows
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: Without items it has its tenant's, content: {application/json: {schema: {$ref: '#/components/schemas/model.Windows'}}}}
  put:
    operationId: set_cluster_windows
    summary: Set a cluster's maintenance windows; without items it has its tenant's
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/windows_request'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/tenants/{tenant}/windows:
  parameters:
    - {name: tenant, in: path, required: true, schema: {type: string}}
  x-resource: windows
  get:
    operationId: get_tenant_windows
    summary: Get the maintenance windows of a tenant's clusters that have none of their own
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: 'Without items: always open', content: {application/json: {schema: {$ref: '#/components/schemas/model.Windows'}}}}
  put:
    operationId: set_tenant_windows
    summary: Set those windows; without items there are none
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/windows_request'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/freezes:
  get:
    operationId: list_freezes
    summary: List the freezes that have not expired
    x-roles: VOA
    x-sync: true
    parameters: [tenant, wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/freeze'}}}}]}}}}
  post:
    operationId: declare_freeze
    summary: Freeze a cluster, a tenant or the fleet; the answer's seq is the freeze's id
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/freeze_request'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/freezes/{freeze}:
  parameters:
    - {name: freeze, in: path, required: true, schema: {type: integer}}
  x-resource: freeze
  get:
    operationId: get_freeze
    summary: Get a freeze that has not expired
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The freeze, content: {application/json: {schema: {$ref: '#/components/schemas/freeze'}}}}
  delete:
    operationId: lift_freeze
    summary: End a freeze before its time
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {$ref: '#/components/requestBodies/reason'}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}

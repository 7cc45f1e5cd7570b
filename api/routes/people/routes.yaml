# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/sign-in:
  get:
    operationId: get_sign_in_methods
    summary: List the ways to sign in
    security: []
    x-roles: open
    x-sync: true
    x-no-at: signing in happens in the present
    responses:
      '200': {description: Passwords always work, content: {application/json: {schema: {$ref: '#/components/schemas/sign_in_methods'}}}}
/v1/session:
  get:
    operationId: get_session
    summary: Get the caller, with roles and the CSRF token
    x-roles: VOBA
    x-sync: true
    x-no-at: signing in happens in the present
    responses:
      '200': {description: The caller, content: {application/json: {schema: {$ref: '#/components/schemas/session'}}}}
  post:
    operationId: sign_in
    summary: Sign in with a password; sets the session cookie. Refusals have the rules wrong_password, sign_in_locked, account_disabled and no_role
    security: []
    x-roles: open
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/credentials'}}}}
    responses:
      '200': {description: The caller, content: {application/json: {schema: {$ref: '#/components/schemas/session'}}}}
  put:
    operationId: switch_grant
    summary: Act by another of your grants in this browser
    x-roles: VOBA
    x-sync: true
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/grant'}}}}
    responses:
      '200': {description: The caller, content: {application/json: {schema: {$ref: '#/components/schemas/session'}}}}
  delete:
    operationId: sign_out
    summary: Sign out
    x-roles: VOBA
    parameters: [everywhere]
    responses:
      '202': {$ref: '#/components/responses/logged'}
/v1/oidc/start:
  get:
    operationId: start_single_sign_on
    summary: Begin single sign-on in a browser
    security: []
    x-roles: open
    x-standby: leader
    x-no-at: signing in happens in the present
    parameters: [return_to]
    responses:
      '303': {description: 'To the identity provider; on failure as from /v1/oidc/callback'}
/v1/oidc/callback:
  get:
    operationId: finish_single_sign_on
    summary: Finish single sign-on; the identity provider redirects here
    security: []
    x-roles: open
    x-no-at: signing in happens in the present
    parameters: [code, state, error, iss]
    responses:
      '303': {description: 'To the console; on failure to /#/sign-in?error=RULE, with no_role, account_disabled, name_is_taken, sign_in_expired, sign_in_locked or provider_failed'}
/v1/me/password:
  put:
    operationId: change_own_password
    summary: Change your password; ends your other sessions
    x-roles: VOBA
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/password_change'}}}}
    responses:
      '202': {$ref: '#/components/responses/logged'}
/v1/people:
  get:
    operationId: list_people
    summary: List accounts; a tenant's administrator sees those with roles in that tenant only
    x-roles: A
    x-sync: true
    parameters: [text, wide_limit, cursor, at]
    responses:
      '200': {description: One page, content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/person'}}}}]}}}}
  post:
    operationId: create_account
    summary: Create a local account
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/new_account'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/people/{person}:
  parameters: [Person]
  x-resource: person
  get:
    operationId: get_person
    summary: Get an account
    x-roles: A
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The account, content: {application/json: {schema: {$ref: '#/components/schemas/person'}}}}
  put:
    operationId: put_account
    summary: Create or replace a local account; without a password, an existing one keeps its own
    x-roles: A
    x-handler: change_account
    parameters: [dry_run, rehearse, IdempotencyKey]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/account_change'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
  patch:
    operationId: change_account
    summary: Change an account; revokes personal tokens that exceed its new roles
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/account_change'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
  delete:
    operationId: remove_account
    summary: Remove an account with its sessions and personal tokens
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey]
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/people/{person}/sessions:
  parameters: [Person]
  delete:
    operationId: end_sessions
    summary: Sign a person out everywhere
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey]
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}

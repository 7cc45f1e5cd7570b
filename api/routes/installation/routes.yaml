# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/installation:
  get:
    operationId: get_installation
    summary: Get the installation's name, and the installations that it has taken over
    x-roles: voa
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The names, content: {application/json: {schema: {type: object, required: [installation, taken_over], properties: {installation: {type: string}, taken_over: {type: array, items: {type: string}}}}, example: {installation: south, taken_over: [north]}}}}
/v1/installation/take-over:
  post:
    operationId: take_over_installation
    summary: Take over the volumes of an installation whose log is lost
    description: |
      What another installation made is `foreign` in the ledger, and is never adopted, given back or ended, whatever names and
      principals say. From now on what this one left is ours: a node that lacks a place has the volume of its name and size
      again, and what no node lacks is kept. `unnamed` is what was made before installations had names.
    x-roles: a
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {type: object, required: [installation], properties: {installation: {type: string}, reason: {type: string}}}, example: {installation: north, reason: Its log is lost}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {description: Logged, content: {application/json: {schema: {type: object, required: [installation, seq], properties: {installation: {type: string}, seq: {type: integer}}}, example: {installation: north, seq: 41}}}}
/healthz:
  get:
    operationId: get_healthz
    summary: "Liveness: the process responds and the controller's thread is not stuck"
    security: []
    x-roles: open
    x-sync: true
    x-standby: own
    x-no-at: of this process, as it is
    responses:
      '200': {description: Alive, content: {application/json: {schema: {type: object, required: [status, version], properties: {status: {type: string}, version: {type: string}}}}}}
/readyz:
  get:
    operationId: get_readyz
    summary: "Readiness: 200 if changes are accepted, else 503 with the reason"
    description: >-
      Without log_writable changes are refused for want of free space. With the mesos_problem disk_full the log is only read
      besides; the controller goes on by itself when there is room. A standby is ready while its copy is current and it
      reaches a leader that is subscribed to Mesos.
    security: []
    x-roles: open
    x-sync: true
    x-standby: own
    x-no-at: of this process, as it is
    responses:
      '200': {description: Ready, content: {application/json: {schema: {$ref: '#/components/schemas/readiness'}}}}
      '503': {description: Not ready, content: {application/json: {schema: {$ref: '#/components/schemas/readiness'}, example: {ready: false, log_writable: false, mesos_connected: true, mesos_problem: disk_full, framework_stopped: false, durable_seq: 812, leader_term: 3}}}}
/v1/openapi.yaml:
  get:
    operationId: get_description
    summary: Get this API description
    security: []
    x-roles: open
    x-sync: true
    x-no-at: of this program, as it is
    responses:
      '200': {description: In OpenAPI 3.1, content: {text/plain: {schema: {type: string}}}}
/:
  get:
    operationId: get_console
    summary: "Web console: page"
    security: []
    x-roles: open
    x-sync: true
    x-no-at: of this program, as it is
    responses:
      '200': {description: The file, content: {text/html: {schema: {type: string}}}}
/assets/{file}:
  parameters: [File]
  get:
    operationId: get_console_file
    summary: "Web console: a script, style sheet or image"
    security: []
    x-roles: open
    x-sync: true
    x-no-at: of this program, as it is
    responses:
      '200': {description: The file, content: {text/javascript: {schema: {type: string}}, text/css: {schema: {type: string}}, image/svg+xml: {schema: {type: string}}}}

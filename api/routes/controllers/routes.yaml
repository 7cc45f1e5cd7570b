# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/controllers:
  get:
    operationId: list_controllers
    summary: List the controllers that share the log, as the one that answers knows them
    x-roles: voa
    x-sync: true
    x-standby: own
    x-no-at: of these processes, as they are
    responses:
      '200': {description: No items with an embedded log, content: {application/json: {schema: {type: object, required: [log, items], properties: {log: {type: string, enum: [embedded, kafka]}, items: {type: array, items: {$ref: '#/components/schemas/controller'}}}}, example: {log: kafka, items: [{name: esaas-1, role: leader, url: 'https://esaas-1.example:9080', version: 0.1.0, seq: 812, lag_ms: 0, reaches_leader: true, plan_differences: 0}]}}}}

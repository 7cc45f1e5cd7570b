tenant_line:
  type: object
  required: [name]
  properties:
    name: {type: string}
tenant:
  type: object
  additionalProperties: false
  required: [name]
  properties:
    name: {type: string}
quota:
  type: object
  properties:
    guarantee: {$ref: '#/components/schemas/quantities'}
    limit: {$ref: '#/components/schemas/quantities'}
quota_change:
  type: object
  additionalProperties: false
  description: At least one of guarantee and limit; no guarantee may exceed its limit
  properties:
    guarantee: {$ref: '#/components/schemas/quantities'}
    limit: {$ref: '#/components/schemas/quantities'}
    reason: {type: string, maxLength: 500}
tenant_quota:
  type: object
  required: [tenant, role, quota, wanted, reserved, used, left]
  properties:
    tenant: {type: string}
    role: {type: string, description: The Mesos role}
    seq: {type: integer, description: 'Event number of the last change; 0 if none'}
    quota: {$ref: '#/components/schemas/quota'}
    intended: {$ref: '#/components/schemas/quota'}
    refused: {type: string, description: 'The master''s reason for refusing the last quota'}
    found:
      description: >-
        What the master was found to hold instead, set by somebody else; there until ours is in force again. With no
        quota of ours it is only reported
      allOf: [{$ref: '#/components/schemas/quota'}]
    wanted: {$ref: '#/components/schemas/quantities'}
    reserved: {$ref: '#/components/schemas/quantities'}
    used: {$ref: '#/components/schemas/quantities'}
    left:
      description: 'Remaining resources; unlimited ones are omitted'
      allOf: [{$ref: '#/components/schemas/amounts'}]
token:
  type: object
  additionalProperties: false
  required: [role]
  properties:
    role: {type: string, enum: [viewer, operator, billing, admin, searcher, gateway]}
    tenant: {type: string, description: 'Default: the caller''s tenant; empty: all tenants'}
    description: {type: string, maxLength: 255}
    expires_at: {type: string, description: In 90 days when absent}
    service: {type: string, maxLength: 100, description: 'Name of the program that uses the token; not for personal tokens'}

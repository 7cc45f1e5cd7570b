role: {type: string, enum: [viewer, operator, billing, admin, searcher, gateway], description: Only a token can have the role gateway}
grant:
  type: object
  additionalProperties: false
  required: [tenant, role]
  properties:
    tenant: {type: string, description: 'Empty: all tenants. An admin of all tenants is a platform administrator'}
    role: {$ref: '#/components/schemas/role'}
password: {type: string, format: password, minLength: 12, maxLength: 1024}
sign_in_methods:
  type: object
  properties:
    single_sign_on: {type: string, description: 'Name of the identity provider; absent when there is none'}
credentials:
  type: object
  additionalProperties: false
  required: [name, password]
  properties:
    name: {type: string}
    password: {type: string, format: password}
password_change:
  type: object
  additionalProperties: false
  required: [current_password, password]
  properties:
    current_password: {type: string, format: password}
    password: {$ref: '#/components/schemas/password'}
session:
  type: object
  required: [user, tenant, role]
  properties:
    user: {type: string, description: "A person's user name, or the id of a service's token"}
    tenant: {type: string, description: 'Of the grant in use; empty: all tenants'}
    role: {$ref: '#/components/schemas/role'}
    person: {$ref: '#/components/schemas/person'}
    is_searcher: {type: boolean, description: The person has the role searcher in this tenant too}
    session: {type: integer, description: "Which of the person's sessions this is"}
    csrf_token: {type: string, description: Send it as X-CSRF-Token}
person:
  type: object
  required: [name, display_name, grants, disabled, source, sessions]
  properties:
    name: {type: string}
    display_name: {type: string}
    grants: {type: array, items: {$ref: '#/components/schemas/grant'}}
    disabled: {type: boolean}
    source: {type: string, enum: [local, oidc], description: 'Of an oidc account only `disabled` can be changed'}
    signed_in_at: {type: string, format: date-time}
    sessions: {type: array, items: {$ref: '#/components/schemas/state.Session'}}
new_account:
  type: object
  additionalProperties: false
  required: [name, grants, password]
  properties:
    name: {type: string, maxLength: 100, description: Letter case is ignored}
    display_name: {type: string, maxLength: 255}
    grants: {type: array, minItems: 1, items: {$ref: '#/components/schemas/grant'}}
    password: {$ref: '#/components/schemas/password'}
account_change:
  type: object
  additionalProperties: false
  properties:
    display_name: {type: string, maxLength: 255}
    grants: {type: array, minItems: 1, items: {$ref: '#/components/schemas/grant'}}
    disabled: {type: boolean}
    password: {$ref: '#/components/schemas/password'}

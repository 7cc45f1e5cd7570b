# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/clusters:
  get:
    operationId: list_clusters
    summary: List clusters by name
    x-roles: VOBA
    x-sync: true
    parameters: [tenant, phase, health, label, text, wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/cluster_line'}}}}]}}}}
  post:
    operationId: create_cluster
    summary: Create a cluster
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/create_cluster'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}:
  parameters: [Cluster]
  get:
    operationId: get_cluster
    summary: Get a cluster; its revision is the ETag
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200': {$ref: '#/components/responses/cluster'}
  delete:
    operationId: delete_cluster
    summary: Delete a cluster with all its data; repeat its name in the body or as ?confirm=
    x-roles: OA
    parameters: [dry_run, rehearse, confirm, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/delete_cluster'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/definition:
  parameters:
    - Cluster
    - {name: If-None-Match, in: header, description: 'An ETag, or * for any: if the definition has it, a GET is 304 and a change is 412', schema: {type: string}}
  get:
    operationId: get_definition
    summary: Get all that is declared of a cluster, as it will be when its open operations have succeeded
    x-roles: VOA
    x-sync: true
    parameters: [definition_form, at]
    responses:
      '200':
        description: The definition, with an ETag of its own
        headers: {ETag: {schema: {type: string}}}
        content: {application/json: {schema: {$ref: '#/components/schemas/definition'}}}
      '304': {description: The definition has the ETag in If-None-Match}
  put:
    operationId: replace_definition
    summary: Create a cluster, or replace its definition; all operations that this takes are accepted, or none
    x-roles: OA
    x-handler: define_cluster
    parameters: [dry_run, rehearse, confirm, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/definition'}}}}
    responses:
      '200': {$ref: '#/components/responses/definition_steps'}
      '202': {$ref: '#/components/responses/definition_steps'}
  patch:
    operationId: patch_definition
    summary: Change parts of a cluster's definition with a JSON Merge Patch, or with a file of `esaas apply`
    x-roles: OA
    x-handler: define_cluster
    parameters: [definition_form, dry_run, rehearse, confirm, IdempotencyKey, IfMatch, Reason]
    requestBody:
      required: true
      content:
        application/json: {schema: {type: object, additionalProperties: true}}
        application/merge-patch+json: {schema: {title: DefinitionMergePatch, type: object, additionalProperties: true}}
    responses:
      '200': {$ref: '#/components/responses/definition_steps'}
      '202': {$ref: '#/components/responses/definition_steps'}
/v1/clusters/{cluster}/endpoints:
  parameters: [Cluster]
  get:
    operationId: list_endpoints
    summary: List the addresses of the cluster's proxies
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/endpoint'}}}}]}}}}
/v1/clusters/{cluster}/connection:
  parameters: [Cluster]
  get:
    operationId: get_connection
    summary: Get the URL that applications use, whom they trust, and code to paste
    x-roles: VOA
    x-no-at: it depends on the configuration and on secrets, which are not in the log
    responses:
      '200':
        description: Empty while the cluster has no proxies and no address
        content:
          application/json:
            schema: {$ref: '#/components/schemas/connection'}
            example: {url: 'http://books.search.example.com:20000', is_lasting: true, serves: true}
/v1/clusters/{cluster}/proxies:
  parameters: [Cluster]
  put:
    operationId: put_proxies
    summary: Set number, users and allowed networks of the cluster's proxies
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/put_proxies'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/kibana:
  parameters: [Cluster]
  post:
    operationId: install_kibana
    summary: Install Kibana, behind the proxies at /_kibana
    x-roles: OA
    x-handler: change_companion
    x-change: install_kibana
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/install_kibana'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
  delete:
    operationId: remove_kibana
    summary: Remove Kibana
    x-roles: OA
    x-handler: change_companion
    x-change: remove_kibana
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/companion-kinds:
  get:
    operationId: list_companion_kinds
    summary: List the kinds of companions, and the Kafka clusters that the caller may use
    x-roles: VOA
    x-sync: true
    x-no-at: it tells what is in the configuration, which is not in the log
    responses:
      '200': {description: Kinds that are built in or configured, content: {application/json: {schema: {type: object, required: [items, kafkas], properties: {items: {type: array, items: {$ref: '#/components/schemas/companion_kind'}}, kafkas: {type: array, items: {type: string}}}}}}}
/v1/clusters/{cluster}/companions:
  parameters: [Cluster]
  get:
    operationId: list_companions
    summary: List the cluster's companions, including proxies and Kibana, with addresses and health
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: All companions, content: {application/json: {schema: {type: object, required: [items, revision], properties: {items: {type: array, items: {$ref: '#/components/schemas/companion'}}, revision: {type: integer}}}}}}
/v1/clusters/{cluster}/companions/{name}:
  parameters:
    - Cluster
    - {name: name, in: path, required: true, description: The companion's name, schema: {type: string}}
  put:
    operationId: set_companion
    summary: Add a companion, or replace its definition one instance at a time
    x-roles: OA
    x-handler: change_companion
    x-change: set_companion
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/set_companion'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
  delete:
    operationId: remove_companion
    summary: Remove a companion
    x-roles: OA
    x-handler: change_companion
    x-change: remove_companion
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/scale:
  parameters: [Cluster]
  post:
    operationId: scale_cluster
    summary: Change the number of nodes in a group; nodes are drained before removal
    x-roles: OA
    x-change: scale
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/scale'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/resize:
  parameters: [Cluster]
  post:
    operationId: resize_cluster
    summary: Change the resources of a group's nodes, one node at a time
    x-roles: OA
    x-change: resize
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/resize'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/suspend:
  parameters: [Cluster]
  post:
    operationId: suspend_cluster
    summary: "Suspend a cluster: stop its nodes, keep resources and data"
    x-roles: OA
    x-change: suspend
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/resume:
  parameters: [Cluster]
  post:
    operationId: resume_cluster
    summary: Resume a suspended cluster
    x-roles: OA
    x-change: resume
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/undelete:
  parameters: [Cluster]
  post:
    operationId: undelete_cluster
    summary: Bring back a deleted cluster whose volumes are still kept
    x-roles: OA
    x-change: undelete
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/undelete'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/protection:
  parameters: [Cluster]
  put:
    operationId: protect_cluster
    summary: Protect a cluster from delete and release, or end that
    x-roles: OA
    x-change: protect
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/protection'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/kept:
  get:
    operationId: list_fleet_kept
    summary: List the kept volumes and indices of all clusters, by cluster and name
    x-roles: VOA
    x-sync: true
    parameters: [tenant, phase, health, label, text, wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {allOf: [{$ref: '#/components/schemas/model.Kept'}, {type: object, required: [kind, status, cluster, tenant, phase], properties: {kind: {type: string, enum: [volume, index]}, status: {type: string, enum: [kept, purging]}, cluster: {type: string}, tenant: {type: string}, phase: {type: string, enum: [running, suspended, deleted, deleting]}}}]}}}}]}}}}
/v1/clusters/{cluster}/kept:
  parameters: [Cluster]
  get:
    operationId: list_kept
    summary: List the volumes and indices that are kept for a second chance, oldest first
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: All of them, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {allOf: [{$ref: '#/components/schemas/model.Kept'}, {type: object, required: [kind, status], properties: {kind: {type: string, enum: [volume, index]}, status: {type: string, enum: [kept, purging]}}}]}}}}}}}
/v1/clusters/{cluster}/kept/{name}/restore:
  parameters:
    - Cluster
    - {name: name, in: path, required: true, schema: {type: string}}
  post:
    operationId: restore_kept
    summary: Start a node on a kept volume, or copy a kept index back to the source
    x-roles: OA
    x-change: restore_kept
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/kept/{name}/purge:
  parameters:
    - Cluster
    - {name: name, in: path, required: true, schema: {type: string}}
  post:
    operationId: purge_kept
    summary: Destroy a kept volume or index now
    x-roles: OA
    x-change: purge_kept
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/purge_kept'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/reinstate:
  parameters: [Cluster]
  post:
    operationId: reinstate_cluster
    summary: Plan a cluster again that was set aside because planning it hung
    x-roles: a
    parameters: [dry_run, rehearse, IdempotencyKey]
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {description: Logged, content: {application/json: {schema: {type: object, required: [cluster, seq], properties: {cluster: {type: string}, seq: {type: integer}}}}}}
/v1/clusters/{cluster}/labels:
  parameters: [Cluster]
  patch:
    operationId: label_cluster
    summary: Set labels; an empty value removes a label
    x-roles: OA
    x-change: label
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/label'}}}}
    responses:
      '200': {description: A dry run, content: {application/json: {schema: {$ref: '#/components/schemas/preview_with_step'}}}}
      '202': {description: Accepted and stored, headers: {Location: {schema: {type: string}}, ETag: {schema: {type: string}}}, content: {application/json: {schema: {$ref: '#/components/schemas/accepted_with_step'}}}}
/v1/clusters/{cluster}/restart:
  parameters: [Cluster]
  post:
    operationId: restart_cluster
    summary: Restart the nodes, one at a time or all at once
    x-roles: OA
    x-change: restart
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/restart'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/security:
  parameters: [Cluster]
  get:
    operationId: get_security
    summary: Get the cluster's certificate authority and users
    x-roles: VOA
    x-sync: true
    x-no-at: the certificate is in the secret store, which has no past
    responses:
      '200': {description: Security of the cluster, content: {application/json: {schema: {$ref: '#/components/schemas/cluster_security'}}}}
  put:
    operationId: set_security
    summary: Turn TLS and users on or off, by a full restart
    x-roles: OA
    x-change: security
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/set_security'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/users/{user}:
  parameters:
    - Cluster
    - {name: user, in: path, required: true, schema: {type: string}}
  put:
    operationId: set_user
    summary: Add a user to a secured cluster, or change role or password
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/put_user'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
  delete:
    operationId: remove_user
    summary: Remove a user from a secured cluster
    x-roles: OA
    x-change: remove_user
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/copy:
  parameters: [Cluster]
  post:
    operationId: copy_cluster
    summary: Copy another cluster into this empty one, then switch to it or keep it as a standby
    x-roles: OA
    x-change: copy
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/copy'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/copy/limit:
  parameters: [Cluster]
  put:
    operationId: limit_copy
    summary: Change how fast this follower reads its source
    x-roles: OA
    x-change: limit_copy
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/limit_copy'}}}}
    responses:
      '200': {description: A dry run, content: {application/json: {schema: {$ref: '#/components/schemas/preview_with_step'}}}}
      '202': {description: Accepted and stored, headers: {Location: {schema: {type: string}}, ETag: {schema: {type: string}}}, content: {application/json: {schema: {$ref: '#/components/schemas/accepted_with_step'}}}}
/v1/clusters/{cluster}/switch:
  parameters: [Cluster]
  post:
    operationId: switch_cluster
    summary: Move the source's address to this follower
    x-roles: OA
    x-change: switch_over
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/switch_over'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/release:
  parameters: [Cluster]
  post:
    operationId: release_cluster
    summary: Delete a follower's nodes and keep its address, or detach it
    x-roles: OA
    x-change: release
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/release'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/upgrade:
  parameters: [Cluster]
  post:
    operationId: upgrade_cluster
    summary: Upgrade Elasticsearch, rolling or by a full restart; cannot be reversed
    x-roles: OA
    x-change: upgrade
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/upgrade'}}}}
    responses:
      '200': {description: A dry run, content: {application/json: {schema: {$ref: '#/components/schemas/preview_with_step'}}}}
      '202': {description: Accepted and stored, headers: {Location: {schema: {type: string}}, ETag: {schema: {type: string}}}, content: {application/json: {schema: {$ref: '#/components/schemas/accepted_with_step'}}}}
/v1/clusters/{cluster}/move:
  parameters: [Cluster]
  post:
    operationId: move_cluster
    summary: Move to another platform node by node, while the cluster serves
    x-roles: OA
    x-change: move
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/move'}, example: {platform: kubernetes}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/configure:
  parameters: [Cluster]
  post:
    operationId: configure_group
    summary: Change settings in elasticsearch.yml; restarts the group's nodes one at a time
    x-roles: OA
    x-change: configure
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/configure'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/settings:
  parameters: [Cluster]
  get:
    operationId: get_settings
    summary: Get Elasticsearch's cluster settings
    x-roles: VOA
    x-standby: leader
    x-no-at: Elasticsearch is asked, and tells only what is
    responses:
      '200': {description: 'Same format as in a change', content: {application/json: {schema: {type: object, required: [persistent, transient], properties: {persistent: {type: array, items: {$ref: '#/components/schemas/known_setting'}}, transient: {type: array, items: {$ref: '#/components/schemas/known_setting'}}}}, example: {persistent: [{key: indices.recovery.max_bytes_per_sec, value: 40mb}], transient: []}}}}
  put:
    operationId: put_settings
    summary: Change Elasticsearch's cluster settings; other settings do not change
    x-roles: OA
    x-change: settings
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/cluster_settings'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/replicas:
  parameters: [Cluster]
  put:
    operationId: set_replicas
    summary: Set the number of replicas of all or some indices
    x-roles: OA
    x-change: replicas
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/replicas'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/indices/open:
  parameters: [Cluster]
  post:
    operationId: open_indices
    summary: Open indices
    x-roles: OA
    x-change: open_indices
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/indices'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/indices/close:
  parameters: [Cluster]
  post:
    operationId: close_indices
    summary: Close indices; their data is kept
    x-roles: OA
    x-change: close_indices
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/indices'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/indices/settings:
  parameters: [Cluster]
  put:
    operationId: set_index_settings
    summary: Set refresh interval and allocation filters of indices
    x-roles: OA
    x-change: index_settings
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/index_settings'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/plugins:
  parameters: [Cluster]
  post:
    operationId: install_plugin
    summary: Install a plugin on every node, one at a time
    x-roles: OA
    x-change: install_plugin
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/install_plugin'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/plugins/{plugin}:
  parameters:
    - Cluster
    - {name: plugin, in: path, required: true, schema: {type: string}}
  delete:
    operationId: remove_plugin
    summary: Remove a plugin from every node, one at a time
    x-roles: OA
    x-change: remove_plugin
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/repositories:
  parameters: [Cluster]
  get:
    operationId: list_repositories
    summary: List snapshot repositories
    x-roles: VOA
    x-standby: leader
    x-no-at: Elasticsearch is asked, and tells only what is
    responses:
      '200': {$ref: '#/components/responses/repositories'}
  post:
    operationId: register_repository
    summary: Register a snapshot repository on a shared file system or in a bucket
    x-roles: OA
    x-change: register_repository
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/repository'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/repositories/{repository}:
  parameters:
    - Cluster
    - {name: repository, in: path, required: true, schema: {type: string}}
  get:
    operationId: get_repository
    summary: Get a snapshot repository; the ETag is the cluster's revision
    x-roles: VOA
    x-handler: list_repositories
    x-standby: leader
    x-no-at: Elasticsearch is asked, and tells only what is
    responses:
      '200': {description: 'The repository; 503 while no node answers', headers: {ETag: {schema: {type: string}}}, content: {application/json: {schema: {$ref: '#/components/schemas/registered_repository'}, example: {repository: nightly, registered_by: {kind: unknown}, type: s3, location: backups/search, read_only: false}}}}
  put:
    operationId: put_repository
    summary: Register a snapshot repository, or replace the one of this name
    x-roles: OA
    x-change: register_repository
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/put_repository'}, example: {type: s3, location: backups/search}}}}
    responses:
      '200': {description: A dry run, content: {application/json: {schema: {$ref: '#/components/schemas/preview_with_step'}}}}
      '202': {description: Accepted and stored, headers: {Location: {schema: {type: string}}, ETag: {schema: {type: string}}}, content: {application/json: {schema: {$ref: '#/components/schemas/accepted_with_step'}}}}
  patch:
    operationId: patch_repository
    summary: Register a snapshot repository with a JSON Merge Patch of what it has now
    x-roles: OA
    x-change: register_repository
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {type: object, additionalProperties: true}, example: {read_only: true}}}}
    responses:
      '200': {description: A dry run, content: {application/json: {schema: {$ref: '#/components/schemas/preview_with_step'}}}}
      '202': {description: Accepted and stored, headers: {Location: {schema: {type: string}}, ETag: {schema: {type: string}}}, content: {application/json: {schema: {$ref: '#/components/schemas/accepted_with_step'}}}}
/v1/clusters/{cluster}/snapshots:
  parameters: [Cluster]
  get:
    operationId: list_snapshots
    summary: List snapshots, newest first
    x-roles: VOA
    x-standby: leader
    x-no-at: Elasticsearch is asked, and tells only what is
    parameters: [repository]
    responses:
      '200': {$ref: '#/components/responses/snapshots'}
  post:
    operationId: take_snapshot
    summary: Take a snapshot
    x-roles: OA
    x-change: take_snapshot
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/take_snapshot'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/snapshots/{repository}/{snapshot}:
  parameters:
    - Cluster
    - {name: repository, in: path, required: true, schema: {type: string}}
    - {name: snapshot, in: path, required: true, schema: {type: string}}
  get:
    operationId: get_snapshot
    summary: Get a snapshot with its indices
    x-roles: VOA
    x-no-at: Elasticsearch is asked, and tells only what is
    responses:
      '200': {description: The snapshot, content: {application/json: {schema: {$ref: '#/components/schemas/snapshot_with_indices'}}}}
  delete:
    operationId: delete_snapshot
    summary: Delete a snapshot; cannot be reversed
    x-roles: OA
    x-change: delete_snapshot
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/snapshots/{repository}/{snapshot}/restore:
  parameters:
    - Cluster
    - {name: repository, in: path, required: true, schema: {type: string}}
    - {name: snapshot, in: path, required: true, schema: {type: string}}
  post:
    operationId: restore_snapshot
    summary: Restore indices from a snapshot
    x-roles: OA
    x-change: restore_snapshot
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/restore_snapshot'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/snapshots/{repository}/{snapshot}/restore-into:
  parameters:
    - Cluster
    - {name: repository, in: path, required: true, schema: {type: string}}
    - {name: snapshot, in: path, required: true, schema: {type: string}}
  post:
    operationId: restore_into
    summary: Restore a snapshot into a new cluster
    description: Creates a cluster with this one's version, nodes and plugins, registers the repository there read-only, and restores. The answer names the last of these three operations; a dry run is that of the first
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/restore_into'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/timeline:
  parameters: [Cluster]
  get:
    operationId: get_timeline
    summary: List crashes, restarts, changes of health, moves, alerts and changes, newest first
    x-roles: VOA
    parameters: [timeline_kind, node, from, to, limit, cursor, at]
    responses:
      '200': {description: 'A page may be short, even empty, and have a next_cursor', content: {application/json: {schema: {$ref: '#/components/schemas/timeline'}}}}
/v1/clusters/{cluster}/policies:
  parameters: [Cluster]
  put:
    operationId: set_policies
    summary: Replace the cluster's policies for replicas, shards and snapshots
    x-roles: OA
    x-change: policies
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/set_policies'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/clusters/{cluster}/why:
  parameters: [Cluster]
  get:
    operationId: why_cluster
    summary: "Explain the current state: requested changes, progress, blocking rules and next steps"
    x-roles: VOA
    x-standby: leader
    parameters: [format, at]
    responses:
      '200': {$ref: '#/components/responses/why'}
/v1/clusters/{cluster}/nodes/{node}/why:
  parameters:
    - Cluster
    - {name: node, in: path, required: true, schema: {type: string}}
  get:
    operationId: why_node
    summary: "Explain the current state: requested changes, progress, blocking rules and next steps"
    x-roles: VOA
    x-standby: leader
    parameters: [format, at]
    responses:
      '200': {$ref: '#/components/responses/why'}
/v1/clusters/{cluster}/nodes/{node}/log:
  parameters:
    - Cluster
    - {name: node, in: path, required: true, schema: {type: string}}
  get:
    operationId: node_log
    summary: Get the last log lines of a node and its last failure
    description: Read from the task's sandbox on its agent, at most the last 64 KiB of stdout and of stderr. 404 when the sandbox is gone, 503 or 504 while the agent does not answer
    x-roles: VOA
    x-standby: leader
    x-no-at: the agent is asked, and has only what is there
    parameters: [lines, task, previous]
    responses:
      '200': {$ref: '#/components/responses/node_log'}
/v1/clusters/{cluster}/nodes:
  parameters: [Cluster]
  get:
    operationId: list_cluster_nodes
    summary: List a cluster's nodes in order of creation
    x-roles: VOA
    x-sync: true
    x-standby: leader
    parameters: [part_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/node'}}}}]}}}}
/v1/clusters/{cluster}/holds:
  parameters: [Cluster]
  get:
    operationId: list_cluster_holds
    summary: List steps that are blocked, with rule and reason
    x-roles: VOA
    x-sync: true
    parameters: [part_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/hold'}}}}]}}}}
/v1/nodes:
  get:
    operationId: list_nodes
    summary: List the nodes of all clusters
    x-roles: VOA
    x-sync: true
    x-standby: leader
    parameters: [tenant, cluster, agent, wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/node'}}}}]}}}}
/v1/operations/{operation}/why:
  parameters: [Operation]
  get:
    operationId: why_operation
    summary: "Explain the current state: requested changes, progress, blocking rules and next steps"
    x-roles: VOA
    x-standby: leader
    parameters: [format, at]
    responses:
      '200': {$ref: '#/components/responses/why'}
/v1/catalogue:
  get:
    operationId: get_catalogue
    summary: List the available versions of Elasticsearch, OpenSearch and Kibana, with plugins
    x-roles: VOA
    x-sync: true
    x-no-at: it tells what is in the configuration, which is not in the log
    responses:
      '200': {description: 'Versions from the configuration', content: {application/json: {schema: {$ref: '#/components/schemas/catalogue'}, example: {items: [{product: elasticsearch, version: 7.17.28, plugins: [analysis-icu], has_repositories: true, default_for: ''}, {product: kibana, version: 7.17.28, plugins: [], has_repositories: false, default_for: 7.17.28}]}}}}
/v1/tenants/{tenant}/retention:
  parameters:
    - {name: tenant, in: path, required: true, schema: {type: string}}
  x-resource: retention
  get:
    operationId: get_retention
    summary: Get how long a tenant's deleted clusters are kept
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: With 0 a delete is immediate, content: {application/json: {schema: {type: object, required: [tenant, keep_s], properties: {tenant: {type: string}, keep_s: {type: integer}}}}}}
  put:
    operationId: set_retention
    summary: Set how long a tenant's deleted clusters are kept; their disk is billed meanwhile
    x-roles: A
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/retention'}}}}
    responses:
      '200': {description: A dry run, content: {application/json: {schema: {$ref: '#/components/schemas/preview_with_step'}}}}
      '202': {description: Logged, content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/setting_logged'}, {type: object, required: [keep_s], properties: {keep_s: {type: integer}}}]}}}}
/v1/clusters/{cluster}/shards:
  parameters: [Cluster]
  get:
    operationId: list_shards
    summary: List indices with the location of each shard copy; 503 if no node responds
    x-roles: VOA
    x-standby: leader
    x-no-at: Elasticsearch is asked, and knows only the present
    parameters: [text, index_limit, cursor]
    responses:
      '200': {description: Indices with missing or moving copies come first, content: {application/json: {schema: {$ref: '#/components/schemas/shards'}}}}
/v1/adoption:
  get:
    operationId: propose_adoption
    summary: Read a cluster outside ESaaS, and propose its definition; creating a cluster with that origin and spec adopts it
    x-roles: OA
    x-no-at: the cluster is asked, and tells only what is
    parameters: [remote_url, tenant]
    responses:
      '200':
        description: The proposal. Nothing was changed
        content:
          application/json:
            schema: {$ref: '#/components/schemas/adoption'}
            example:
              origin: {url: 'http://10.0.0.5:9200', cluster_name: elasticsearch}
              spec:
                version: 7.17.28
                plugins: []
                node_groups:
                  - {name: data, roles: [master, data], count: 1, resources: {cpus_milli: 2000, mem_mib: 4096, disk_mib: 1024},
                     constraints: [], disk_type: '', preemptible: false, settings: [], version: ''}
              nodes: [{name: es1, address: '10.0.0.5:9200', is_master: true, holds_data: true}]
              repositories: []
              obstacles: []
              owner_changes: [Remove cluster.initial_master_nodes from the old nodes.]
              notes: []
              bytes: 52428800
              seconds: 121
/v1/clusters/{cluster}/old-nodes:
  parameters: [Cluster]
  get:
    operationId: list_old_nodes
    summary: List the nodes of an adopted cluster that its owner runs, and whether each is safe to stop
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200':
        description: Sorted by name
        content:
          application/json:
            schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/old_node'}}}}
            example: {items: [{name: es1, group: data, address: '10.0.0.5:9200', status: safe_to_stop}]}
/v1/clusters/{cluster}/old-nodes/{node}/disabled:
  parameters:
    - Cluster
    - {name: node, in: path, required: true, schema: {type: string}}
  post:
    operationId: declare_old_node_disabled
    summary: Say that a node outside has stopped and will not start again
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {$ref: '#/components/requestBodies/reason'}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}

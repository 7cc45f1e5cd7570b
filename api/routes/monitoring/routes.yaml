# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/metrics/targets:
  get:
    operationId: list_metric_targets
    summary: List one target for each cluster, for Prometheus's HTTP service discovery
    x-roles: VOA
    x-sync: true
    x-standby: own
    x-no-at: samples are not in the log
    responses:
      '200': {description: Targets, content: {application/json: {schema: {$ref: '#/components/schemas/metric_targets'}}}}
/v1/clusters/{cluster}/metrics:
  parameters: [Cluster]
  get:
    operationId: get_cluster_metrics
    summary: Metrics of one cluster in Prometheus text format
    x-roles: VOA
    x-sync: true
    x-standby: leader
    x-no-at: samples are not in the log
    responses:
      '200': {description: Metrics, content: {text/plain: {schema: {type: string}}}}
/v1/signals:
  get:
    operationId: list_signals
    summary: List the newest sample of the busiest clusters
    x-roles: VOA
    x-sync: true
    x-standby: leader
    x-no-at: samples are not in the log
    parameters: [tenant, signal, limit]
    responses:
      '200': {description: Clusters, content: {application/json: {schema: {$ref: '#/components/schemas/top'}}}}
/v1/clusters/{cluster}/signals:
  parameters: [Cluster]
  get:
    operationId: get_signals
    summary: Get the cluster's signals over time, by default of the last hour
    x-roles: VOA
    x-standby: leader
    x-no-at: it takes a range
    parameters: [from, to]
    responses:
      '200': {description: Series, content: {application/json: {schema: {$ref: '#/components/schemas/signals'}}}}
/v1/alerts:
  get:
    operationId: list_alerts
    summary: List firing alerts, most severe first, and silences
    x-roles: VOA
    x-sync: true
    parameters: [cluster, wide_limit, at]
    responses:
      '200': {description: Alerts, content: {application/json: {schema: {$ref: '#/components/schemas/alerts'}}}}
  post:
    operationId: report_alerts
    summary: Receive Alertmanager's webhook; a viewer's token must be of the service alertmanager
    x-roles: voa
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/alertmanager_message'}}}}
    responses:
      '200': {description: Received, content: {application/json: {schema: {$ref: '#/components/schemas/alerts_received'}}}}
/v1/silences/{alert}:
  parameters:
    - {name: alert, in: path, required: true, schema: {type: string}}
  x-resource: silence
  get:
    operationId: get_controller_silence
    summary: Get the silence of an alert that names no cluster
    x-roles: voa
    x-handler: get_silence
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The silence, content: {application/json: {schema: {$ref: '#/components/schemas/model.Silence'}}}}
  put:
    operationId: silence_controller_alert
    summary: Silence an alert that names no cluster
    x-roles: oa
    x-handler: change_silence
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/silence'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
  delete:
    operationId: end_controller_silence
    summary: End the silence of an alert that names no cluster
    x-roles: oa
    x-handler: change_silence
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/clusters/{cluster}/silences/{alert}:
  parameters:
    - Cluster
    - {name: alert, in: path, required: true, schema: {type: string}}
  x-resource: silence
  get:
    operationId: get_silence
    summary: Get a silence
    x-roles: VOA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The silence, content: {application/json: {schema: {$ref: '#/components/schemas/model.Silence'}}}}
  put:
    operationId: silence_alert
    summary: Silence the cluster's alerts of this name
    x-roles: OA
    x-handler: change_silence
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/silence'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
  delete:
    operationId: end_silence
    summary: End a silence
    x-roles: OA
    x-handler: change_silence
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/clusters/{cluster}/autoscaling:
  parameters: [Cluster]
  get:
    operationId: get_autoscaling
    summary: List the autoscaling policies of the cluster's groups, with the newest decisions
    x-roles: VOA
    x-sync: true
    x-standby: leader
    parameters: [at]
    responses:
      '200': {description: Policies, content: {application/json: {schema: {$ref: '#/components/schemas/scalers'}}}}
/v1/clusters/{cluster}/autoscaling/{group}:
  parameters:
    - Cluster
    - {name: group, in: path, required: true, schema: {type: string}}
  put:
    operationId: set_autoscaling
    summary: Replace the group's autoscaling policy
    x-roles: OA
    x-handler: change_autoscaling
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/set_autoscaling'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
  delete:
    operationId: remove_autoscaling
    summary: Turn the group's autoscaling off
    x-roles: OA
    x-handler: change_autoscaling
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/logged'}
/v1/clusters/{cluster}/autoscaling/{group}/accept:
  parameters:
    - Cluster
    - {name: group, in: path, required: true, schema: {type: string}}
  post:
    operationId: accept_scaling
    summary: Scale the group as the autoscaler advises
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/accept_scaling'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/v1/checks:
  get:
    operationId: list_checks
    summary: List the checks behind the advice
    x-roles: VOA
    x-sync: true
    x-no-at: they are part of the program
    responses:
      '200': {description: Checks, content: {application/json: {schema: {$ref: '#/components/schemas/checks'}}}}
/v1/clusters/{cluster}/advice:
  parameters: [Cluster]
  get:
    operationId: get_advice
    summary: Inspect the cluster and list the findings
    x-roles: VOA
    x-standby: leader
    x-no-at: the history has its own route
    responses:
      '200': {description: Findings, content: {application/json: {schema: {$ref: '#/components/schemas/advice'}}}}
/v1/clusters/{cluster}/advice/history:
  parameters: [Cluster]
  get:
    operationId: get_advice_history
    summary: List the findings of stored inspections, by default of the last 30 days
    x-roles: VOA
    x-standby: leader
    x-no-at: it takes a range
    parameters: [from, to]
    responses:
      '200': {description: Episodes, content: {application/json: {schema: {$ref: '#/components/schemas/advice_history'}}}}
/v1/clusters/{cluster}/advice/{finding}/repair:
  parameters:
    - Cluster
    - {name: finding, in: path, required: true, schema: {type: string}}
  post:
    operationId: repair_finding
    summary: Submit the change that a finding offers
    x-roles: OA
    parameters: [dry_run, rehearse, IdempotencyKey, IfMatch, Reason]
    requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/only_reason'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {$ref: '#/components/responses/accepted'}
/metrics:
  get:
    operationId: get_metrics
    summary: Metrics in Prometheus text format
    x-roles: voa
    x-standby: own
    x-no-at: of this process, as it is; what was is for whoever collects it to keep
    parameters: [with_clusters]
    responses:
      '200': {description: Metrics, content: {text/plain: {schema: {type: string}}}}

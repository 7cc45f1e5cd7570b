metric_targets: {type: array, items: {type: object, required: [targets, labels], properties: {targets: {type: array, items: {type: string}}, labels: {type: object, additionalProperties: {type: string}}}}}
top:
  type: object
  required: [items, clusters]
  properties:
    items: {type: array, items: {$ref: '#/components/schemas/top_line'}}
    clusters: {type: integer}
top_line:
  type: object
  required: [cluster, tenant, health, alerts, values]
  properties:
    cluster: {type: string}
    tenant: {type: string}
    health: {type: string}
    alerts: {type: integer}
    values: {type: object, description: By the name of the signal, additionalProperties: {type: number}}
signals:
  type: object
  required: [source, from, step_s, series]
  properties:
    source: {type: string, enum: [prometheus, controller]}
    note: {type: string, description: Why Prometheus was not used}
    from: {type: string, format: date-time, description: Time of the first value}
    step_s: {type: integer}
    series: {type: array, items: {$ref: '#/components/schemas/series'}}
series:
  type: object
  required: [name, unit, values]
  properties:
    name: {$ref: '#/components/schemas/signal_name'}
    unit: {type: string, enum: [per_second, seconds, ratio, count, bytes, bytes_per_second]}
    values: {type: array, description: 'One for each step; null: unknown', items: {type: [number, 'null']}}
listed_silence:
  type: object
  required: [alert, expires_at, reason, by, seq]
  properties:
    cluster: {type: string}
    alert: {type: string}
    expires_at: {type: string, format: date-time}
    reason: {type: string}
    by: {type: string}
    seq: {type: integer}
alerts:
  type: object
  required: [items, firing, silences, is_monitored]
  properties:
    is_monitored: {type: boolean, description: 'False: no Alertmanager is configured'}
    items: {type: array, items: {$ref: '#/components/schemas/alert'}}
    firing: {type: integer, description: Including those beyond the limit}
    silences: {type: array, items: {$ref: '#/components/schemas/listed_silence'}}
alertmanager_message:
  type: object
  required: [alerts]
  properties:
    alerts: {type: array, items: {type: object, required: [status, labels, startsAt], properties: {status: {type: string, enum: [firing, resolved]}, labels: {type: object, additionalProperties: {type: string}}, annotations: {type: object, additionalProperties: {type: string}}, startsAt: {type: string, format: date-time}, fingerprint: {type: string}}}}
alerts_received:
  type: object
  required: [logged, repeated, skipped]
  properties:
    logged: {type: integer}
    repeated: {type: integer}
    skipped: {type: array, description: Why each of the others was not taken, items: {type: string}}
silence:
  type: object
  additionalProperties: false
  required: [for_s]
  properties:
    for_s: {type: [integer, string], description: 'Seconds, or a time such as 2h; at most 90 days'}
    reason: {type: string, maxLength: 500, description: Required here or in X-Reason}
scalers:
  type: object
  required: [items]
  properties:
    items: {type: array, items: {$ref: '#/components/schemas/scaler'}}
scaler:
  type: object
  required: [group, count, policy, decision_seq, can_accept]
  properties:
    group: {type: string}
    count: {type: integer}
    policy: {$ref: '#/components/schemas/model.Autoscaling'}
    decision: {$ref: '#/components/schemas/event.ScalingDecided'}
    decision_seq: {type: integer}
    decided_at: {type: string, format: date-time}
    can_accept: {type: boolean}
set_autoscaling:
  type: object
  additionalProperties: false
  required: [policy]
  properties:
    policy: {$ref: '#/components/schemas/asked.Autoscaling'}
    reason: {type: string, maxLength: 500}
accept_scaling:
  type: object
  additionalProperties: false
  properties:
    decision_seq: {type: integer, description: Refuse if newer advice has replaced this}
    reason: {type: string, maxLength: 500}
checks:
  type: object
  required: [items]
  properties:
    items: {type: array, items: {type: object, required: [name, area, title], properties: {name: {type: string}, area: {type: string}, title: {type: string}}}}
advice:
  type: object
  required: [items, not_judged]
  properties:
    inspected_at: {type: string, format: date-time, description: Absent if no node answered}
    items: {type: array, items: {$ref: '#/components/schemas/finding'}}
    not_judged: {type: array, description: Checks that lack their data, items: {type: string}}
finding:
  type: object
  required: [id, check, subject, severity, title, cause, figures, remedy, can_undo]
  properties:
    id: {type: string, description: It changes when the repair does}
    check: {type: string}
    subject: {type: string}
    severity: {type: string, enum: [critical, warning, info]}
    title: {type: string}
    cause: {type: string}
    figures: {type: array, items: {$ref: '#/components/schemas/model.Figure'}}
    remedy: {type: string}
    repair: {$ref: '#/components/schemas/model.Request'}
    can_undo: {type: boolean}
advice_history:
  type: object
  required: [items]
  properties:
    items: {type: array, items: {$ref: '#/components/schemas/episode'}}
episode:
  type: object
  required: [check, subject, severity, title, from]
  properties:
    check: {type: string}
    subject: {type: string}
    severity: {type: string, enum: [critical, warning, info]}
    title: {type: string}
    from: {type: string, format: date-time}
    until: {type: string, format: date-time}
    ended_by: {type: string, enum: [change, itself]}
    false_alarm: {type: boolean, description: A warning that ended by itself soon and without harm}

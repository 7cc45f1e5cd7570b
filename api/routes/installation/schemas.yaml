readiness:
  type: object
  required: [ready, log_writable, mesos_connected, mesos_problem, framework_stopped, durable_seq, leader_term]
  properties:
    ready: {type: boolean}
    log_writable: {type: boolean}
    mesos_connected: {type: boolean}
    mesos_problem: {type: string}
    stuck: {type: boolean, description: "Only while the controller's thread is stuck"}
    framework_stopped: {type: boolean}
    durable_seq: {type: integer}
    leader_term: {type: integer}
    role: {type: string, enum: [leader, standby], description: Only where several controllers share the log}
    leader: {type: string, description: Its name; absent while none leads}
    lag_ms: {type: integer}

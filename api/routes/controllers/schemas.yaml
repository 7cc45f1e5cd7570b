controller:
  type: object
  required: [name, role, url, version, seq]
  properties:
    name: {type: string}
    role: {type: string, enum: [leader, standby, gone]}
    url: {type: string}
    version: {type: string}
    seq: {type: integer, description: Its newest event}
    lag_ms: {type: integer, description: Since it last had every acknowledged event; absent before the first time}
    reaches_leader: {type: boolean}
    plan_differences: {type: integer, description: Found by its process}
    problem: {type: string, description: Why it cannot lead; absent if it can}

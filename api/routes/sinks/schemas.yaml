sink_status:
  type: object
  required: [name, through_seq, lag_events, tenant, cluster, from_seq, configured_seq]
  properties:
    name: {type: string}
    tenant: {type: string, description: 'Only its events; empty, all'}
    cluster: {type: string}
    kinds: {type: array, items: {type: string}, description: 'Only events of these kinds; none: all'}
    from_seq: {type: integer}
    configured_seq: {type: integer}
    webhook:
      type: object
      properties:
        url: {type: string}
        format: {type: string}
        signed: {type: boolean}
        sends_token: {type: boolean}
    kafka:
      type: object
      properties:
        brokers: {type: string}
        topic: {type: string}
        security_protocol: {type: string}
        ca_certificates: {type: string}
        sasl_mechanism: {type: string}
        sasl_username: {type: string}
        has_password: {type: boolean}
    through_seq: {type: integer, description: 'Last event number delivered'}
    lag_events: {type: integer}
    failures: {type: integer, description: In a row}
    last_error: {type: string}
    stalled: {type: object, properties: {why: {type: string}, since: {type: string, format: date-time}}}
    set_aside: {type: integer, description: 'Events that the receiver rejected'}
sink:
  type: object
  additionalProperties: false
  description: 'Has either webhook or kafka. Read-only fields are in responses only.'
  properties:
    kinds: {type: array, items: {type: string}, description: 'Only events of these kinds, such as agent_ready; none: all'}
    name: {type: string, description: As in the path}
    webhook:
      type: object
      additionalProperties: false
      required: [url]
      properties:
        url: {type: string, format: uri, description: 'http or https, without user and password'}
        secret:
          type: string
          writeOnly: true
          description: 'Secret that signs each body: 16 to 256 printable characters; empty removes it, absent keeps it'
        signed: {type: boolean, readOnly: true}
        sends_token: {type: boolean, readOnly: true}
        secret_use: {type: string, writeOnly: true, enum: ['', bearer], description: 'bearer: send the secret as a bearer token instead of signing'}
        format: {type: string, enum: ['', cloudevents, cloudevents-batch], description: 'Format of the body; empty: own envelope format'}
    kafka:
      type: object
      additionalProperties: false
      required: [brokers, topic]
      properties:
        brokers: {type: string, maxLength: 8000, description: 'HOST:PORT, separated by commas'}
        topic: {type: string}
        security_protocol: {type: string, enum: ['', plaintext, ssl, sasl_plaintext, sasl_ssl], description: 'Empty: plaintext'}
        ca_certificates:
          type: string
          maxLength: 16384
          description: 'CA certificates for the brokers (PEM); empty: the system''s'
        sasl_mechanism: {type: string, enum: ['', PLAIN, SCRAM-SHA-256, SCRAM-SHA-512], description: With sasl_* only}
        sasl_username: {type: string, maxLength: 255, description: With sasl_* only}
        sasl_password:
          type: string
          writeOnly: true
          maxLength: 256
          description: 'Printable characters; absent keeps the current value'
        has_password: {type: boolean, readOnly: true}
    tenant: {type: string, description: Only its events}
    cluster: {type: string, description: Only its events}
    from_seq: {type: integer, minimum: 0, description: 'First event number to deliver'}
    reason: {type: string, writeOnly: true}
    configured_seq: {type: integer, readOnly: true, description: 'Event number of its last change'}
    through_seq: {type: integer, readOnly: true, description: 'Last event number delivered, from the log'}
    lag_events: {type: integer, readOnly: true, description: 'Number of events not processed yet'}
    failures: {type: integer, readOnly: true, description: 'Number of consecutive failed deliveries'}
    last_error: {type: string, readOnly: true}
    stalled: {type: object, readOnly: true, properties: {why: {type: string}, since: {type: string, format: date-time}}}

campaign_request:
  type: object
  additionalProperties: false
  description: Has either request or agents
  properties:
    selector: {$ref: '#/components/schemas/asked.Selector'}
    request: {$ref: '#/components/schemas/asked.Request'}
    agents: {$ref: '#/components/schemas/asked.AgentWork'}
    waves: {$ref: '#/components/schemas/asked.Waves'}
    confirm: {type: integer, minimum: 0, description: 'The number of targets. It stands for each cluster''s name where a request needs that; another number is refused'}
    reason: {type: string}
campaign_undo:
  type: object
  additionalProperties: false
  properties:
    waves: {$ref: '#/components/schemas/asked.Waves'}
    confirm: {type: integer, minimum: 0, description: As when a campaign starts}
    reason: {type: string}
campaign_skip:
  type: object
  additionalProperties: false
  required: [target]
  properties:
    target: {type: string, description: 'A cluster, or an agent''s id or host name'}
    reason: {type: string}
campaign_accepted:
  type: object
  required: [campaign_id, seq, left_out]
  properties:
    campaign_id: {type: string}
    seq: {type: integer}
    left_out: {type: integer, description: 'Clusters that an undo leaves as they are; its dry run says why'}
campaign:
  type: object
  required: [campaign, work, waiting, agents]
  properties:
    campaign: {$ref: '#/components/schemas/model.Campaign'}
    work: {type: string, description: 'What it does, in words'}
    requested_by_name: {type: string}
    waiting: {type: integer, description: Targets that an open campaign has yet to reach}
    conditions:
      type: array
      description: 'The worst 100 that stop work or need attention in the clusters of the present wave. Absent in lists, between waves, and when the server is too busy'
      items: {$ref: '#/components/schemas/condition'}
    agents:
      type: array
      description: That are being made safe to stop, or are down
      items: {type: object, required: [agent_id, hostname, downtime], properties: {agent_id: {type: string}, hostname: {type: string}, downtime: {$ref: '#/components/schemas/model.AgentDowntime'}}}
campaign_preview:
  type: object
  required: [dry_run, work, plan, total, needs_confirmation, waves, takes_s, ends_at, changed, skipped, refused, would_fail, monthly_cost, items]
  properties:
    dry_run: {type: boolean}
    work: {type: string}
    plan: {$ref: '#/components/schemas/model.CampaignPlan'}
    total: {type: integer, description: The number of targets}
    needs_confirmation: {type: boolean, description: 'It is shown as with confirm; without, some clusters refuse'}
    waves: {type: integer}
    takes_s: {type: integer, description: 'An estimate, with all waits for windows and freezes'}
    ends_at: {type: string, format: date-time}
    changed: {type: integer}
    skipped: {type: integer}
    refused: {type: integer}
    would_fail: {type: integer}
    impact: {$ref: '#/components/schemas/impact'}
    consequences: {type: array, items: {type: string}, description: 'How many clusters have an outage, lose data and so on, with the first names'}
    monthly_cost:
      type: array
      description: Of the clusters that change, for each currency
      items: {type: object, required: [currency, before, after], properties: {currency: {type: string}, before: {type: string}, after: {type: string}}}
    items:
      type: array
      items:
        type: object
        required: [target, outcome]
        properties:
          target: {type: string}
          tenant: {type: string}
          version: {type: string}
          hostname: {type: string}
          group: {type: string}
          outcome: {type: string, enum: [changed, skipped, refused, would_fail]}
          why: {type: string}
          nodes: {type: object, required: [restarted, added, removed, all_at_once], properties: {restarted: {type: integer}, added: {type: integer}, removed: {type: integer}, all_at_once: {type: boolean}}}
          impact: {$ref: '#/components/schemas/impact'}
          consequences: {type: array, items: {type: string}, description: As in the dry run for this cluster alone}
          fit: {type: object, description: As in that dry run, required: [text], properties: {fits: {type: boolean}, text: {type: string}, takes_room: {type: boolean}, group: {type: string}, count: {type: integer}, resources: {$ref: '#/components/schemas/model.Resources'}}}
          wave: {type: integer}
          begins_at: {type: string, format: date-time}
          takes_s: {type: integer}
          waits_for_calendar: {type: boolean}
windows_request:
  type: object
  additionalProperties: false
  required: [items]
  properties:
    items: {type: array, items: {$ref: '#/components/schemas/asked.WeeklyWindow'}}
    time_zone: {type: string, description: 'Such as Europe/Berlin; default: UTC'}
    reason: {type: string}
calendar:
  type: object
  required: [cluster, tenant, freezes, is_open, planned]
  properties:
    cluster: {type: string}
    tenant: {type: string}
    windows: {$ref: '#/components/schemas/model.Windows'}
    windows_of: {type: string, enum: [cluster, tenant]}
    freezes: {type: array, items: {$ref: '#/components/schemas/model.Freeze'}}
    is_open: {type: boolean, description: Campaigns and automatic restarts may change it now}
    opens_at: {type: string, format: date-time}
    planned:
      type: array
      items:
        type: object
        required: [campaign, work, status, by_platform, is_emergency, reason]
        properties:
          campaign: {type: string}
          work: {type: string}
          node: {type: string, description: Whose agent is to be maintained}
          status: {type: string, enum: [waiting, paused, begun]}
          by_platform: {type: boolean}
          is_emergency: {type: boolean}
          reason: {type: string}
freeze:
  type: object
  required: [freeze, tenant, cluster]
  properties:
    freeze: {$ref: '#/components/schemas/model.Freeze'}
    tenant: {type: string, description: 'Empty: of the fleet'}
    cluster: {type: string, description: 'Empty: of the whole tenant'}
freeze_request:
  type: object
  additionalProperties: false
  description: Has one of cluster, tenant and fleet, one of expires_at and lasts_s, and a reason
  properties:
    cluster: {type: string}
    tenant: {type: string}
    fleet: {type: boolean}
    begins_at: {type: string, format: date-time, description: 'Default: now'}
    expires_at: {type: string, format: date-time}
    lasts_s: {type: integer, minimum: 1}
    reason: {type: string}

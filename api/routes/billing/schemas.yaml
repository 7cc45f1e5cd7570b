rate:
  type: object
  required: [currency, tenant]
  description: What is in use now, an hour; what the month has come to, and comes to at this rate
  properties:
    tenant: {type: string}
    cluster: {type: string}
    currency: {type: string}
    hour: {type: string}
    hour_minor: {type: integer}
    month_to_date: {type: string}
    month_to_date_minor: {type: integer}
    month_projected: {type: string}
    month_projected_minor: {type: integer}
invoice:
  allOf:
    - $ref: '#/components/schemas/model.Invoice'
    - type: object
      required: [total, lines]
      properties:
        total: {type: string, description: 'Amount in the main unit of the currency'}
        warning: {type: string, description: 'The total is negative'}
        lines:
          type: array
          items:
            allOf:
              - $ref: '#/components/schemas/model.InvoiceLine'
              - {type: object, required: [amount], properties: {amount: {type: string}}}
booked:
  allOf:
    - $ref: '#/components/schemas/model.Booking'
    - type: object
      required: [amount, at, by, reason]
      properties:
        amount: {type: string, description: 'Amount in the main unit of the currency'}
        at: {type: string, format: date-time}
        by: {type: string}
        reason: {type: string}
shown_terms:
  type: object
  properties:
    customer: {$ref: '#/components/schemas/model.Party'}
    currency: {type: string}
    time_zone: {type: string}
    taxes: {type: array, items: {type: object, properties: {name: {type: string}, percent: {type: string}}}}
    free_use: {type: array, items: {type: object, properties: {kind: {type: string}, hours: {type: integer}}}}
    minimum: {type: string}
    discount_percent: {type: string}
price_list:
  type: object
  additionalProperties: false
  description: 'Has a currency and prices, or names a tenant and is `general`'
  properties:
    tenant: {type: string, description: 'Empty: for all tenants without a price list of their own'}
    currency: {type: string, pattern: '^[A-Za-z]{3}$', description: Of ISO 4217}
    minor_digits: {type: integer, minimum: 0, maximum: 4, description: 'Decimal digits of the currency; default from ISO 4217'}
    effective_at: {type: string, format: date-time, description: 'Start of validity, now or later; default: now'}
    prices:
      type: object
      additionalProperties: false
      description: Of one hour, in billionths of the currency's unit; what is not named is free
      properties:
        cpu_hour_nanos: {type: integer, description: Of one core}
        memory_gib_hour_nanos: {type: integer}
        storage_gib_hour_nanos: {type: integer}
        ssd_gib_hour_nanos: {type: integer, description: 'Price for disks whose type is in ssd_disk_types'}
        cluster_hour_nanos: {type: integer, description: 'Price per cluster while it exists, even if suspended'}
    high_availability:
      type: array
      description: Of those that apply, the largest factor multiplies cpu, memory, storage and SSD
      items:
        type: object
        additionalProperties: false
        properties:
          zones: {type: integer, description: 'That hold data, at least'}
          dedicated_masters: {type: integer, description: 'That run, at least'}
          factor_permille: {type: integer, minimum: 1, maximum: 100000}
    ssd_disk_types: {type: array, items: {type: string}}
    revocable_permille: {type: integer, maximum: 1000, description: 'Share of the price for revocable CPU and memory'}
    note: {type: string}
    general: {type: boolean, description: 'End the tenant''s own prices; the general price list applies again'}
    reason: {type: string}
closing:
  type: object
  additionalProperties: false
  properties:
    tenant: {type: string}
    month: {type: string, description: 'Month such as 2026-11; must be over in the tenant''s time zone'}
    corrects: {type: string, description: 'Alternatively the invoice to correct, with a reason'}
    reason: {type: string}
budget:
  type: object
  additionalProperties: false
  required: [currency, alert_percents]
  properties:
    currency: {type: string, pattern: '^[A-Za-z]{3}$', description: 'Currency of the tenant''s prices'}
    minor_digits: {type: integer, minimum: 0, maximum: 4, description: 'Decimal digits of the currency; default from ISO 4217'}
    monthly: {type: [string, number], description: 'Amount, such as 1999 or "19.99"'}
    monthly_minor: {type: integer, minimum: 1, description: 'Alternatively the amount in the currency''s smallest unit'}
    alert_percents: {type: array, items: {type: integer, minimum: 1, maximum: 1000}, description: Ascending}
    reason: {type: string}
party:
  type: object
  additionalProperties: false
  properties:
    name: {type: string, maxLength: 200}
    address: {type: array, maxItems: 10, items: {type: string, maxLength: 200}, description: Its lines}
    tax_number: {type: string, maxLength: 200}
    reason: {type: string}
booking:
  type: object
  additionalProperties: false
  required: [tenant, currency, amount, text]
  properties:
    tenant: {type: string}
    currency: {type: string, description: 'Currency of the tenant''s prices'}
    amount: {description: 'Amount; negative for a credit', type: [number, string]}
    text: {type: string, maxLength: 200, description: As the invoice says it}
    reason: {type: string}
billing_terms:
  type: object
  additionalProperties: false
  properties:
    customer: {$ref: '#/components/schemas/party'}
    currency: {type: string, description: Of the minimum}
    minimum: {description: 'Minimum monthly charge', type: [number, string]}
    discount_percent: {description: 'Discount on charges after free use', type: [number, string]}
    free_use:
      type: array
      items: {type: object, additionalProperties: false, properties: {kind: {type: string, enum: [cpu, memory, storage, ssd, cluster]}, hours: {type: integer, description: 'Free hours per month of one core, one GiB or one cluster'}}}
    taxes:
      type: array
      items: {type: object, additionalProperties: false, properties: {name: {type: string}, percent: {type: [number, string]}}}
    time_zone: {type: string, description: 'Time zone of the billing month, such as Asia/Shanghai; default: UTC. Applies from the next month that has not begun in any time zone'}
    reason: {type: string}
cost_line:
  type: object
  required: [currency, amount, hours]
  properties:
    day: {type: string, format: date}
    tenant: {type: string}
    cluster: {type: string}
    currency: {type: string, description: Empty for use without a price list}
    amount: {type: string, description: Decimal}
    hours: {type: object, description: 'Core hours (cpu), GiB hours (memory, storage, ssd) and cluster hours (cluster)', additionalProperties: {type: number}}
costs:
  type: object
  required: [from, to, totals, days, tenants, clusters]
  properties:
    from: {type: string, format: date-time}
    to: {type: string, format: date-time}
    totals: {type: array, items: {$ref: '#/components/schemas/cost_line'}}
    days: {type: array, description: Days with use in order, items: {$ref: '#/components/schemas/cost_line'}}
    tenants: {type: array, description: The 100 most expensive of each currency, items: {$ref: '#/components/schemas/cost_line'}}
    clusters: {type: array, description: The 100 most expensive of each currency, items: {$ref: '#/components/schemas/cost_line'}}

# Path items of OpenAPI 3.1. ../README.md explains the short forms and the x- keys.
/v1/exports/usage:
  get:
    operationId: export_usage
    summary: Export usage as a file; repeated requests return identical bytes
    description: |
      `csv` and `jsonl`: every interval of use as it is, cut to the range; what is open at its end has `open` true.
      `cloudevents`: CloudEvents 1.0, one a line, as OpenMeter ingests them (type esaas.usage, subject the tenant, a meter
      sums data.quantity); intervals are cut at full hours, and never by the range. An export has the events that end
      within it, so what is in use now comes when its hour is over, and an event that is sent again has the same id.
      `focus`: use and cost by day as CSV with the columns of FOCUS 1.0 (`focus-1.1`: of 1.1). The rows of a month sum to
      the tenant's invoice, line by line: each row costs what its line came to by its end, rounded as the invoice's, less
      what it came to before.
      Tags are the cluster's labels at the end of the row. Both ends of the range are cut to whole seconds.
      Discounts, minimum fees, bookings and taxes are rows at the moment when their month is closed.

      `xlsx`: the records of `jsonl` as one workbook of at most 50,000 rows, without pages. Its cells repeat, but not its bytes.

      `month` takes the place of `from` and `to`; a month that is not over ends now.

      The file is complete up to `to`, and the same to the byte for ever; a `to` that is still to come is refused (rule
      not_in_the_future), and so is one behind the newest event where the log cannot be written, or while Mesos is asked what
      ended while no controller ran. Mesos's late updates and lost agents count from when the log knows of them. With `until_seq` the file is of the log as it was at that event,
      and ends with its time where `to` is later. ESaaS-Until says up to when it tells.

      Without `limit` the whole file comes as one stream; who loses it asks again with ESaaS-Cursor as `cursor` and the
      number of records that it has (lines but for a CSV's header) as `skip`. With `limit` ESaaS-Next-Cursor is the cursor
      of the next page; there is none behind the last one. Pages one behind the other are the file: only the first one has
      the header. A cursor stands for the range and the event, and fits only the format, compression, tenant and cluster
      that it was given for. With compression=zstd every page is one or more frames, so that pages together are a .zst
      file; a stream has 4,096 records in each frame but the last.

      The log is read from its first event for each answer: that of a long log comes late,
      and is not timed out. A stream without `skip` begins at once and is silent until then; all else is silent as a whole,
      and 16 of those are read at a time (else 429, rule exports_at_once_max).
    x-roles: VOBA
    x-standby: leader
    x-no-at: until_seq and its cursor name the event as of which it is
    parameters: [from, to, tenant, cluster, month, export_format, compression, export_cursor, export_limit, skip, until_seq]
    responses:
      '200':
        description: The file, or a page of it
        headers:
          ESaaS-Cursor: {description: Where this answer begins, schema: {type: string}}
          ESaaS-Next-Cursor: {description: Where the next page begins, schema: {type: string}}
          ESaaS-Until-Seq: {description: The newest event that was looked at, schema: {type: integer}}
          ESaaS-Until: {description: Up to when it tells, schema: {type: string, format: date-time}}
        content:
          text/csv: {schema: {type: string}}
          application/x-ndjson: {schema: {type: string}}
          application/zstd: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
/v1/price-lists:
  get:
    operationId: list_price_lists
    summary: List price lists, including future ones
    x-roles: VOBA
    parameters: [wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/model.PriceList'}}}}]}}}}
  post:
    operationId: publish_price_list
    summary: Publish a price list
    x-roles: ba
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/price_list'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {description: Logged, content: {application/json: {schema: {type: object, required: [seq], properties: {seq: {type: integer}}}}}}
/v1/rates:
  get:
    operationId: get_rates
    summary: "Per tenant: hourly rate, month to date, projected month"
    x-roles: VOBA
    parameters: [tenant, wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/rate'}}}}]}}}}
/v1/bills:
  get:
    operationId: list_bills
    summary: Get the charges of a month by line
    description: >-
      Months are those of the calendar in UTC, whatever is done to clocks elsewhere. Quantities are exact integers; an
      amount is rounded once, half to even, to the currency's smallest unit, and the total is the sum of the lines. What 64
      bits do not hold is refused.
    x-roles: VOBA
    parameters: [tenant, month, wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/invoice'}}}}]}}}}
/v1/invoices:
  get:
    operationId: list_invoices
    summary: List invoices and corrections, oldest first
    x-roles: VOBA
    parameters: [tenant, month, wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/invoice'}}}}]}}}}
  post:
    operationId: close_invoice
    summary: Close a tenant's month, or correct one that is closed
    description: >-
      Months are closed in order, from the one in which the tenant was created on (409, rule closed_in_order). A closed
      month never changes. A correction is an invoice of its own, whose lines are what has to be added to make the month
      what the log comes to. Of a tenant one invoice at a time is derived and logged: another one is refused with 409,
      rule corrected_meanwhile, and may be asked for again. The answer is the invoice as it is in the log.
    x-roles: ba
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/closing'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {description: Logged, content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/invoice'}, {type: object, required: [seq], properties: {seq: {type: integer}}}]}}}}
/v1/invoices/{invoice}:
  parameters:
    - {name: invoice, in: path, required: true, schema: {type: string}}
  get:
    operationId: get_invoice
    summary: Get an invoice as JSON or as a printable page
    x-roles: VOBA
    parameters: [invoice_format, at]
    responses:
      '200':
        description: The invoice
        content:
          application/json: {schema: {$ref: '#/components/schemas/invoice'}}
          text/html: {schema: {type: string}}
/v1/seller:
  x-resource: seller
  get:
    operationId: get_seller
    summary: Get the seller on invoices
    x-roles: VOBA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The seller, content: {application/json: {schema: {$ref: '#/components/schemas/party'}}}}
  put:
    operationId: name_seller
    summary: Replace the seller for future invoices; needs a reason
    x-roles: ba
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/party'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {description: Logged, content: {application/json: {schema: {type: object, required: [name, seq], properties: {name: {type: string}, seq: {type: integer}}}}}}
/v1/bookings:
  get:
    operationId: list_bookings
    summary: List manual credits and charges, oldest first
    x-roles: VOBA
    parameters: [tenant, wide_limit, cursor, at]
    responses:
      '200': {description: 'Items, and next_cursor when there are more', content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/page'}, {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/booked'}}}}]}}}}
  post:
    operationId: make_booking
    summary: Book a credit or charge for the current month; needs a reason
    x-roles: ba
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/booking'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {description: Logged, content: {application/json: {schema: {type: object, required: [tenant, amount, currency, seq], properties: {tenant: {type: string}, amount: {type: string}, currency: {type: string}, seq: {type: integer}}}}}}
/v1/tenants/{tenant}/billing-terms:
  parameters:
    - {name: tenant, in: path, required: true, schema: {type: string}}
  x-resource: billing_terms
  get:
    operationId: get_billing_terms
    summary: Get a tenant's billing terms
    x-roles: VOBA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The terms, content: {application/json: {schema: {type: object, required: [tenant], properties: {tenant: {type: string}, terms: {$ref: '#/components/schemas/shown_terms'}, warning: {type: string, description: 'A term that does not apply, since the currency of the prices has changed'}}}}}}
  put:
    operationId: set_billing_terms
    summary: Replace a tenant's billing terms from the current month on; needs a reason
    x-roles: ba
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/billing_terms'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {description: Logged, content: {application/json: {schema: {type: object, required: [tenant, seq], properties: {tenant: {type: string}, seq: {type: integer}}}}}}
/v1/tenants/{tenant}/budget:
  parameters:
    - {name: tenant, in: path, required: true, schema: {type: string}}
  x-resource: budget
  get:
    operationId: get_budget
    summary: Get a tenant's monthly budget and its last alert
    x-roles: VOBA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: The budget; absent when there is none, content: {application/json: {schema: {type: object, required: [tenant], properties: {tenant: {type: string}, budget: {allOf: [{$ref: '#/components/schemas/model.Budget'}, {type: object, properties: {monthly: {type: string, description: 'Amount in the main unit of the currency'}}}]}}}}}}
  put:
    operationId: set_budget
    summary: Replace a tenant's monthly budget; it only alerts and stops nothing
    x-roles: ba
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/budget'}}}}
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {description: Logged, content: {application/json: {schema: {type: object, required: [tenant, monthly, currency, seq], properties: {tenant: {type: string}, monthly: {type: string}, currency: {type: string}, seq: {type: integer}}}}}}
  delete:
    operationId: remove_budget
    summary: Remove a tenant's budget
    x-roles: ba
    parameters: [dry_run, rehearse, IdempotencyKey, Reason]
    responses:
      '200': {$ref: '#/components/responses/preview'}
      '202': {description: Logged, content: {application/json: {schema: {type: object, required: [tenant, seq], properties: {tenant: {type: string}, seq: {type: integer}}}}}}
/v1/clusters/{cluster}/cost:
  parameters: [Cluster]
  get:
    operationId: get_cluster_cost
    summary: Get a cluster's hourly and monthly rate
    x-roles: VOBA
    x-sync: true
    parameters: [at]
    responses:
      '200': {description: At its configured size, content: {application/json: {schema: {$ref: '#/components/schemas/quote'}}}}
/v1/costs:
  get:
    operationId: get_costs
    summary: Get use and cost by day, tenant and cluster, at list prices; the last 30 days by default, 366 at most
    x-roles: VOBA
    parameters: [from, to, tenant, cluster, day_zone, at]
    responses:
      '200': {description: Amounts in different currencies have separate rows, content: {application/json: {schema: {$ref: '#/components/schemas/costs'}}}}

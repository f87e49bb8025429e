openapi: 3.1.0
info:
  title: Hookline's deployment and incident API
  version: "1"
  description: Explained in docs/connect/api.md. A null counts as absent. A text must not be blank.
security: [{token: []}]
paths:
  /api/{org}/deployments:
    parameters: &parameters
      - {name: org, in: path, required: true, schema: {type: string, pattern: "^[a-z0-9][a-z0-9_-]{0,63}$"}}
    post:
      operationId: reportDeployment
      summary: Report a deployment
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Deployment"}}}
      responses: &responses
        "202":
          description: The report is stored.
          content: &receipt {application/json: {schema: {$ref: "#/components/schemas/Receipt"}}}
        "200": {description: The same body was stored before., content: *receipt}
        "400":
          description: The report is not valid. The detail says what to change.
          content: &problem {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "401": {description: The token is missing or wrong., content: *problem}
        "404": {description: The organisation is unknown or has no token., content: *problem}
        default: {description: "Another error. After 408, 429 and 503, send the same body again.", content: *problem}
  /api/{org}/incidents:
    parameters: *parameters
    post:
      operationId: reportIncident
      summary: Report an incident, or its resolution
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Incident"}}}
      responses: *responses
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: One of the organisation's secrets.api.}
  schemas:
    Deployment:
      type: object
      additionalProperties: false
      required: [id, service]
      properties:
        id: {type: string, minLength: 1, maxLength: 255, examples: [build-812], description: Unique among the organisation's deployments.}
        service: {type: string, minLength: 1, maxLength: 300, examples: [orders]}
        commit: {type: [string, "null"], pattern: "^[0-9a-fA-F]{7,64}$", maxLength: 64, examples: [3f9c2ab]}
        repository: {type: [string, "null"], pattern: '^[^\s:/]+(/[^\s:/]+)+$', maxLength: 300, examples: [acme/orders]}
        environment: {type: [string, "null"], minLength: 1, maxLength: 300, default: production, examples: [staging]}
        status: {type: [string, "null"], enum: [success, failure, void, null], default: success, examples: [success]}
        at: {type: [string, "null"], format: date-time, examples: ["2026-03-02T10:00:00Z"], description: Defaults to the time that this id already has or else to the time of receipt.}
        version: {type: [string, "null"], minLength: 1, maxLength: 300, examples: [1.4.2]}
        url: {type: [string, "null"], pattern: '^https?://\S+$', maxLength: 2048, examples: ["https://ci.example.org/812"]}
    Incident:
      type: object
      additionalProperties: false
      required: [id, service, opened_at]
      properties:
        id: {type: string, minLength: 1, maxLength: 255, examples: [INC-7], description: Unique among the organisation's incidents.}
        service: {type: string, minLength: 1, maxLength: 300, examples: [orders]}
        opened_at: {type: string, format: date-time, examples: ["2026-03-02T10:05:00Z"]}
        resolved_at: {type: [string, "null"], format: date-time, examples: ["2026-03-02T10:45:00Z"], description: Not before opened_at.}
        title: {type: [string, "null"], minLength: 1, maxLength: 300, examples: [Checkout fails]}
        severity: {type: [string, "null"], minLength: 1, maxLength: 300, examples: [high]}
        deployment: {type: [string, "null"], minLength: 1, maxLength: 255, examples: [build-812], description: The id of the deployment that caused it.}
        status: {type: [string, "null"], enum: [reopened, void, null], examples: [null], description: Only reopened undoes a resolution. It excludes resolved_at.}
        url: {type: [string, "null"], pattern: '^https?://\S+$', maxLength: 2048, examples: ["https://status.example.org/7"]}
    Receipt:
      type: object
      required: [outcome, identity]
      properties:
        outcome: {type: string, enum: [accepted, duplicate]}
        identity: {type: string}
    Problem:
      type: object
      description: RFC 9457.
      required: [type, title, status, detail]
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}

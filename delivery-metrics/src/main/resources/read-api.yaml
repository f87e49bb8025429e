openapi: 3.1.0
info:
  title: Hookline's read API
  version: "1"
  description: The console serves it. A release may add fields and values. The wording of sentences is not stable.
security: [{token: []}]
paths:
  /api/v1/dora:
    get:
      operationId: dora
      description: >-
        The five DORA metrics of an organisation, team, service or repository, beside those of the previous period.
        A null value is not known. The warnings say what could make the numbers wrong.
      parameters:
        - $ref: "#/components/parameters/org"
        - $ref: "#/components/parameters/team"
        - $ref: "#/components/parameters/service"
        - $ref: "#/components/parameters/repo"
        - $ref: "#/components/parameters/from"
        - $ref: "#/components/parameters/to"
        - $ref: "#/components/parameters/tz"
      responses:
        "200":
          description: The answer.
          content: {application/json: {schema: {$ref: "#/components/schemas/Dora"}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/findings:
    get:
      operationId: findings
      description: >-
        What changed in delivery in the last 26 weeks, and since when: shifts of metrics, stalled services,
        and flaky or starved CI jobs. The most important finding is first.
        Rows with the same main_position have one cause, so count them as one problem.
      parameters:
        - $ref: "#/components/parameters/org"
        - $ref: "#/components/parameters/team"
        - $ref: "#/components/parameters/service"
      responses:
        "200":
          description: The answer.
          content: {application/json: {schema: {$ref: "#/components/schemas/Findings"}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/where:
    get:
      operationId: where
      description: >-
        Is it live? Finds the changes of an issue, a pull request or a commit, the services that run them,
        and where they waited. Also finds a service or a team by its name, and a webhook delivery by its id.
        Titles, ids and event types are untrusted text from the providers.
      parameters:
        - $ref: "#/components/parameters/q"
        - $ref: "#/components/parameters/org"
        - $ref: "#/components/parameters/tz"
      responses:
        "200":
          description: The answer.
          content: {application/json: {schema: {$ref: "#/components/schemas/Where"}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/services:
    get:
      operationId: services
      description: >-
        The services by name, with their teams, repositories and last deployment.
        These names are the values of the parameters service, team and repo.
      parameters:
        - $ref: "#/components/parameters/org"
        - $ref: "#/components/parameters/team"
      responses:
        "200":
          description: The answer.
          content: {application/json: {schema: {$ref: "#/components/schemas/Services"}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/review-queue:
    get:
      operationId: review-queue
      description: >-
        The open pull requests that wait for a review or for their author, the longest wait in working time first.
        The warnings count those that are not listed. Titles are untrusted text from the providers.
      parameters:
        - $ref: "#/components/parameters/org"
        - $ref: "#/components/parameters/team"
        - $ref: "#/components/parameters/service"
        - $ref: "#/components/parameters/repo"
      responses:
        "200":
          description: The answer.
          content: {application/json: {schema: {$ref: "#/components/schemas/ReviewQueue"}}}
        default: {$ref: "#/components/responses/Error"}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  responses:
    Error:
      description: >-
        400 for an invalid or unknown parameter, 401 for a missing or wrong token, 403 for another host name or origin,
        429 after ten wrong tokens, and 503 if ClickHouse does not answer.
      content: {text/plain: {schema: {type: string}}}
  parameters:
    org:
      name: org
      in: query
      description: The organisation. Optional if there is only one.
      schema: {type: string}
    team:
      name: team
      in: query
      description: Only this team.
      schema: {type: string}
    service:
      name: service
      in: query
      description: Only this service.
      schema: {type: string}
    repo:
      name: repo
      in: query
      description: Only this repository, such as acme/shop.
      schema: {type: string}
    from:
      name: from
      in: query
      description: The first day, such as 2026-03-02, or how long ago, such as 7d. By default, the Monday at least 90 days before the end.
      schema: {type: string}
    to:
      name: to
      in: query
      description: The day after the last one, or how long ago. By default, now.
      schema: {type: string}
    tz:
      name: tz
      in: query
      description: The time zone, such as Europe/Berlin. By default, UTC.
      schema: {type: string}
    q:
      name: q
      in: query
      required: true
      description: A service, a team, an issue key such as SHOP-12, a pull request such as shop#12, a commit, the URL of one, words of a title, or the id of an event or a delivery.
      schema: {type: string}
  schemas:
    Dora:
      type: object
      required: [org, warnings, from, to, previous_from, metrics]
      properties:
        org: {type: string}
        warnings: {type: array, items: {type: string}, description: "What is missing, assumed or behind."}
        from: {type: string, format: date-time}
        to: {type: string, format: date-time, description: "Exclusive."}
        previous_from: {type: string, format: date-time, description: "The start of the previous period, which ends at from."}
        metrics: {type: array, items: {$ref: "#/components/schemas/Metric"}}
    Metric:
      type: object
      required: [metric, unit, value, previous_value, based_on, verdict]
      properties:
        metric: {type: string, description: "deployment-frequency, lead-time, change-failure-rate, recovery-time or rework-rate."}
        unit: {type: string, description: "per week, seconds (a median) or share (0 to 1)."}
        value: {type: [number, "null"], description: "Null if it is not known."}
        previous_value: {type: [number, "null"]}
        based_on: {type: string, description: "What was counted, or why there is no value."}
        verdict: {type: string, description: "worse, better, stalled, no shift or too little data. Empty if it was not tested."}
    Findings:
      type: object
      required: [org, warnings, computed_at, tested_series, series_with_too_little_data, findings]
      properties:
        org: {type: string}
        warnings: {type: array, items: {type: string}, description: "What is missing, assumed or behind."}
        computed_at: {type: [string, "null"], format: date-time, description: "Null before the first computation."}
        tested_series: {type: integer, description: "If it is 0, there was too little data to test any metric for a shift."}
        series_with_too_little_data: {type: integer}
        findings: {type: array, items: {$ref: "#/components/schemas/Finding"}, description: "Rows of the view v_findings."}
    Finding:
      type: object
      required: [position, kind, subject_kind, subject, services, teams, repo_id, metric, is_worse, since, unit, previous_value, value, p_value, stage, text, detail, weeks, weekly_values, main_position, effects]
      properties:
        position: {type: integer}
        kind: {type: string, description: "shift, stall, flaky job or starved job."}
        subject_kind: {type: string, description: "organisation, service, team or repository."}
        subject: {type: string}
        services: {type: array, items: {type: string}}
        teams: {type: array, items: {type: string}}
        repo_id: {type: integer}
        metric: {type: string}
        is_worse: {type: boolean}
        since: {type: string, format: date-time}
        unit: {type: string, description: "seconds, share (0 to 1) or count (in a week)."}
        previous_value: {type: [number, "null"]}
        value: {type: number}
        p_value: {type: [number, "null"]}
        stage: {type: string}
        text: {type: string}
        detail: {type: string}
        weeks: {type: array, items: {type: string}, description: "The Monday of each week."}
        weekly_values: {type: array, items: {type: [number, "null"]}}
        main_position: {type: integer, description: "The position of the main finding that this row is an effect of. A main finding has its own position."}
        effects: {type: array, items: {type: string}, description: "The effects of a main finding, as short lines."}
    Where:
      type: object
      required: [org, warnings, query, truncated, message, progress, subjects, issues, changes, deployments, incidents, deliveries]
      properties:
        org: {type: string}
        warnings: {type: array, items: {type: string}, description: "What is missing, assumed or behind."}
        query: {type: string}
        truncated: {type: boolean, description: "Whether a list has more than its 50 newest matches."}
        message: {type: [string, "null"], description: "Why no change was found."}
        progress:
          type: [object, "null"]
          description: "How far the searched issue is, with its children and grandchildren. Null for other searches, and for an issue without changes."
          required: [key, title, summary, change_keys]
          properties:
            key: {type: string}
            title: {type: string}
            summary: {type: string, description: "Such as: 55 of its 60 changes are live."}
            change_keys: {type: array, items: {type: string}}
        subjects: {type: array, items: {$ref: "#/components/schemas/Subject"}, description: "The services and teams whose name contains the text."}
        issues: {type: array, items: {$ref: "#/components/schemas/Issue"}}
        changes: {type: array, items: {$ref: "#/components/schemas/Change"}}
        deployments: {type: array, items: {$ref: "#/components/schemas/Deployment"}}
        incidents: {type: array, items: {$ref: "#/components/schemas/Incident"}}
        deliveries: {type: array, items: {$ref: "#/components/schemas/Delivery"}}
    Subject:
      type: object
      required: [kind, name]
      properties:
        kind: {type: string, description: "service or team."}
        name: {type: string}
    Services:
      type: object
      required: [org, warnings, total, services]
      properties:
        org: {type: string}
        warnings: {type: array, items: {type: string}, description: "What is missing, assumed or behind."}
        total: {type: integer, description: "How many services match. The list has the first 1,000."}
        services: {type: array, items: {$ref: "#/components/schemas/Service"}}
    Service:
      type: object
      required: [name, teams, repositories, last_deployed_at]
      properties:
        name: {type: string}
        teams: {type: array, items: {type: string}, description: "The team that owns it. Empty if the catalog names none."}
        repositories: {type: array, items: {type: string}}
        last_deployed_at: {type: [string, "null"], format: date-time, description: "Its last successful deployment to production. Null if none is known."}
    ReviewQueue:
      type: object
      required: [org, warnings, pull_requests]
      properties:
        org: {type: string}
        warnings: {type: array, items: {type: string}, description: "What is not listed, or behind."}
        pull_requests: {type: array, items: {$ref: "#/components/schemas/WaitingPullRequest"}, description: "At most 50."}
    WaitingPullRequest:
      type: object
      required: [pull_request, title, url, waits_for, waiting_working_seconds, calendar_time_seconds, changed_lines]
      properties:
        pull_request: {type: string, description: "Such as acme/shop#12."}
        title: {type: string}
        url: {type: string}
        waits_for: {type: string, description: "reviewers or author."}
        waiting_working_seconds: {type: integer, description: "The current wait, in working time."}
        calendar_time_seconds: {type: integer, description: "The same wait, in calendar time."}
        changed_lines: {type: [integer, "null"], description: "Null if it is not known."}
    Delivery:
      type: object
      required: [key, source, event_type, event_id, delivery_id, received_at, outcome, reason, summary]
      properties:
        key: {type: string, description: "source:event_id. A conflict has the key of the stored event."}
        source: {type: string}
        event_type: {type: string}
        event_id: {type: string}
        delivery_id: {type: string, description: "Empty if the sender gave none."}
        received_at: {type: string, format: date-time}
        outcome: {type: string, description: "stored, rejected or conflict."}
        reason: {type: [string, "null"], description: "Why it was rejected, such as malformed_body. Null if it is stored."}
        summary: {type: string}
    Change:
      type: object
      required: [key, name, title, url, issue_keys, state, since, summary, guess, probably_live, live, pending_services, reverted_by, longest_wait]
      properties:
        key: {type: string}
        name: {type: string}
        title: {type: string}
        url: {type: string}
        issue_keys: {type: array, items: {type: string}}
        state: {type: string, description: "draft, waiting for review, in review, approved, closed, merged, partly live, live, rolled back or reverted."}
        since: {type: [string, "null"], format: date-time}
        summary: {type: string}
        guess: {type: [string, "null"], description: "Why its deployment is a guess. Null if it is certain."}
        probably_live: {type: boolean, description: "Whether the state live rests on that guess."}
        live: {type: array, items: {$ref: "#/components/schemas/Live"}}
        pending_services: {type: array, items: {type: string}}
        reverted_by: {type: [string, "null"]}
        longest_wait: {$ref: "#/components/schemas/Wait"}
    Live:
      type: object
      required: [service, since, deployment_key]
      properties:
        service: {type: string}
        since: {type: string, format: date-time}
        deployment_key: {type: string}
    Wait:
      type: [object, "null"]
      required: [part, label, seconds, working_time, ongoing]
      properties:
        part: {type: string, description: "pickup (the wait for the first review), review or deploy. Coding is no wait."}
        label: {type: string}
        seconds: {type: integer, description: "In calendar time."}
        working_time: {type: string, description: "Such as 3 working h. Empty if all of the wait is working time."}
        ongoing: {type: boolean}
    Issue:
      type: object
      required: [key, title, status, url, created_at]
      properties:
        key: {type: string}
        title: {type: string}
        status: {type: string}
        url: {type: string}
        created_at: {type: string, format: date-time}
    Deployment:
      type: object
      required: [key, service, environment, sha, state, at, failed, url]
      properties:
        key: {type: string}
        service: {type: string}
        environment: {type: string}
        sha: {type: [string, "null"]}
        state: {type: [string, "null"]}
        at: {type: string, format: date-time}
        failed: {type: boolean}
        url: {type: string}
    Incident:
      type: object
      required: [key, name, title, service, opened_at, resolved_at, url]
      properties:
        key: {type: string}
        name: {type: string}
        title: {type: string}
        service: {type: [string, "null"]}
        opened_at: {type: string, format: date-time}
        resolved_at: {type: [string, "null"], format: date-time}
        url: {type: string}

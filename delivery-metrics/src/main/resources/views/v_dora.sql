-- The DORA metrics, one row per period. delivery-metrics/docs/metrics.md defines each number.
--
-- Call it as SELECT * FROM v_dora(org = 'acme', service = '', team = '', period = 'week', `from` = today() - 28, `to` = now())
--
-- With period = '', the result is one row for the whole range. The Nullable parameters are optional, and have the same
-- defaults as in the read API.
CREATE VIEW ${database}.v_dora AS
SELECT
    if(span = 'total', toDate(ifNull({from:Nullable(DateTime64(3, 'UTC'))},
        toDateTime64(toDateTime(toMonday(ifNull({to:Nullable(DateTime64(3, 'UTC'))}, now64(3, 'UTC')) - INTERVAL 90 DAY, ifNull({tz:Nullable(String)}, 'UTC')), ifNull({tz:Nullable(String)}, 'UTC')), 3, 'UTC')), ifNull({tz:Nullable(String)}, 'UTC')), metrics.period_start) AS period_start,
    deployments, deployment_days, changes, lead_time_median_seconds, lead_time_p90_seconds,
    failed_deployments, change_failure_rate, recoveries, recovery_median_seconds, rework_deployments, rework_rate
FROM ${database}.internal_dora_metrics(
    org = {org:String},
    repo_id = ifNull({repo_id:Nullable(UInt64)}, 0),
    team = ifNull({team:Nullable(String)}, ''),
    service = ifNull({service:Nullable(String)}, ''),
    period = if(ifNull({period:Nullable(String)}, 'week') = '', 'year', ifNull({period:Nullable(String)}, 'week')),
    tz = ifNull({tz:Nullable(String)}, 'UTC'),
    before = ifNull({from:Nullable(DateTime64(3, 'UTC'))},
        toDateTime64(toDateTime(toMonday(ifNull({to:Nullable(DateTime64(3, 'UTC'))}, now64(3, 'UTC')) - INTERVAL 90 DAY, ifNull({tz:Nullable(String)}, 'UTC')), ifNull({tz:Nullable(String)}, 'UTC')), 3, 'UTC')),
    `from` = ifNull({from:Nullable(DateTime64(3, 'UTC'))},
        toDateTime64(toDateTime(toMonday(ifNull({to:Nullable(DateTime64(3, 'UTC'))}, now64(3, 'UTC')) - INTERVAL 90 DAY, ifNull({tz:Nullable(String)}, 'UTC')), ifNull({tz:Nullable(String)}, 'UTC')), 3, 'UTC')),
    `to` = ifNull({to:Nullable(DateTime64(3, 'UTC'))}, now64(3, 'UTC'))) AS metrics
WHERE span = if(ifNull({period:Nullable(String)}, 'week') = '', 'total', 'period')
ORDER BY period_start;

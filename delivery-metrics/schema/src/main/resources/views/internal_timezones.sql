-- The time zone of each organisation that has a catalog. Rules can ask for it. Without a row, it is UTC.
CREATE VIEW ${database}.internal_timezones
(
    org      LowCardinality(String) COMMENT 'organisation',
    timezone String COMMENT 'such as Europe/Berlin; UTC if the catalog names none'
) AS
SELECT org, ifNull(nullIf(JSONExtractString(document, 'timezone'), ''), 'UTC') AS timezone FROM ${database}.catalogs FINAL;

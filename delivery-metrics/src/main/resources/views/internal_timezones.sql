-- The time zone of each organisation that has a catalog, which alert rules can also use. An organisation without a row
-- uses UTC.
CREATE VIEW ${database}.internal_timezones
(
    org      LowCardinality(String) COMMENT 'organisation',
    timezone String COMMENT 'such as Europe/Berlin; UTC if the catalog names none'
) AS
SELECT org, ifNull(nullIf(JSONExtractString(document, 'timezone'), ''), 'UTC') AS timezone FROM ${database}.catalogs FINAL;

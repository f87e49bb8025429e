-- The findings of one organisation, plus since_day, which is the date that the web page shows. A shift starts on a
-- Monday in the organisation's time zone, and must be shown as that Monday even if it is still Sunday in UTC or in the
-- reader's zone.
CREATE VIEW ${database}.internal_findings AS
SELECT *, if(kind = 'shift', toMonday(since + toIntervalDay(1)), toDate(since, {tz:String})) AS since_day
FROM ${database}.v_findings
WHERE org = {org:String};

-- Pull requests that wait for an approval. They are open, ready for review and not of bots. The wait for next_actor is
-- measured from waiting_since until the `at` parameter, which defaults to now.
--
-- Call it as SELECT * FROM v_review_queue()
--
-- It adds waiting_seconds, waiting_working_seconds and is_working_day to the columns of v_pull_requests.
-- It also adds is_inactive: whether the pull request has had no update, review or comment for 30 days.
-- The working time follows WorkingHours.secondsBetween, but reads only the local clock at both ends. If the clocks
-- change within working hours, an open wait is off by that hour. The wait is exact once it has ended.
CREATE VIEW ${database}.v_review_queue AS
WITH
    assumeNotNull(waiting_since) AS wait_start,
    ifNull({at:Nullable(DateTime)}, now()) AS wait_end,
    -- Both ends of the wait, in seconds of local time since the start of work on the last Monday before 1970.
    arrayMap(
        time -> toInt64(toDateTime(toString(time, if(work_timezone = '', 'UTC', toString(work_timezone))), 'UTC'))
            - work_start_seconds + 3 * 86400,
        [toDateTime(wait_start), toDateTime(wait_end)]) AS ends,
    arrayMap(second -> intDiv(second, 86400) % 7, ends) AS weekdays,
    arrayMap(
        (second, weekday) ->
            (intDiv(second, 7 * 86400) * bitCount(work_days) + bitCount(work_days % bitShiftLeft(1, weekday))) * work_day_seconds
            + bitTest(work_days, weekday) * least(second % 86400, work_day_seconds),
        ends, weekdays) AS worked
SELECT
    *,
    greatest(0, dateDiff('second', wait_start, wait_end)) AS waiting_seconds,
    least(waiting_seconds, greatest(0, worked[2] - worked[1])) AS waiting_working_seconds,
    toBool(bitTest(work_days, weekdays[2])) AS is_working_day,
    toBool(ifNull(last_activity_at, wait_start) < toDateTime(wait_end) - 30 * 86400) AS is_inactive
FROM ${database}.v_pull_requests
WHERE next_actor IS NOT NULL AND author_kind <> 'bot';

-- A payload may have 25 MiB. A merge or mutation holds one granule of each of its parts in memory.
--
-- A vertical merge sizes the granules without looking at the payloads, so one granule could get gigabytes of them.
-- By default, a merge reads up to 100 parts at once.
ALTER TABLE ${database}.normalized_events MODIFY SETTING enable_vertical_merge_algorithm = 0, max_parts_to_merge_at_once = 20;
ALTER TABLE ${database}.rejected_events MODIFY SETTING enable_vertical_merge_algorithm = 0, max_parts_to_merge_at_once = 20;

ALTER TABLE ${database}.normalized_events COMMENT COLUMN payload 'JSON of the event; NULL if it has expired or was erased';
ALTER TABLE ${database}.rejected_events COMMENT COLUMN payload 'value of the Kafka record, byte for byte; NULL if it has expired or was erased';

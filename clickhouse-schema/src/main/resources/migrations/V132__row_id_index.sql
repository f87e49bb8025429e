-- A deletion finds an export's row and its revisions by this index, because by_event_id needs their whole ids.
ALTER TABLE ${database}.normalized_events
    ADD INDEX IF NOT EXISTS by_row_id replaceRegexpOne(event_id, '@revision-.*', '') TYPE bloom_filter(0.001) GRANULARITY 1;

ALTER TABLE ${database}.rejected_events
    ADD INDEX IF NOT EXISTS by_row_id replaceRegexpOne(event_id, '@revision-.*', '') TYPE bloom_filter(0.001) GRANULARITY 1;

-- These run in the background. Until a part has the index, a deletion reads all of its ids.
ALTER TABLE ${database}.normalized_events MATERIALIZE INDEX by_row_id;

ALTER TABLE ${database}.rejected_events MATERIALIZE INDEX by_row_id;

-- The limits for all queries of the analyst and the builder together. The engine runs this at every start, before it listens.
-- In ClickHouse 26.7, "SETTINGS name = DEFAULT" overrides any constraint. So the analyst's workload is named
-- "default", and a reset changes nothing. The other users name a workload that does not exist, and so has no limits.
-- Do not add a MEMORY RESERVATION resource: with it, an ordinary query sometimes hangs in this version.
CREATE OR REPLACE RESOURCE query (QUERY);
CREATE OR REPLACE WORKLOAD default
    SETTINGS max_concurrent_queries = 8, max_waiting_queries = 100;

ALTER TABLE ${database}.fact_pull_requests
    COMMENT COLUMN IF EXISTS approved_at 'since when it is approved, with no request for changes open; NULL if it is not, or was not at the merge or close';

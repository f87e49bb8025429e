-- If the event of a merge is lost, a commit's subject may be the only sign of it.
ALTER TABLE ${database}.fact_pull_requests ADD COLUMN IF NOT EXISTS
    is_merge_guessed Bool COMMENT 'whether only its number in the subject of a pushed commit says that it was merged' AFTER merged_at;

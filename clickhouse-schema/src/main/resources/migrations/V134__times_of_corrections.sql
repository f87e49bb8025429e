-- These rows must not replace the earlier ones, because the time of a deployment follows from both.
ALTER TABLE ${database}.releases
    ADD COLUMN IF NOT EXISTS is_first_edit Bool COMMENT 'whether this is the first edit at Gitea as a full release, which may have published it; published_at is then its receipt' AFTER url,
    MODIFY ORDER BY (org, source, repo_id, id, is_first_edit);

ALTER TABLE ${database}.deployment_reports
    ADD COLUMN IF NOT EXISTS assumed_at DateTime64(3, 'UTC') COMMENT 'receipt of a report that states no time, each of which keeps its row; otherwise 1970' AFTER url,
    MODIFY ORDER BY (org, source, id, assumed_at);

ALTER TABLE ${database}.pushes
    ADD COLUMN IF NOT EXISTS unprotected Bool COMMENT 'whether the provider reports that the ref is not protected' AFTER forced;

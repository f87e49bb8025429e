-- Reviews by humans, without comments. GitHub reports an author's reply as a review too; those are left out.
CREATE VIEW ${database}.v_reviews AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_reviews FINAL;

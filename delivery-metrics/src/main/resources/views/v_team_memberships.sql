-- Who was in which team, and when. It comes from the provider's events and from the catalog.
CREATE VIEW ${database}.v_team_memberships AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_teams FINAL;

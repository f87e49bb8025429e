-- hookline: needs users
-- A stored typed table keeps the columns and rows that its file no longer has, so the analyst reads only its views.
REVOKE SELECT ON ${database}.typed_* FROM hookline_analyst;

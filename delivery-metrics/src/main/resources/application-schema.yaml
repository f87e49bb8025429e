# Describes the tables for catalogs, facts and findings. ApplicationSchema explains the keys.
name: metrics
computedPrefix: fact_
identityColumns: [scope]
vocabularyQuery: SELECT DISTINCT team FROM fact_teams UNION ALL SELECT DISTINCT service FROM fact_services
# It reads all stored versions of the catalogs, because an older version may contain a person's former name.
peopleQuery: >-
  SELECT person.1 AS name, person.2 AS accounts, 'catalog' AS origin
  FROM catalogs ARRAY JOIN JSONExtractKeysAndValues(document, 'people', 'Array(String)') AS person
writtenAt:
  catalogs: fromUnixTimestamp64Milli(toInt64(version))

# An example for ../build.md. Run it with: dbt build --profiles-dir .
name: hookline_example
version: "1.0.0"
profile: hookline

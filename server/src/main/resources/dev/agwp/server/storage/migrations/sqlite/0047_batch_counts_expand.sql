-- Only PostgreSQL changes. Both databases have the same versions.
select 1;

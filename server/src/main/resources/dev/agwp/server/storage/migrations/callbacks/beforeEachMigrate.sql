-- For PostgreSQL. A replica that freezes in a migration would keep its locks, and all others from writing. Not for the whole session: Flyway's
-- second connection, which keeps other migrations out, is idle in its transaction for as long as this one works.
set local idle_in_transaction_session_timeout = '10s';

-- Prepares a PostgreSQL session for long migrations. Timeouts of the role or the URL are meant for requests.
do $$
begin
  perform set_config(name, '0', false) from pg_settings where name in ('statement_timeout', 'transaction_timeout', 'idle_session_timeout');
  begin
    -- Otherwise the statement of a killed process keeps its locks until the statement ends, and the next start must wait.
    set client_connection_check_interval = '1s';
  exception when invalid_parameter_value then
    -- PostgreSQL on Windows does not support the check.
    null;
  end;
end
$$

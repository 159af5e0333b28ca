alter system set pg_stat_statements.track = 'none';
select pg_reload_conf()

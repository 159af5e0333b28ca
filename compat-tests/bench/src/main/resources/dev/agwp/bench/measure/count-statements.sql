alter system set pg_stat_statements.track = 'top';
select pg_reload_conf()

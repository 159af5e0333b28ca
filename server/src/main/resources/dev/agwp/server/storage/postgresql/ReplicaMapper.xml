<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.storage.postgresql.ReplicaMapper">

  <!--
    Of the columns only the first is read: which connection this is. A notification survives no crash of PostgreSQL anyway, so its commit does not
    wait for the disk, and lets go of the lock of all who notify that much sooner.
  -->
  <select id="notify" resultType="_int" databaseId="postgresql">
    select pg_backend_pid(), set_config('synchronous_commit', 'off', true), pg_notify(value->>'channel', value->>'name')
      from <include refid="dialect.rows"/>
  </select>

  <!--
    PostgreSQL waits for a server in a transaction, for longer than a lock of that server says (ADR-0061). Whatever its state: any message
    stops the clock of an idle one. The locks are read only when there is such a wait: that stops all who take one.
  -->
  <select id="endStalled" resultType="dev.agwp.server.storage.postgresql.ReplicaMapper$Stalled" databaseId="postgresql">
    with waiting as materialized (
      select pid, client_addr, extract(epoch from clock_timestamp() - state_change) as seconds
        from pg_stat_activity
       where datname = current_database()
         and wait_event in ('ClientRead', 'ClientWrite')
         and state &lt;&gt; 'idle'
         and state_change &lt; clock_timestamp() - interval '1 s'
    )
    select coalesce(host(client_addr), 'a local socket') as client, cast(seconds as bigint) as seconds, pg_terminate_backend(pid) as ended
      from waiting
     where exists (select from pg_locks
                    where pid = waiting.pid and locktype = 'advisory' and classid = 1634170736 and objsubid = 2
                      and cast(objid as bigint) &lt; waiting.seconds)
  </select>

  <!-- Whether the statement above can tell of each server in this database what it does. -->
  <select id="seesAll" resultType="_boolean" databaseId="postgresql">
    select not exists (select from pg_stat_activity join pg_locks using (pid)
                        where datname = current_database() and locktype = 'advisory' and classid = 1634170736 and objsubid = 2
                          and (state = 'disabled' or query = '&lt;insufficient privilege>'))
  </select>

</mapper>

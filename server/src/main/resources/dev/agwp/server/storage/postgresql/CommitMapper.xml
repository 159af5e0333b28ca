<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.storage.postgresql.CommitMapper">

  <select id="untimed" resultType="string" databaseId="postgresql">
    select cast(backend_xid as text)
      from pg_stat_activity
     where state = 'disabled'
       and backend_xid is not null
  </select>

  <!-- Both take the log in its order, so no later commit can pass this one. PostgreSQL 17 spells some of the waits for the log anew. -->
  <select id="awaited" resultType="dev.agwp.server.storage.postgresql.CommitMapper$Awaited" databaseId="postgresql">
    select case wait_event when 'SyncRep' then 'STANDBY' else 'DISK' end
      from pg_stat_activity
     where datname = current_database()
       and backend_type = 'client backend'
       and (wait_event = 'SyncRep' or wait_event ilike 'wal%')
       and (query_start &lt; clock_timestamp() - #{forMs} * interval '1 ms'
            or cast(backend_xid as text) <include refid="dialect.is_among_names"/>)
     limit 1
  </select>

</mapper>

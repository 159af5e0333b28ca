<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Where claims begin while a snapshot of PostgreSQL is held (ADR-0059). -->
<mapper namespace="dev.agwp.server.job.write.BookmarkMapper">

  <!--
    Of a session, a standby or a slot; a transaction that has written is in the snapshot of this very statement. Autovacuum has no user, and keeps
    nothing for long. Fewer dead rows cost a claim less than a millisecond.
  -->
  <select id="horizon" resultType="dev.agwp.server.job.write.BookmarkMapper$Horizon" databaseId="postgresql">
    select <include refid="dialect.now_ms"/> as now_ms, next,
           (select next - max(age(oldest))
              from (select backend_xmin as oldest
                      from pg_stat_activity
                     where usesysid is not null and (datname = current_database() or datname is null)
                    union all
                    select xmin from pg_replication_slots) as held
             where pg_stat_get_dead_tuples(cast('job' as regclass)) > 2000) as oldest
      from txid_snapshot_xmax(txid_current_snapshot()) as next
  </select>

  <!-- A statement has this lock before it reads the clock, and its transaction until all see what it wrote. Any role may look. -->
  <select id="writers" resultType="string" databaseId="postgresql">
    select virtualtransaction
      from pg_locks
     where relation = cast('job' as regclass)
       and database = (select oid from pg_database where datname = current_database())
       and mode = 'RowExclusiveLock'
  </select>

  <insert id="watch" databaseId="postgresql">
    insert into late_job_watch (until) values (#{untilMs})
  </insert>

  <!-- A transaction with one snapshot for all its statements cannot know whether a watch has begun. -->
  <insert id="addLateJobs" databaseId="postgresql">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    insert into late_job (queue, priority, noted_at, run_at, seq)
    select queue, priority, (select now_ms from clock), run_at, seq
      from job
     where seq <include refid="dialect.is_among_ids"/>
       and case when claimable then true else false end
       and (current_setting('transaction_isolation') &lt;&gt; 'read committed'
            or exists (select from late_job_watch where until >= (select now_ms from clock)))
  </insert>

  <select id="bookmarks" resultType="dev.agwp.server.job.store.Stretch$Bookmark" databaseId="postgresql">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    select coalesce(run_at, #{atMost}) as from_run_at, coalesce(seq, 0) as from_seq, #{sinceMs} as noted_since, #{untilMs} as noted_until
      from <include refid="dev.agwp.server.job.store.ClaimMapper.stretches"/>
      left join lateral (
        select run_at, seq
          from job
         where queue = stretch.queue
           and claimable
           and priority = highest
           and (run_at, seq) >= (beginning[1], beginning[2])
           and run_at &lt;= #{atMost}
         order by run_at, seq
         limit 1
      ) as first on true
     order by place
  </select>

  <select id="firstDueAt" resultType="long" databaseId="postgresql">
    select least(#{atMost}, (select recheck_at from job where recheck_at between #{atLeast} and #{atMost} order by recheck_at limit 1))
  </select>

  <select id="forget" resultType="int" databaseId="postgresql" affectData="true" flushCache="true">
    with watches as (
      delete from late_job_watch where ctid = any (array(select ctid from late_job_watch where until &lt; #{beforeMs} for update skip locked))
    ), notes as (
      delete from late_job
       where ctid = any (array(select ctid from late_job where noted_at &lt; #{beforeMs} limit #{notesMax} for update skip locked))
      returning 1
    )
    select count(*) from notes
  </select>

</mapper>

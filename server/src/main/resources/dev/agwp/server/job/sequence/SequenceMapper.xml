<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Sequences. SQLite uses a partial index only if the statement repeats its condition, so some conditions on status are redundant. -->
<mapper namespace="dev.agwp.server.job.sequence.SequenceMapper">

  <!-- For lookups by seq. A condition on the plain column would let PostgreSQL scan a whole partial index that it believes to be empty. -->
  <sql id="unindexed_status">(status || '')</sql>

  <!-- Whether the job of the enclosing statement halts its sequence. -->
  <sql id="is_halting">coalesce((select status = 'halted' from sequence_member where sequence_member.seq = job.seq), false)</sql>

  <!-- Whether an earlier job halts the sequence of the enclosing statement's job. -->
  <sql id="is_behind_halt">
    (select (select 1
               from sequence_member as halting
              where halting.queue = member.queue and halting.sequence_key = member.sequence_key and halting.place &lt; member.place
                and halting.status = 'halted'
              limit 1)
       from sequence_member as member
      where member.seq = job.seq) is not null
  </sql>

  <sql id="is_given_key">queue = value->>'queue' and sequence_key = value->>'key'</sql>

  <sql id="is_wanted_member">queue = wanted_queue and sequence_key = wanted_key and place between first_place and last_place</sql>

  <!-- Joins the rows of "wanted" with their unfinished and halted members. The offset keeps PostgreSQL from scanning the members of all keys. -->
  <sql id="wanted_members" databaseId="postgresql">
    wanted
    cross join lateral (select seq, sequence_key, burst_started_at, halt_on_failure, status
                          from sequence_member
                         where <include refid="is_wanted_member"/> and status &lt;&gt; 'finished' offset 0) as found
  </sql>
  <sql id="wanted_members" databaseId="sqlite">
    wanted cross join sequence_member on <include refid="is_wanted_member"/> and status &lt;&gt; 'finished'
  </sql>

  <select id="createOrLock" resultType="dev.agwp.server.job.sequence.SequenceMapper$Sequence" affectData="true" flushCache="true">
    insert into job_sequence (queue, sequence_key)
    select value->>'queue', value->>'key'
      from <include refid="dialect.rows"/>
     where true
        on conflict (queue, sequence_key) do update set version = job_sequence.version
    returning queue, sequence_key as key, version, last_seq
  </select>

  <select id="lock" resultType="dev.agwp.server.job.sequence.SequenceMapper$Sequence" affectData="true" flushCache="true">
    with locked as materialized (
      select value, (select coalesce(last_seq, 0) from job_sequence where <include refid="is_given_key"/> <include refid="dialect.lock_row"/>) as seq
        from <include refid="dialect.rows"/>
    )
    select value->>'queue' as queue, value->>'key' as key, cast(null as bigint) as version, seq as last_seq from locked where seq is not null
  </select>

  <select id="lockUnlessHeld" resultType="dev.agwp.server.job.sequence.SequenceMapper$SequenceKey" affectData="true" flushCache="true">
    select value->>'queue' as queue, value->>'key' as key
      from <include refid="dialect.rows"/>
     where (select 1 from job_sequence where <include refid="is_given_key"/> <include refid="dialect.skip_locked"/>) is null
       and (select 1 from job_sequence where <include refid="is_given_key"/>) is not null
  </select>

  <insert id="save">
    insert into job_sequence (queue, sequence_key, version, last_seq)
    select value->>'queue', value->>'key', cast(value->>'version' as bigint), cast(value->>'last_seq' as bigint)
      from <include refid="dialect.rows"/>
     where true
        on conflict (queue, sequence_key) do update set version = excluded.version, last_seq = excluded.last_seq
  </insert>

  <!-- The transaction has locked the rows, so their ctid is stable. -->
  <delete id="delete" databaseId="postgresql">
    delete from job_sequence
     where ctid = any (array(select (select ctid from job_sequence where <include refid="is_given_key"/>) from <include refid="dialect.rows"/>))
  </delete>
  <delete id="delete" databaseId="sqlite">
    delete from job_sequence where (queue, sequence_key) in (select value->>'queue', value->>'key' from <include refid="dialect.rows"/>)
  </delete>

  <!-- A job that finishes changes its member row while it holds the job's lock, so locking the member row first would deadlock. -->
  <sql id="lock_job" databaseId="postgresql">for update of job</sql>
  <sql id="lock_job" databaseId="sqlite"/>

  <!-- After waiting for a lock, PostgreSQL reads only the job's row again, so a job that has just begun to wait must show it there. -->
  <select id="lockUnfinished" resultType="dev.agwp.server.job.sequence.SequenceMapper$Unfinished" affectData="true" flushCache="true">
    with wanted as materialized (
      select value->>'queue' as wanted_queue, value->>'key' as wanted_key,
             coalesce((select place
                         from sequence_member
                        where <include refid="is_given_key"/> and status &lt;&gt; 'finished' and status &lt;&gt; 'halted'
                        order by place desc
                        limit 1 offset #{limit} - 1), 0) as first_place,
             9223372036854775807 as last_place
        from <include refid="dialect.rows"/>
    ),
    member as materialized (
      select seq as member_seq, sequence_key, burst_started_at
        from <include refid="wanted_members"/>
       where status &lt;&gt; 'halted'
       order by seq + 0 desc
    )
    select queue, sequence_key as key, job_id,
           state = 'claimed' or coalesce(blocked_by = 'children', false) or has_waited is not null
             or (select 1 from job_step where job_step.seq = job.seq and released_attempts is not null limit 1) is not null as claimed,
           claimed_at is not null as started, burst_started_at
      from member cross join job
     where seq = member_seq
       and finished_at is null
    <include refid="lock_job"/>
  </select>

  <insert id="addMembers">
    insert into sequence_member (seq, queue, sequence_key, place, burst_started_at, halt_on_failure)
    select cast(value->>'seq' as bigint), value->>'queue', value->>'key', cast(value->>'seq' as bigint), cast(value->>'burst_started_at' as bigint),
           cast(value->>'halt_on_failure' as boolean)
      from <include refid="dialect.rows"/>
     where true
        on conflict (seq) do update set status = 'unfinished'
  </insert>

  <select id="replaceHalting" resultType="long" affectData="true" flushCache="true">
    update sequence_member
       set seq = #{copySeq}, status = 'unfinished'
     where seq = (select seq from job_definition where job_id = #{originalId})
       and <include refid="unindexed_status"/> = 'halted'
    returning (select seq from job_definition where job_id = #{originalId})
  </select>

  <sql id="seqs_that_may_halt">select seq from <include refid="wanted_members"/> where halt_on_failure</sql>
  <sql id="may_halt" databaseId="postgresql">seq = any (array(<include refid="seqs_that_may_halt"/>))</sql>
  <sql id="may_halt" databaseId="sqlite">seq in (<include refid="seqs_that_may_halt"/>)</sql>

  <update id="clearHalts">
    with wanted as materialized (
      select value->>'queue' as wanted_queue, value->>'key' as wanted_key, 0 as first_place, cast(value->>'seq' as bigint) - 1 as last_place
        from <include refid="dialect.rows"/>
    )
    update sequence_member
       set halt_on_failure = false, status = case when status = 'halted' then 'finished' else status end
     where <include refid="may_halt"/>
  </update>

  <select id="heads" resultType="dev.agwp.server.job.sequence.SequenceMapper$Head">
    with head as materialized (
      select value->>'queue' as queue, value->>'key' as key,
             (select seq from sequence_member where <include refid="is_given_key"/> and status &lt;&gt; 'finished' order by place limit 1) as head_seq
        from <include refid="dialect.rows"/>
    )
    select queue, key, head_seq as seq,
           coalesce((select blocked_by = 'sequence' and state = 'queued' from job where seq = head_seq), false) as blocked
      from head
     where head_seq is not null
  </select>

  <!-- A blocked job has no recheck_at, which would make it claimable before its turn. -->
  <update id="setStarts">
    with start as materialized (
      select cast(value->>'seq' as bigint) as start_seq, cast(value->>'run_at' as bigint) as start_at, cast(value->>'waits' as boolean) as waits
        from <include refid="dialect.rows"/>
    )
    update job
       set run_at = start_at,
           blocked_by = coalesce(blocked_by, case when waits then 'sequence' end),
           claimable = not waits and blocked_by is null and start_at &lt;= created_at,
           recheck_at = case when not waits and blocked_by is null and start_at &gt; created_at then start_at end
      from start
     where seq = start_seq
  </update>

  <update id="halt">
    update sequence_member set status = 'halted' where seq <include refid="dialect.is_among_ids"/> and halt_on_failure
  </update>

  <update id="finish">
    update sequence_member
       set status = 'finished'
     where seq <include refid="dialect.is_among_ids"/> and <include refid="unindexed_status"/> = 'unfinished'
  </update>

  <update id="skip">
    update sequence_member set status = 'finished' where seq = #{seq} and <include refid="unindexed_status"/> = 'halted'
  </update>

  <select id="finishedMembers" resultType="dev.agwp.server.job.sequence.SequenceMapper$Position">
    select queue, sequence_key as key, seq from sequence_member where status = 'finished' and seq &gt; #{afterSeq} order by seq limit #{limit}
  </select>

  <delete id="deleteFinished">
    delete from sequence_member where seq <include refid="dialect.is_among_ids"/> and status = 'finished'
  </delete>

  <select id="membersOf" resultType="dev.agwp.server.job.sequence.SequenceMapper$Member">
    select queue, <include refid="dev.agwp.server.job.store.JobMapper.options"/>->'sequence'->>'key' as key, seq, updated_at as burst_started_at,
           coalesce(cast(<include refid="dev.agwp.server.job.store.JobMapper.options"/>->'sequence'->>'halt_on_failure' as boolean), false)
             as halt_on_failure
      from job
     where seq <include refid="dialect.is_among_ids"/>
  </select>

  <select id="haltingAmong" resultType="long">
    select seq from sequence_member where seq <include refid="dialect.is_among_ids"/> and <include refid="unindexed_status"/> = 'halted'
  </select>

</mapper>

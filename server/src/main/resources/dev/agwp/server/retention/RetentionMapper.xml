<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- What ended long enough ago is removed (ADR-0033). -->
<mapper namespace="dev.agwp.server.retention.RetentionMapper">

  <!-- Nobody has it for so long: a turn that ends far ahead was taken by a clock that has been set back since. -->
  <update id="takeTurn">
    update retention_turn
       set until_ms = <include refid="dialect.now_ms"/> + #{forMs}
     where until_ms not between <include refid="dialect.now_ms"/> + 1 and <include refid="dialect.now_ms"/> + 2 * #{forMs}
  </update>

  <update id="keepTurn">
    update retention_turn
       set until_ms = <include refid="dialect.now_ms"/> + #{forMs}
  </update>

  <select id="isArchived" resultType="boolean">
    select count(*) > 0 from had_archive where id = 1
  </select>

  <insert id="noteArchived">
    insert into had_archive (id) values (1) on conflict (id) do nothing
  </insert>

  <sql id="policy_of_queue">select concat(retain_succeeded, ',', retain_dead, ',', retain_cancelled, ',', retain_attestations) from queue</sql>

  <select id="policy" resultType="string">
    <include refid="policy_of_queue"/> where name = #{queue}
  </select>

  <!--
    What a queue says goes before what the server is set to. Only where something has ended: there may be a queue for each run or customer. Each
    is looked up by itself: as a join PostgreSQL may read all queues for it.
  -->
  <select id="shelves" resultType="dev.agwp.server.retention.Shelf">
    with kept as materialized (
      select queue, state,
             (select case state when 'succeeded' then coalesce(retain_succeeded, #{succeeded,jdbcType=BIGINT})
                                when 'dead' then coalesce(retain_dead, #{dead,jdbcType=BIGINT})
                                when 'cancelled' then coalesce(retain_cancelled, #{cancelled,jdbcType=BIGINT}) end
                from queue
               where name = ended.queue) as kept_seconds
        from (select queue, column1 as state
                from <include refid="dev.agwp.server.queue.CountMapper.counts"/> cross join (values ('succeeded'), ('dead'), ('cancelled')) as states
               group by queue, column1
              having sum(case column1 when 'succeeded' then succeeded when 'dead' then dead else cancelled end) &gt; 0) as ended
    )
    select queue, state, kept_seconds, (select <include refid="dialect.now_ms"/>) - kept_seconds * 1000 as ended_until,
           coalesce((select retain_attestations from queue where name = kept.queue), #{attestations,jdbcType=BIGINT}) is not null
             as leaves_attestations,
           (<include refid="policy_of_queue"/> where name = kept.queue) as policy
      from kept
     where kept_seconds is not null
  </select>

  <!--
    An integration needs its job, a parent that can still run or be retried needs the results of its children, and an unfinished job needs the
    results and artifacts of its dependencies. A sequence needs its halting jobs, and until it is empty also its last job, whose
    deletion deletes the version.
  -->
  <sql id="is_unneeded">
    not exists (select 1 from integration where integration.job_id = job.job_id)
    and (select 1
           from job as parent
          where parent.seq = (select seq from job_definition where job_id = <include refid="dev.agwp.server.job.store.JobMapper.parent_id"/>)
            and parent.state &lt;&gt; 'succeeded') is null
    and (select 1
           from job_dependency as edge
          where edge.after_id = job.job_id
            and (select finished_at is null from job as dependent where seq = (select seq from job_definition where job_id = edge.job_id))
          limit 1) is null
    and (not in_sequence
         or not <include refid="dev.agwp.server.job.sequence.SequenceMapper.is_halting"/>
            and (select (select 1
                           from sequence_member as member
                          where member.queue = job_sequence.queue and member.sequence_key = job_sequence.sequence_key and status &lt;&gt; 'finished'
                          limit 1)
                   from job_sequence
                  where job_sequence.queue = job.queue
                    and job_sequence.sequence_key = <include refid="dev.agwp.server.job.store.JobMapper.options"/>->'sequence'->>'key'
                    and last_seq = job.seq) is null)
  </sql>

  <!--
    A walk of job_by_state from its head. One that validates an integration is not old while that is kept. A job that was enqueued in the
    future, by a clock that was ahead, tells nothing of those after it.
  -->
  <select id="ended" resultType="dev.agwp.server.retention.EndedRow">
    <bind name="state" value="shelf.state"/>
    select seq,
           finished_at &lt;= #{shelf.endedUntil}
             and <include refid="is_unneeded"/> as is_old,
           created_at &gt; #{shelf.endedUntil} and created_at &lt;= <include refid="dialect.now_ms"/> as is_young,
           case when finished_at &lt;= #{shelf.endedUntil}
                then <include refid="dev.agwp.server.job.store.JobMapper.bytes"/>
                     + coalesce((select octet_length(body) from attestation where attestation.job_id = job.job_id), 0)
                     + <include refid="dev.agwp.server.job.log.LogMapper.bytes_of_job"/>
                     + <include refid="dev.agwp.server.job.artifact.ArtifactMapper.bytes_of_job"/>
                     + <include refid="dev.agwp.server.job.step.StepMapper.bytes_of_job"/>
                else 0 end as bytes
      from job
     where queue = #{shelf.queue}
       and <include refid="dialect.is_in_state"/>
       and seq &gt; #{afterSeq}
     order by state, seq
     limit #{jobsMax}
  </select>

  <select id="everyEnded" resultType="long">
    select seq
      from job
     where queue = #{queue}
       and <include refid="dialect.is_in_state"/>
       and seq &gt; #{afterSeq}
       and finished_at &lt;= #{until}
     order by state, seq
     limit #{jobsMax}
  </select>

  <!-- The walk of ended, up to the first job that is old or young: one that was retried and ended of late tells nothing. -->
  <select id="overdueMs" resultType="long">
    <bind name="state" value="shelf.state"/>
    select coalesce((select #{shelf.endedUntil} - finished_at
                       from job
                      where queue = #{shelf.queue}
                        and <include refid="dialect.is_in_state"/>
                        and <include refid="is_unneeded"/>
                        and (finished_at &lt;= #{shelf.endedUntil} or created_at between #{shelf.endedUntil} and <include refid="dialect.now_ms"/>)
                      order by state, seq
                      limit 1), 0)
  </select>

  <!-- The state of an integration is that of its job, which therefore stays. So does one that has ended anew since it was found, or is held. -->
  <select id="remove" resultType="dev.agwp.server.job.store.JobHeader" affectData="true" flushCache="true">
    delete from job
     where seq in (select seq from job where seq <include refid="dialect.is_among_ids"/> <include refid="dialect.skip_locked"/>)
       and state = #{shelf.state}
       and finished_at &lt;= #{shelf.endedUntil}
       and <include refid="is_unneeded"/>
    returning <include refid="dev.agwp.server.job.store.JobMapper.header"/>
  </select>

  <select id="childrenOf" resultType="dev.agwp.server.retention.RetentionMapper$FreedChildren">
    with child as materialized (
      select (select seq from job_definition where job_id = child_id) as child_seq from job_child where seq <include refid="dialect.is_among_ids"/>
    )
    select (select queue from job where seq = child_seq) as queue, (select state from job where seq = child_seq) as state, min(child_seq) as first_seq
      from child
     where child_seq is not null
     group by 1, 2
  </select>

  <!-- Read as bytes, as AttestationMapper does. -->
  <resultMap id="attestation" type="dev.agwp.server.retention.AttestationRow">
    <constructor>
      <arg column="job_id" javaType="string"/>
      <arg column="media_type" javaType="string"/>
      <arg column="body" javaType="[B" typeHandler="org.apache.ibatis.type.ByteArrayTypeHandler"/>
      <arg column="encoding" javaType="string"/>
    </constructor>
  </resultMap>

  <select id="attestations" resultMap="attestation">
    select job_id, media_type, body, encoding
      from attestation
     where job_id in <foreach collection="jobIds" item="jobId" open="(" separator=", " close=")">#{jobId}</foreach>
  </select>

  <delete id="removeAttestations">
    delete from attestation
     where job_id <include refid="dialect.is_among_names"/>
  </delete>

  <update id="leaveAttestations">
    update attestation
       set queue = #{queue}
     where job_id <include refid="dialect.is_among_names"/>
  </update>

  <select id="shortestOfAttestations" resultType="java.lang.Long">
    select min(kept_seconds)
      from (
        select retain_attestations as kept_seconds from queue
         union all
        select cast(#{attestations,jdbcType=BIGINT} as bigint)
      ) as kept
  </select>

  <sql id="queue_of_attested_job">
    (select job.queue from job where seq = (select seq from job_definition where job_definition.job_id = attestation.job_id))
  </sql>

  <!-- By the ids of their jobs, which are in the order of time: no other index has to be kept for it. -->
  <select id="attested" resultType="dev.agwp.server.retention.OldAttestations$Attested">
    with looked_at as materialized (
      select job_id, stored_at, coalesce(queue, <include refid="queue_of_attested_job"/>) as of_queue,
             octet_length(body) as bytes
        from attestation
       where job_id &gt; #{afterId}
         and job_id &lt; #{endId}
       order by job_id
       limit #{rowsMax}
    )
    select job_id, of_queue as queue, stored_at,
           coalesce(stored_at &lt;= <include refid="dialect.now_ms"/>
             - 1000 * coalesce((select retain_attestations from queue where name = of_queue), #{attestations,jdbcType=BIGINT}), 1 = 0) as is_old,
           bytes
      from looked_at
     order by job_id
  </select>

  <!-- Its queue may have taken the time back since it was found. -->
  <delete id="removeOldAttestations">
    delete from attestation
     where job_id in <foreach collection="jobIds" item="jobId" open="(" separator=", " close=")">#{jobId}</foreach>
       and stored_at &lt;= <include refid="dialect.now_ms"/> - 1000 * coalesce(
             (select retain_attestations
                from queue
               where name = coalesce(attestation.queue, <include refid="queue_of_attested_job"/>)),
             #{attestations,jdbcType=BIGINT})
       and stored_at &lt;= #{storedUntil}
  </delete>

  <select id="mayHaveOldGates" resultType="boolean">
    select exists (select 1 from removed_up_to where kind = 'job') and (select min(gate_id) from gate where gate_id > '') is not null
  </select>

  <!-- The index of labels has the database's collation, not that of gate_id. -->
  <sql id="label_of_gate" databaseId="postgresql">('gate=' || gate_id) collate "default"</sql>
  <sql id="label_of_gate" databaseId="sqlite">'gate=' || gate_id</sql>

  <sql id="is_old_gate">
    updated_at &lt;= #{updatedUntil} and (select seq from job_label where label = <include refid="label_of_gate"/> limit 1) is null
  </sql>

  <select id="gates" resultType="dev.agwp.server.retention.OldGates$Candidate">
    with examined as materialized (
      select gate_id, <include refid="is_old_gate"/> as is_old, reused_job_ids, octet_length(checks) as bytes
        from gate
       where gate_id > #{afterId}
       order by gate_id
       limit #{rowsMax}
    )
    select gate_id, is_old, coalesce(case when is_old then reused_job_ids end, '') as reused_job_ids, bytes
      from examined
     order by gate_id
  </select>

  <select id="gate" resultType="dev.agwp.server.retention.OldGates$Stored">
    select gate_id, commit_id, repository, branch, subject_line, author, require_statements, created_at, checks
      from gate
     where gate_id = #{gateId}
  </select>

  <delete id="removeGates">
    delete from gate
     where gate_id <include refid="dialect.is_among_names"/>
       and <include refid="is_old_gate"/>
  </delete>

  <select id="repos" resultType="string">
    select repo
      from lease_repo
     where repo &gt; #{after}
     order by repo
     limit #{reposMax}
  </select>

  <!-- Each path has a row of its own, and to remove that takes as long as some kilobytes do. -->
  <sql id="bytes_of_paths">128 * octet_length(paths) as bytes</sql>

  <!-- One that expired while no overlapping one was given could still be renewed: until now. One from the future: as with jobs. -->
  <select id="leases" resultType="dev.agwp.server.retention.OldLeases$Ended">
    select fencing_token, lease_id,
           coalesce(ended_at, expires_at) &lt;= #{endedUntil} as is_old,
           acquired_at &gt; #{endedUntil} and acquired_at &lt;= <include refid="dialect.now_ms"/> as is_young,
           <include refid="bytes_of_paths"/>
      from lease
     where repo = #{repo}
       and fencing_token &gt; #{afterToken}
     order by fencing_token
     limit #{rowsMax}
  </select>

  <!-- By the time by which they were found: one that has ended anew since is not what the archive has of it (spec/model/Archive.tla). -->
  <select id="removeLeases" resultType="dev.agwp.server.retention.OldLeases$Gone" affectData="true" flushCache="true">
    delete from lease
     where repo = #{repo}
       and fencing_token in <foreach collection="tokens" item="token" open="(" separator=", " close=")">#{token}</foreach>
       and coalesce(ended_at, expires_at) &lt;= #{endedUntil}
    returning fencing_token, lease_id, paths
  </select>

  <delete id="removeLeasePaths">
    delete from lease_path
     where repo = #{repo}
       and path <include refid="dialect.is_among_names"/>
       and fencing_token = #{fencingToken}
  </delete>

  <select id="integrations" resultType="dev.agwp.server.retention.OldIntegrations$Integrated">
    select sequence, integration_id,
           (integration.job_id is null or job.job_id is null or job.state in ('succeeded', 'dead', 'cancelled'))
             and coalesce(job.finished_at, integration.created_at) &lt;= #{endedUntil} as is_old,
           <include refid="bytes_of_paths"/>
      from integration left join job on job.seq = (select seq from job_definition where job_definition.job_id = integration.job_id)
     where repo = #{repo}
       and sequence &gt; #{afterSequence}
     order by sequence
     limit #{rowsMax}
  </select>

  <delete id="removeIntegrations">
    delete from integration
     where repo = #{repo}
       and sequence &lt;= #{upTo}
  </delete>

  <delete id="removeIntegrationPaths">
    delete from integration_path
     where repo = #{repo}
       and sequence &lt;= #{upTo}
  </delete>

</mapper>

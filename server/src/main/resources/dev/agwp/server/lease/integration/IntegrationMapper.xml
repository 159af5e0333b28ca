<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- What is asked here before an integration is stored is asked under the repo's lock, and so stands until the commit (ADR-0022). -->
<mapper namespace="dev.agwp.server.lease.integration.IntegrationMapper">

  <!-- Read from the job each time, so that it changes with the job and in the job's transaction, whichever server writes it. -->
  <sql id="state">
    case when integration.job_id is null then 'accepted'
         when job.state = 'succeeded' and job.outcome = 'passed' then 'validated'
         when job.state in ('succeeded', 'dead', 'cancelled') then 'rejected'
         else 'validating' end
  </sql>

  <sql id="columns">
    integration_id, sequence, repo, change_digest, paths, fencing_tokens, base, integration.job_id,
    <include refid="state"/> as state, integration.created_at
  </sql>

  <sql id="with_job">
      from integration left join job on job.seq = (select seq from job_definition where job_definition.job_id = integration.job_id)
  </sql>

  <!-- The ranges that overlap what a change touches, each with the token that lets the change touch it. -->
  <sql id="ranges">
    asked as materialized (
      select cast(value->>'place' as integer) as place,
             cast(value->>'token' as bigint) as token,
             value->>'from_path' as from_path,
             value->>'before_path' as before_path
        from <include refid="dialect.rows"/>
    )
  </sql>

  <!--
    Whose leases stand at these paths, expired ones too while no overlapping one was given. The order names the index, as in with_held_paths of
    LeaseMapper; with = there would be none to keep.
  -->
  <select id="covers" resultType="dev.agwp.server.lease.Cover">
    with asked as materialized (
      select value->>'path' as asked_path
        from <include refid="dialect.rows"/>
    ),
    standing as materialized (
      select asked_path as path,
             (select fencing_token from lease_path where repo = #{repo} and held and path between asked_path and asked_path order by path)
               as fencing_token
        from asked
    )
    select path, fencing_token,
           (select holder from lease where repo = #{repo} and lease.fencing_token = standing.fencing_token) as holder,
           (select expires_at &gt; #{nowMs} from lease where repo = #{repo} and lease.fencing_token = standing.fencing_token) as unexpired
      from standing
     where fencing_token is not null
  </select>

  <!--
    The first path that was leased, or integrated, by a larger token than the one that covers it now. The leases alone would tell; the
    integrations tell it also when rows of leases were lost or edited. No row: every token is the highest of its path. Compared as a pair,
    the history of a folder above is passed over in the index, which would else be read for each token. SQLite does so only with the plus.
  -->
  <select id="firstOutdated" resultType="java.lang.Integer">
    with <include refid="ranges"/>,
    newer as materialized (
      select place, fencing_token as newer_token
        from asked left join lease_path
          on repo = #{repo}
         and (path, fencing_token) &gt; (from_path, +token)
         and path &lt; before_path
         and fencing_token &gt; token
      union all
      select place, fencing_token
        from asked left join integration_path
          on repo = #{repo}
         and (path, fencing_token) &gt; (from_path, +token)
         and path &lt; before_path
         and fencing_token &gt; token
    )
    select place
      from newer
     where newer_token is not null
     order by place
     limit 1
  </select>

  <!--
    The ranges that are asked for, each with what the integrations between these two touched in it. The order names the index: by that of the
    sequence PostgreSQL would read all their paths for each range. The pair passes over the history of a file, as above.
  -->
  <sql id="is_between">repo = #{repo} and path &lt; before_path and sequence &gt; #{after} and sequence &lt; #{before}</sql>
  <sql id="with_touched" databaseId="postgresql">
    asked, lateral (select sequence
                      from integration_path
                     where <include refid="is_between"/> and (path, sequence) &gt; (from_path, #{after})
                     order by path, sequence) as integration_path
  </sql>
  <sql id="with_touched" databaseId="sqlite">asked left join integration_path on <include refid="is_between"/> and path &gt;= from_path</sql>

  <!-- The paths that the integrations between these two touched. -->
  <sql id="touched">
    touched as materialized (
      select distinct place, sequence as touched_by
        from <include refid="with_touched"/>
    )
    select place, (select integration_id from integration where repo = #{repo} and sequence = touched_by) as integration_id
      from touched
     where (select <include refid="state"/>
            <include refid="with_job"/>
             where repo = #{repo}
               and sequence = touched_by) &lt;&gt; 'rejected'
  </sql>

  <!-- The first path that an integration between these two touched and that was not rejected. No row: all are as they were. -->
  <select id="firstChangedBetween" resultType="dev.agwp.server.lease.integration.Changed">
    with <include refid="ranges"/>,
    <include refid="touched"/>
     order by place, touched_by desc
     limit 1
  </select>

  <!-- The same of those alone that build on one from before both, kept or not: they were let in since the first was rejected. -->
  <select id="firstChangedWithout" resultType="dev.agwp.server.lease.integration.Changed">
    with <include refid="ranges"/>,
    <include refid="touched"/>
       and (select coalesce((select older.sequence from integration as older where older.integration_id = newer.base), 0)
              from integration as newer
             where newer.repo = #{repo}
               and newer.sequence = touched_by
               and newer.base is not null) &lt; #{after}
     order by place, touched_by desc
     limit 1
  </select>

  <select id="nextSequence" resultType="long" affectData="true" flushCache="true">
    update lease_repo
       set last_sequence = last_sequence + 1
     where repo = #{repo}
    returning last_sequence
  </select>

  <insert id="store">
    insert into integration (repo, sequence, integration_id, change_digest, paths, fencing_tokens, base, holder, request_id, job_id,
                             created_at)
    values (#{row.repo}, #{row.sequence}, #{row.integrationId}, #{row.changeDigest}, #{row.paths}, #{row.fencingTokens},
            #{row.base,jdbcType=VARCHAR}, #{row.holder}, #{row.requestId,jdbcType=VARCHAR}, #{row.jobId,jdbcType=VARCHAR}, #{row.nowMs})
  </insert>

  <insert id="storePaths">
    insert into integration_path (repo, path, sequence, fencing_token)
    select #{repo}, value->>'path', #{sequence}, cast(value->>'token' as bigint)
      from <include refid="dialect.rows"/>
  </insert>

  <update id="replaceJob">
    update integration set job_id = #{copyId} where job_id = #{jobId}
  </update>

  <select id="find" resultType="dev.agwp.server.lease.integration.IntegrationRow">
    select <include refid="columns"/>
    <include refid="with_job"/>
     where integration_id = #{integrationId}
  </select>

  <!-- What this request has integrated before. -->
  <select id="findRepeated" resultType="dev.agwp.server.lease.integration.IntegrationRow">
    select <include refid="columns"/>
    <include refid="with_job"/>
     where repo = #{repo}
       and holder = #{holder}
       and request_id = #{requestId}
  </select>

  <!-- What these jobs validate. Asked at the end of every job, so that it must cost nothing for those that validate no change. -->
  <select id="ofJobs" resultType="dev.agwp.server.lease.integration.IntegrationRow">
    select <include refid="columns"/>
    <include refid="with_job"/>
     where integration.job_id <include refid="dialect.is_among_names"/>
  </select>

  <select id="sizes" resultType="dev.agwp.server.http.message.Page$Row">
    select sequence as seq, cast(octet_length(paths) + octet_length(fencing_tokens) as bigint) as bytes
      from integration
     where repo = #{repo}
       and sequence &lt; #{beforeSequence}
     order by sequence desc
     limit #{integrationsMax}
  </select>

  <select id="list" resultType="dev.agwp.server.lease.integration.IntegrationRow">
    select <include refid="columns"/>
    <include refid="with_job"/>
     where repo = #{repo}
       and sequence between #{oldest} and #{newest}
     order by sequence desc
  </select>

</mapper>

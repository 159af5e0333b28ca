<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Listing, searching and counting jobs. -->
<mapper namespace="dev.agwp.server.job.store.SearchMapper">

  <!-- Each database looks the jobs of one state up in this order, and in no other. -->
  <sql id="of_each_queue" databaseId="postgresql">
    <bind name="state" value="states[0]"/>
    lateral (select seq
               from job
              where queue = name and <include refid="dialect.is_in_state"/> and seq &lt; #{beforeSeq}
              order by state desc, seq desc
              limit #{jobsMax}) as of_queue
  </sql>
  <sql id="of_each_queue" databaseId="sqlite">
    job
     where seq in (select seq
                     from job
                    where queue = name and state = #{states[0]} and seq &lt; #{beforeSeq}
                    order by seq desc
                    limit #{jobsMax})
  </sql>

  <sql id="of_states">
    <foreach collection="states" item="state" separator=" union all ">
      select seq
        from (select seq
                from job
               where queue = #{queue} and <include refid="dialect.is_in_state"/> and seq &lt; #{beforeSeq}
               order by state desc, seq desc
               limit #{jobsMax}) as of_state
    </foreach>
  </sql>

  <!--
    The newest jobs below a place, of a queue, a state, both or neither. Those of a queue come from job_by_state, which is in their order for each
    state. Those of a state are among the latest of all, or else among the newest that job_by_state has in each queue.
  -->
  <select id="newest" resultType="dev.agwp.server.http.message.Page$Row">
    with found as materialized (
    <choose>
      <when test="queue != null">
        <include refid="of_states"/>
      </when>
      <when test="latestMax == null">
        select seq
          from queue cross join <include refid="of_each_queue"/>
      </when>
      <otherwise>
        select seq
          from (select seq, state from job where seq &lt; #{beforeSeq} order by seq desc limit #{latestMax}) as latest
         where state in <foreach collection="states" item="state" open="(" separator=", " close=")">#{state}</foreach>
      </otherwise>
    </choose>
    )
    select seq,
           (select <include refid="dev.agwp.server.job.store.JobMapper.bytes"/> from job where job.seq = shown.seq) as bytes
      from (select seq from found order by seq desc limit #{jobsMax}) as shown
     order by seq desc
  </select>

  <sql id="is_visible">
    <if test="patterns != null">
      and (<foreach collection="patterns" item="pattern" separator=" or ">queue <include refid="dialect.like_pattern"/></foreach>)
    </if>
  </sql>

  <sql id="page_of_found">
    select seq,
           (select <include refid="dev.agwp.server.job.store.JobMapper.bytes"/> from job where job.seq = shown.seq) as bytes
      from (select seq from found where seq &lt; #{beforeSeq} order by seq desc limit #{jobsMax}) as shown
     order by seq desc
  </sql>

  <!-- Each dependent is looked up by its ID: as a join, the database may walk all jobs to have them in order. -->
  <select id="dependents" resultType="dev.agwp.server.http.message.Page$Row">
    with found as materialized (
      select (select seq
                from job
               where seq = (select seq from job_definition where job_definition.job_id = job_dependency.job_id)
              <include refid="is_visible"/>
             ) as seq
        from job_dependency
       where after_id = #{jobId}
    )
    <include refid="page_of_found"/>
  </select>

  <select id="dependencies" resultType="dev.agwp.server.http.message.Page$Row">
    with found as materialized (
      select (select seq from job where seq = (select seq from job_definition where job_definition.job_id = after_id) <include refid="is_visible"/>)
               as seq
        from job_dependency
       where job_id = #{jobId}
    )
    <include refid="page_of_found"/>
  </select>

  <select id="hasSearchIndexes" resultType="boolean" databaseId="postgresql">
    select count(*) = 4
      from pg_index
     where indexrelid in (to_regclass('job_by_worker'), to_regclass('job_by_outcome'), to_regclass('job_by_reason'), to_regclass('job_text'))
       and indisvalid
  </select>
  <select id="hasSearchIndexes" resultType="boolean" databaseId="sqlite">
    select count(*) = 4 from sqlite_schema where name in ('job_by_worker', 'job_by_outcome', 'job_by_reason', 'job_text')
  </select>

  <sql id="with_text" databaseId="postgresql">
    select seq from jobs_with_text(#{lookUp.value}, #{fromSeq}, #{beforeSeq}, #{jobsMax}) as with_text (seq)
  </sql>
  <sql id="with_text" databaseId="sqlite">
    select rowid as seq
      from job_text
     where job_text match '"' || replace(lower(#{lookUp.value}), '"', '""') || '"' and rowid &lt; #{beforeSeq}
  </sql>

  <!-- SQLite's text index. A stale entry is harmless, because a search checks each job again. The text is that of create_indexes.sql. -->
  <insert id="indexText" databaseId="sqlite">
    insert or replace into job_text (rowid, told)
    select seq, lower(coalesce(summary, '') || ' ' || coalesce(error_reason, '') || ' ' || coalesce(error_message, ''))
      from job
     where seq <include refid="dialect.is_among_ids"/>
       and coalesce(summary, error_reason, error_message) is not null
  </insert>

  <delete id="deleteText" databaseId="sqlite">
    delete from job_text where rowid <include refid="dialect.is_among_ids"/>
  </delete>

  <select id="hasTextTable" resultType="boolean" databaseId="sqlite">
    select count(*) = 1 from sqlite_schema where name = 'job_text'
  </select>

  <sql id="is_in_any_block" databaseId="postgresql">= any (array(select number from block))</sql>
  <sql id="is_in_any_block" databaseId="sqlite">in (select number from block)</sql>

  <!-- One probe of job_definition_id_end for each block that has jobs. -->
  <sql id="with_id_end">
    with recursive block (number) as (
      select (select seq / 65536 from job_definition where seq &lt; #{beforeSeq} order by seq desc limit 1)
       union all
      select (select seq / 65536 from job_definition where seq &lt; number * 65536 order by seq desc limit 1) from block where number is not null
    )
    select seq + 0 as seq
      from job_definition
     where seq / 65536 <include refid="is_in_any_block"/>
       and substr(job_id, length(job_id) - 3) = #{lookUp.value}
       and seq + 0 &lt; #{beforeSeq}
  </sql>

  <!-- The jobs that a page of a search looks at: the newest that one index has. The expressions are those of create_indexes.sql. -->
  <sql id="looked_at">
    looked_at as materialized (
      select seq
        from (
        <choose>
          <when test="lookUp.by == 'label'">select seq from job_label where label = #{lookUp.value} and seq &lt; #{beforeSeq}</when>
          <when test="lookUp.by == 'parent'">
            select distinct seq
              from (select (select seq from job_definition where job_definition.job_id = child_id) as seq
                      from job_child
                     where job_child.seq = (select seq from job_definition where job_id = #{lookUp.value})) as child
             where seq &lt; #{beforeSeq}
          </when>
          <when test="lookUp.by == 'rerun'">select seq from job_definition where options->>'rerun_of' is not null and seq &lt; #{beforeSeq}</when>
          <when test="lookUp.by == 'halting'">select seq from sequence_member where status = 'halted' and seq &lt; #{beforeSeq}</when>
          <when test="lookUp.by == 'type'">
            select seq + 0 as seq from job_definition where options->>'type' = #{lookUp.value} and seq + 0 &lt; #{beforeSeq}
          </when>
          <when test="lookUp.by == 'id_end'"><include refid="with_id_end"/></when>
          <when test="lookUp.by == 'text'"><include refid="with_text"/></when>
          <when test="lookUp.by != 'queue'">
            select seq + 0 as seq
              from job
             where seq + 0 &lt; #{beforeSeq}
               and #{lookUp.value} =
            <if test="lookUp.by == 'worker'">substr(claimed_by, length(rtrim(claimed_by, replace(claimed_by, '|', ''))) + 1)</if>
            <if test="lookUp.by == 'outcome'">outcome || ''</if>
            <if test="lookUp.by == 'error_reason'">error_reason || ''</if>
          </when>
          <when test="queue != null"><include refid="of_states"/></when>
          <otherwise>select seq from job where seq &lt; #{beforeSeq}</otherwise>
        </choose>
        ) as candidate
       where seq &gt;= #{fromSeq}
       order by seq desc
       limit #{jobsMax}
    )
  </sql>

  <sql id="options"><include refid="dev.agwp.server.job.store.JobMapper.options"/></sql>

  <!-- Names are ASCII, and the C collation folds their case in the same way for every locale. -->
  <sql id="name_contains" databaseId="postgresql">
    strpos(lower((<include refid="options"/>->>'name') collate "C"), lower(#{search.identifiers.nameContains} collate "C")) &gt; 0
  </sql>
  <sql id="name_contains" databaseId="sqlite">
    instr(lower(<include refid="options"/>->>'name'), lower(#{search.identifiers.nameContains})) &gt; 0
  </sql>

  <sql id="is_as_searched">
    <if test="search.queue != null">and queue = #{search.queue}</if>
    and state in <foreach collection="search.states" item="state" open="(" separator=", " close=")">#{state}</foreach>
    <foreach collection="search.labels" item="label">
      and exists (select 1 from job_label where label = #{label} and job_label.seq = job.seq)
    </foreach>
    <if test="search.worker != null">
      and substr(claimed_by, length(claimed_by) - length(#{search.worker})) = '|' || #{search.worker}
    </if>
    <if test="search.outcome != null">and outcome = #{search.outcome}</if>
    <if test="search.errorReason != null">and error_reason = #{search.errorReason}</if>
    <if test="search.text != null">and <include refid="has_text"/></if>
    <if test="search.createdAfter != null">and created_at &gt;= #{search.createdAfter}</if>
    <if test="search.createdBefore != null">and created_at &lt; #{search.createdBefore}</if>
    <if test="search.identifiers.name != null">and <include refid="options"/>->>'name' = #{search.identifiers.name}</if>
    <if test="search.identifiers.type != null">and <include refid="options"/>->>'type' = #{search.identifiers.type}</if>
    <if test="search.identifiers.nameContains != null">and <include refid="name_contains"/></if>
    <if test="search.identifiers.rerunOf != null">and <include refid="options"/>->>'rerun_of' = #{search.identifiers.rerunOf}</if>
    <if test="search.identifiers.isRerun != null">and (<include refid="options"/>->>'rerun_of' is not null) = #{search.identifiers.isRerun}</if>
    <if test="search.identifiers.uniqueKey != null">and unique_key = #{search.identifiers.uniqueKey}</if>
    <if test="search.identifiers.concurrencyKey != null">and concurrency_key = #{search.identifiers.concurrencyKey}</if>
    <if test="search.identifiers.sequenceKey != null">and <include refid="options"/>->'sequence'->>'key' = #{search.identifiers.sequenceKey}</if>
    <if test="search.identifiers.parentId != null">
      and <include refid="dev.agwp.server.job.store.JobMapper.parent_id"/> = #{search.identifiers.parentId}
    </if>
    <if test="search.identifiers.haltsSequence != null">
      and <include refid="dev.agwp.server.job.sequence.SequenceMapper.is_halting"/> = #{search.identifiers.haltsSequence}
    </if>
    <if test="search.identifiers.idSuffix != null">
      and substr(job_id, length(job_id) - length(#{search.identifiers.idSuffix}) + 1) = #{search.identifiers.idSuffix}
    </if>
  </sql>

  <!-- Asked again under the lock: a job that has gone to another worker since it was found is not the one that was meant. -->
  <select id="lockFound" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    select <include refid="dev.agwp.server.job.store.JobMapper.columns"/>
      from job
     where seq <include refid="dialect.is_among_ids"/>
    <include refid="is_as_searched"/>
     order by seq desc
    <include refid="dialect.lock_row"/>
  </select>

  <!-- Each job is looked up by itself: as a join the database may read all jobs for it. -->
  <select id="search" resultType="dev.agwp.server.http.message.Page$Row">
    with <include refid="looked_at"/>
    select seq, bytes
      from (
        select seq,
               (select <include refid="dev.agwp.server.job.store.JobMapper.bytes"/>
                  from job
                 where job.seq = looked_at.seq
                <include refid="is_as_searched"/>
               ) as bytes
          from looked_at
      ) as found
     where bytes is not null
     order by seq desc
     limit #{foundMax}
  </select>

  <!-- The blanks between them are no part of what a job says: who looks for blanks alone would find every job. -->
  <sql id="told">
    <choose>
      <when test="search.text.trim().isEmpty()">coalesce(summary, '') || coalesce(error_reason, '') || coalesce(error_message, '')</when>
      <otherwise>coalesce(summary, '') || ' ' || coalesce(error_reason, '') || ' ' || coalesce(error_message, '')</otherwise>
    </choose>
  </sql>

  <!-- In a Turkish collation the small letter of I is not i. -->
  <sql id="has_text" databaseId="postgresql">
    strpos(replace(lower(<include refid="told"/>), lower('I'), 'i'), replace(lower(#{search.text}), lower('I'), 'i')) &gt; 0
  </sql>
  <sql id="has_text" databaseId="sqlite">instr(lower(<include refid="told"/>), lower(#{search.text})) &gt; 0</sql>

  <!-- The last job that a search looked at; null when there is none behind it. -->
  <select id="searchedTo" resultType="java.lang.Long">
    with <include refid="looked_at"/>
    select case when count(*) = #{jobsMax} then min(seq) end from looked_at
  </select>

  <select id="countBy" resultType="dev.agwp.server.job.store.JobSearch$Group">
    select coalesce(case #{groupBy} when 'state' then state when 'queue' then queue when 'outcome' then outcome
                                    when 'error_reason' then error_reason when 'worker' then claimed_by
                                    when 'label' then (select labels <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>)
                                    when 'type' then <include refid="options"/>->>'type' end, '') as shared,
           count(*) as jobs
      from job
     where seq <include refid="dialect.is_among_ids"/>
     group by 1
  </select>

  <select id="firstFrom" resultType="dev.agwp.server.job.store.JobSearch$Enqueued">
    select seq, created_at
      from job
     where seq &gt;= #{seq}
     order by seq
     limit 1
  </select>

  <select id="lastSeq" resultType="java.lang.Long">
    select max(seq) from job
  </select>

</mapper>

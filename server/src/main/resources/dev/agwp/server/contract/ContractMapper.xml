<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.contract.ContractMapper">

  <select id="current" resultType="dev.agwp.server.contract.ContractRow">
    select queue, revision, principal, created_at, document
      from queue_contract
     where queue = #{queue}
       and revision = (select contract_revision from queue where name = #{queue})
  </select>

  <select id="document" resultType="string">
    select document from queue_contract where queue = #{queue} and revision = #{revision}
  </select>

  <select id="revisions" resultType="dev.agwp.server.contract.ContractMapper$Current">
    select name as queue, contract_revision as revision
      from queue
     where name <include refid="dialect.is_among_names"/>
       and contract_revision is not null
  </select>

  <select id="lastRevision" resultType="int">
    select coalesce(max(revision), 0) from queue_contract where queue = #{queue}
  </select>

  <insert id="add">
    insert into queue_contract (queue, revision, principal, created_at, document)
    values (#{row.queue}, #{row.revision}, #{row.principal}, #{row.createdAt}, #{row.document})
  </insert>

  <update id="setCurrent">
    update queue set contract_revision = #{revision,jdbcType=INTEGER} where name = #{queue}
  </update>

  <delete id="deleteUpTo">
    delete from queue_contract where queue = #{queue} and revision &lt;= #{revision}
  </delete>

  <sql id="queue_revision">(select queue.contract_revision from queue where name = job.queue)</sql>

  <sql id="identity">
    job_id, queue,
    (select options->>'type' <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>) as type,
    (select options->>'dead_letter_of' is not null <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>) as dead_letter
  </sql>

  <sql id="stored_job">
    seq, <include refid="identity"/>, (select payload <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>) as payload
  </sql>

  <!-- One statement reads both states, so that a job cannot escape the check by changing its state. Only job_by_state has this order. -->
  <select id="unfinishedJobs" resultType="dev.agwp.server.contract.ContractMapper$StoredJob">
    with queued as materialized (
      select seq
        from job
       where queue = #{queue} and (state, seq) &gt; ('queued', #{afterSeq}) and state &lt;= 'queued'
       order by state, seq
       limit #{jobsMax}
    ),
    claimed as materialized (
      select seq
        from job
       where queue = #{queue} and (state, seq) &gt; ('claimed', #{afterSeq}) and state &lt;= 'claimed'
       order by state, seq
       limit #{jobsMax}
    ),
    page as materialized (select seq as page_seq from queued union all select seq from claimed order by page_seq limit #{jobsMax})
    select <include refid="stored_job"/>
      from page cross join job
     where seq = page_seq
     order by page_seq
  </select>

  <select id="outdatedJobs" resultType="dev.agwp.server.contract.ContractMapper$StoredJob">
    select <include refid="stored_job"/>
      from job
     where seq <include refid="dialect.is_among_ids"/>
       and <include refid="queue_revision"/> &lt;&gt; coalesce(contract_revision, 0)
  </select>

  <!-- With "state = 'claimed'", a plan for an empty table may scan all claimed jobs. -->
  <select id="claimedJobs" resultType="dev.agwp.server.contract.ContractMapper$ClaimedJob">
    select <include refid="identity"/>, <include refid="queue_revision"/> as revision, contract_revision
      from job
     where <include refid="dev.agwp.server.job.store.JobMapper.has_any_id"/>
       and state || '' = 'claimed'
       and <include refid="queue_revision"/> is not null
  </select>

  <select id="templates" resultType="dev.agwp.server.contract.ContractMapper$Template">
    select name as schedule, job
      from schedule
     where name &gt; #{afterName}
       and queue = #{queue}
     order by name
     limit #{schedulesMax}
  </select>

</mapper>

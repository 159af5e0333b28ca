<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Artifacts. Only the latest attempt of a job is visible. -->
<mapper namespace="dev.agwp.server.job.artifact.ArtifactMapper">

  <select id="isHeld" resultType="boolean">
    select (<include refid="dev.agwp.server.job.store.HolderMapper.fencing_guard"/>) is not null
      from <include refid="dialect.rows"/>
  </select>

  <sql id="files_of_latest_attempt">
    with latest as materialized (
      select job_id, <include refid="dev.agwp.server.job.store.JobMapper.options"/>->>'name' as job_name,
             <include refid="dev.agwp.server.job.log.LogMapper.latest_attempt"/> as attempt
        from job
       where seq = #{jobSeq}
    )
    select seq as job_seq, (select job_id from latest) as job_id, (select job_name from latest) as job_name, attempt, name, number, size, digest,
           executable, kind
      from job_artifact
     where seq = #{jobSeq}
       and attempt = (select attempt from latest)
  </sql>

  <select id="find" resultType="dev.agwp.server.job.artifact.ArtifactRow">
    <include refid="files_of_latest_attempt"/>
       and name = #{name}
  </select>

  <select id="list" resultType="dev.agwp.server.job.artifact.ArtifactRow">
    <include refid="files_of_latest_attempt"/>
       and name > #{afterName}
       and digest is not null
     order by name
     limit #{maxRows}
  </select>

  <select id="jobsWithFiles" resultType="long">
    select distinct seq from job_artifact where seq <include refid="dialect.is_among_ids"/> order by seq
  </select>

  <!-- The edges exist only for dependencies whose queues the producer could access. -->
  <select id="passedDependencies" resultType="dev.agwp.server.job.artifact.ArtifactMapper$Dependency">
    select after_id as job_id, (select seq from job_definition where job_definition.job_id = after_id) as job_seq
      from job_dependency
     where job_id = #{jobId}
       and after_id >= #{fromId}
       and (select outcome = 'passed' and (select true from job_artifact where job_artifact.seq = job.seq limit 1)
              from job
             where seq = (select seq from job_definition where job_definition.job_id = after_id))
     order by after_id
     limit #{maxRows}
  </select>

  <select id="usage" resultType="dev.agwp.server.job.artifact.ArtifactMapper$Usage">
    select count(*) as files, coalesce(sum(size), 0) as bytes
      from job_artifact
     where seq = #{attempt.jobSeq}
       and attempt = #{attempt.number}
  </select>

  <resultMap id="chunk" type="dev.agwp.server.job.artifact.ArtifactMapper$Chunk">
    <constructor>
      <arg column="start_offset" javaType="_long"/>
      <arg column="data" javaType="[B" typeHandler="org.apache.ibatis.type.ByteArrayTypeHandler"/>
    </constructor>
  </resultMap>

  <sql id="of_file">seq = #{file.jobSeq} and attempt = #{file.attempt} and number = #{file.number}</sql>

  <!-- The subquery finds the chunk that contains the offset, where the index scan starts. -->
  <select id="chunks" resultMap="chunk">
    select start_offset, data
      from job_artifact_chunk
     where <include refid="of_file"/>
       and start_offset >= (select start_offset
                              from job_artifact_chunk
                             where <include refid="of_file"/>
                               and start_offset &lt;= #{offset}
                             order by start_offset desc
                             limit 1)
       and start_offset &lt; #{end}
     order by start_offset
     limit 1024
  </select>

  <insert id="save">
    insert into job_artifact (seq, attempt, name, number, size, digest, executable, kind)
    values (#{file.jobSeq}, #{file.attempt}, #{file.name}, #{file.number}, #{file.size}, #{file.digest,jdbcType=VARCHAR}, #{file.executable},
            #{file.kind})
        on conflict (seq, attempt, name) do update
       set size = excluded.size, digest = excluded.digest, executable = excluded.executable, kind = excluded.kind
  </insert>

  <insert id="addChunk">
    insert into job_artifact_chunk (seq, attempt, number, start_offset, data)
    values (#{file.jobSeq}, #{file.attempt}, #{file.number}, #{chunk.offset}, #{chunk.data,typeHandler=org.apache.ibatis.type.ByteArrayTypeHandler})
  </insert>

  <delete id="deleteEarlierFiles">
    delete from job_artifact where seq = #{attempt.jobSeq} and attempt &lt; #{attempt.number}
  </delete>

  <delete id="deleteEarlierChunks">
    delete from job_artifact_chunk where seq = #{attempt.jobSeq} and attempt &lt; #{attempt.number}
  </delete>

  <!-- The size of the artifacts of the enclosing statement's job. -->
  <sql id="bytes_of_job">(select coalesce(sum(size), 0) from job_artifact where job_artifact.seq = job.seq)</sql>

</mapper>

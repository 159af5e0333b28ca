<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Deletes what belongs to jobs whose rows in job have been deleted. -->
<mapper namespace="dev.agwp.server.job.store.RemovalMapper">

  <select id="deleteDefinitions" resultType="dev.agwp.server.job.store.RemovalMapper$Definition" affectData="true" flushCache="true">
    delete from job_definition
     where seq <include refid="dialect.is_among_ids"/>
    returning seq, job_id, labels, options->'sequence'->>'key' as sequence_key, cast(options->'submission'->>'start_by' as bigint) as start_by
  </select>

  <delete id="deleteLabels">
    delete from job_label
     where (label, seq) in (select value->>'label', cast(value->>'seq' as bigint) from <include refid="dialect.rows"/>)
  </delete>

  <!-- job_deadline and job_sequence may be empty when PostgreSQL analyzes them, and a join would then scan the whole table. -->
  <delete id="deleteDeadlines" databaseId="postgresql">
    delete from job_deadline
     where ctid = any (array(select (select ctid from job_deadline where start_by = cast(value->>'start_by' as bigint) and job_id = value->>'job_id')
                               from <include refid="dialect.rows"/>))
  </delete>
  <delete id="deleteDeadlines" databaseId="sqlite">
    delete from job_deadline
     where (start_by, job_id) in (select cast(value->>'start_by' as bigint), value->>'job_id' from <include refid="dialect.rows"/>)
  </delete>

  <!-- last_seq identifies a row; the other two conditions are for the primary key. -->
  <delete id="deleteSequences" databaseId="postgresql">
    delete from job_sequence
     where queue = any (array(select value->>'queue' from <include refid="dialect.rows"/>))
       and sequence_key = any (array(select value->>'key' from <include refid="dialect.rows"/>))
       and last_seq = any (array(select cast(value->>'seq' as bigint) from <include refid="dialect.rows"/>))
  </delete>
  <delete id="deleteSequences" databaseId="sqlite">
    delete from job_sequence
     where (queue, sequence_key, last_seq)
           in (select value->>'queue', value->>'key', cast(value->>'seq' as bigint) from <include refid="dialect.rows"/>)
  </delete>

  <delete id="deleteEdges">
    delete from job_dependency where job_id <include refid="dialect.is_among_names"/>
  </delete>

  <delete id="deleteLogs">
    delete from job_log_chunk where seq <include refid="dialect.is_among_ids"/>
  </delete>

  <delete id="deleteAttemptErrors">
    delete from job_attempt_error where seq <include refid="dialect.is_among_ids"/>
  </delete>

  <delete id="deleteArtifactChunks">
    delete from job_artifact_chunk where seq <include refid="dialect.is_among_ids"/>
  </delete>

  <delete id="deleteArtifacts">
    delete from job_artifact where seq <include refid="dialect.is_among_ids"/>
  </delete>

  <delete id="deleteSteps">
    delete from job_step where seq <include refid="dialect.is_among_ids"/>
  </delete>

  <delete id="deleteSignals">
    delete from job_signal where seq <include refid="dialect.is_among_ids"/>
  </delete>

  <delete id="deleteChildren">
    delete from job_child where seq <include refid="dialect.is_among_ids"/>
  </delete>

  <delete id="deleteReusableResults">
    delete from reusable_result where seq <include refid="dialect.is_among_ids"/>
  </delete>

</mapper>

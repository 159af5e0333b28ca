<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.queue.HistoryMapper">

  <!-- The unfinished jobs are counted already, so only claimed jobs are read. -->
  <select id="backlogs" resultType="dev.agwp.server.queue.HistoryMapper$Backlog">
    select queue, unfinished - (select count(*) from job where job.queue = largest.queue and state = 'claimed') as jobs
      from (select queue, cast(sum(jobs - succeeded - dead - cancelled) as bigint) as unfinished
              from <include refid="dev.agwp.server.queue.CountMapper.counts"/>
             group by queue
            having sum(jobs - succeeded - dead - cancelled) &gt; 0
             order by unfinished desc
             limit #{queuesMax}) as largest
  </select>

  <!-- Sorted, so that replicas lock rows in the same order. -->
  <insert id="add">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    insert into queue_history (queue, interval_ms, started_at, passed, failed, dead, backlog, total_duration_ms, max_duration_ms)
    select value->>'queue', #{intervalMs}, (select now_ms - now_ms % #{intervalMs} from clock),
           cast(value->>'passed' as bigint), cast(value->>'failed' as bigint), cast(value->>'dead' as bigint), cast(value->>'backlog' as bigint),
           cast(value->>'total_duration_ms' as bigint), cast(value->>'max_duration_ms' as bigint)
      from <include refid="dialect.rows"/>
     where true
     order by 1
        on conflict (queue, interval_ms, started_at) do update
       set passed = queue_history.passed + excluded.passed,
           failed = queue_history.failed + excluded.failed,
           dead = queue_history.dead + excluded.dead,
           backlog = case when excluded.backlog &gt; queue_history.backlog then excluded.backlog else queue_history.backlog end,
           total_duration_ms = queue_history.total_duration_ms + excluded.total_duration_ms,
           max_duration_ms = case when excluded.max_duration_ms &gt; queue_history.max_duration_ms then excluded.max_duration_ms
                                  else queue_history.max_duration_ms end
     where excluded.passed + excluded.failed + excluded.dead &gt; 0 or excluded.backlog &gt; queue_history.backlog
  </insert>

  <delete id="deleteOlderThan">
    delete from queue_history where interval_ms = #{intervalMs} and started_at &lt;= (select <include refid="dialect.now_ms"/>) - #{ageMs}
  </delete>

  <select id="list" resultType="dev.agwp.server.queue.HistoryMapper$Row">
    select queue, started_at, passed, failed, dead, backlog, total_duration_ms, max_duration_ms
      from queue_history
     where queue <include refid="dialect.is_among_names"/>
       and interval_ms = #{intervalMs}
       and started_at &gt; (select <include refid="dialect.now_ms"/>) - #{ageMs}
     order by queue, interval_ms, started_at
  </select>

</mapper>

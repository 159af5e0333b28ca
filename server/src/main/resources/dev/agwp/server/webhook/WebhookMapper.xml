<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.webhook.WebhookMapper">

  <sql id="columns">
    name, url, secret, case when old_secret_until &gt; <include refid="dialect.now_ms"/> then old_secret end as old_secret,
    queue, kinds, paused, after_seq, failures, last_error, next_at, turn
  </sql>

  <insert id="ensure">
    insert into webhook (name, url, secret, queue, after_seq)
    values (#{name}, #{to.url}, #{to.secret}, coalesce(#{to.queue,jdbcType=VARCHAR}, ''), #{afterSeq})
        on conflict (name) do nothing
  </insert>

  <!--
    Null leaves a setting as it is. Whoever is sending stops after the event that it is at, and nobody else begins until then: with a - before it,
    its token is good for endTurn alone. Servers before 1.8.0 leave their token behind when a turn has failed, and the wait may then be long.
  -->
  <select id="change" resultType="dev.agwp.server.webhook.WebhookRow" affectData="true" flushCache="true">
    update webhook
       set url = coalesce(#{to.url,jdbcType=VARCHAR}, url),
           secret = coalesce(#{to.secret,jdbcType=VARCHAR}, secret),
           old_secret = case when secret &lt;&gt; #{to.secret,jdbcType=VARCHAR} then secret else old_secret end,
           old_secret_until = case when secret &lt;&gt; #{to.secret,jdbcType=VARCHAR} then <include refid="dialect.now_ms"/> + #{overlapMs}
                                   else old_secret_until end,
           queue = coalesce(#{to.queue,jdbcType=VARCHAR}, queue),
           kinds = coalesce(#{to.kinds,jdbcType=VARCHAR}, kinds),
           paused = coalesce(#{to.paused,jdbcType=BOOLEAN}, paused),
           after_seq = coalesce(#{to.after,jdbcType=BIGINT}, after_seq),
           failures = 0,
           last_error = null,
           next_at = case when turn is not null and next_at &lt;= <include refid="dialect.now_ms"/> + #{turnMs} then next_at else 0 end,
           turn = '-' || ltrim(turn, '-')
     where name = #{name}
    returning <include refid="columns"/>
  </select>

  <select id="find" resultType="dev.agwp.server.webhook.WebhookRow">
    select <include refid="columns"/>
      from webhook
     where name = #{name}
  </select>

  <select id="lock" resultType="dev.agwp.server.webhook.WebhookRow" affectData="true" flushCache="true">
    select <include refid="columns"/>
      from webhook
     where name = #{name}
    <include refid="dialect.lock_row"/>
  </select>

  <select id="list" resultType="dev.agwp.server.webhook.WebhookRow">
    select <include refid="columns"/>
      from webhook
     where name &gt; #{afterName}
    <if test="patterns != null">
       and queue &lt;&gt; ''
       and (<foreach collection="patterns" item="pattern" separator=" or ">queue <include refid="dialect.like_pattern"/></foreach>)
    </if>
     order by name
     limit #{rowsMax}
  </select>

  <select id="remove" resultType="dev.agwp.server.webhook.WebhookRow" affectData="true" flushCache="true">
    delete from webhook
     where name = #{name}
    returning <include refid="columns"/>
  </select>

  <!-- Of those that have something to send, the ones that have waited longest, less 10 s for each failure up to a minute.
       None waits for two hours, but by a clock that was ahead and has been set right. -->
  <select id="takeTurns" resultType="dev.agwp.server.webhook.WebhookRow" affectData="true" flushCache="true">
    with due as materialized (
      select name as due_name
        from webhook
       where not paused
         and next_at - <include refid="dialect.now_ms"/> not between 1 and 7200000
         and after_seq &lt; (select seq from audit_head)
       order by next_at + 10000 * case when failures &gt; 6 then 6 else failures end
       limit #{rowsMax}
      <include refid="dialect.skip_locked"/>
    )
    update webhook
       set turn = #{turn},
           next_at = <include refid="dialect.now_ms"/> + #{turnMs}
      from due
     where name = due_name
    returning <include refid="columns"/>
  </select>

  <select id="nowInTurn" resultType="java.lang.Long">
    select <include refid="dialect.now_ms"/>
      from webhook
     where name = #{webhook.name}
       and turn = #{webhook.turn}
  </select>

  <update id="moveOn">
    update webhook
       set after_seq = #{afterSeq},
           failures = 0,
           last_error = null
     where name = #{webhook.name}
       and turn = #{webhook.turn}
  </update>

  <update id="endTurn">
    update webhook
       set next_at = <include refid="dialect.now_ms"/>,
           turn = null
     where name = #{webhook.name}
       and ltrim(turn, '-') = #{webhook.turn}
  </update>

  <!-- moveOn and endTurn at once. One that was changed meanwhile stays where it is: it may want what it did not. -->
  <update id="passOver">
    update webhook
       set after_seq = case when turn = #{turn} then #{afterSeq} else after_seq end,
           next_at = <include refid="dialect.now_ms"/> + #{restMs},
           turn = null
     where name <include refid="dialect.is_among_names"/>
       and ltrim(turn, '-') = #{turn}
  </update>

  <!-- A second, doubled with each failure up to an hour, and no less than the receiver asked for. -->
  <update id="fail">
    update webhook
       set failures = failures + 1,
           last_error = #{why},
           paused = #{gone},
           turn = null,
           next_at = <include refid="dialect.now_ms"/> + case when failures &gt;= 12 then 3600000
                                                              when #{waitMs} &gt; 1000 * (1 &lt;&lt; failures) then #{waitMs}
                                                              else 1000 * (1 &lt;&lt; failures) end
     where name = #{webhook.name}
       and turn = #{webhook.turn}
  </update>

</mapper>

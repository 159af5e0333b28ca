<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!--
  Whatever changes a lease locks the row of its repo first, so that of one repo all happens one after the other, and what is read after
  that lock stands until the commit (ADR-0021).
-->
<mapper namespace="dev.agwp.server.lease.LeaseMapper">

  <!-- A lease whose time has passed is said to have expired, though its holder may still renew it. -->
  <sql id="columns">
    lease_id, repo, paths, holder, fencing_token, acquired_at, expires_at,
    case when state = 'held' and expires_at &lt;= <include refid="dialect.now_ms"/> then 'expired' else state end as state, ttl_seconds
  </sql>

  <!-- The ranges that overlap what a request names. -->
  <sql id="ranges">
    asked as materialized (
      select cast(#{repo} as text) as asked_repo,
             cast(value->>'place' as integer) as place,
             cast(value->>'ticket' as bigint) as ticket,
             value->>'from_path' as from_path,
             value->>'before_path' as before_path
        from <include refid="dialect.rows"/>
    )
  </sql>

  <!-- The clock is read once the lock is held. No row: nobody ever asked for a lease here. -->
  <select id="lock" resultType="dev.agwp.server.lease.LeaseRepo">
    with locked as materialized (
      select repo
        from lease_repo
       where repo = #{repo}
      <include refid="dialect.lock_row"/>
    )
    select repo, <include refid="dialect.now_ms"/> as now_ms
      from locked
  </select>

  <!-- A repo exists from the first acquire. After a restore it may have existed before (ADR-0032). -->
  <insert id="ensure">
    insert into lease_repo (repo, last_token, last_sequence)
    values (#{repo}, coalesce((select tokens_lifted from audit_head), 0), 0)
        on conflict (repo) do nothing
  </insert>

  <!--
    What this request was given before, while it is held. The last: one that had expired when its id was used again may be renewed. Without the
    sum all leases of the repo would be walked in the order of their tokens (ADR-0023).
  -->
  <select id="findRepeated" resultType="dev.agwp.server.lease.LeaseRow">
    select <include refid="columns"/>
      from lease
     where repo = #{repo}
       and holder = #{holder}
       and request_id = #{requestId}
       and state = 'held'
       and expires_at &gt; #{nowMs}
     order by fencing_token + 0 desc
     limit 1
  </select>

  <!--
    The ranges that are asked for, each with the paths that are held in it. Once its statistics were taken while none was held, PostgreSQL finds all
    indexes of held paths alike, and reads all of the repo: the order names the index, and has it looked into for each range (ADR-0023).
  -->
  <sql id="is_held_in_range">repo = asked_repo and held and path &gt;= from_path and path &lt; before_path</sql>
  <sql id="with_held_paths" databaseId="postgresql">
    asked, lateral (select path, fencing_token from lease_path where <include refid="is_held_in_range"/> order by path) as lease_path
  </sql>
  <sql id="with_held_paths" databaseId="sqlite">asked left join lease_path on <include refid="is_held_in_range"/></sql>

  <!--
    In a range that is asked for: the first path of an unexpired lease, and the first that another waits for since before; clock is a step that names
    the time. The first is enough: a folder may hold any number of paths, and each who waits for a path would meet all before it.
  -->
  <sql id="of_first_held">
    from lease_path
   where <include refid="is_held_in_range"/>
     and (select expires_at from lease where repo = asked_repo and fencing_token = lease_path.fencing_token) &gt; (select now_ms from clock)
   order by path
   limit 1
  </sql>
  <sql id="of_first_wanted">
    from lease_ticket_path as wanted
   where repo = asked_repo
     and path &gt;= from_path
     and path &lt; before_path
     and wanted.ticket &lt; coalesce(asked.ticket, 9223372036854775807)
     and (select alive_until from lease_ticket where seq = wanted.ticket) &gt; (select now_ms from clock)
   order by path, wanted.ticket
   limit 1
  </sql>

  <!--
    What stands in the way of the first path; leases before those who wait. No row: nothing does. Who it is, is looked up from the path on that was
    found, so that what has expired before it is walked once.
  -->
  <select id="blocker" resultType="dev.agwp.server.lease.Blocker">
    with clock as materialized (select cast(#{nowMs} as bigint) as now_ms),
    <include refid="ranges"/>,
    in_the_way as materialized (
      select asked_repo, place, ticket, before_path,
             (select path <include refid="of_first_held"/>) as held_path,
             (select path <include refid="of_first_wanted"/>) as wanted_path
        from asked
    ),
    foremost as materialized (
      select asked_repo, place, ticket, coalesce(held_path, wanted_path) as from_path, before_path, held_path is not null as is_held
        from in_the_way
       where coalesce(held_path, wanted_path) is not null
       order by place, is_held desc, from_path
       limit 1
    ),
    named as materialized (
      select place, from_path as path,
             case when is_held then (select fencing_token <include refid="of_first_held"/>) end as held_by,
             case when not is_held then (select wanted.ticket <include refid="of_first_wanted"/>) end as wanted_by
        from foremost as asked
    )
    select place, path,
           coalesce((select holder from lease where repo = #{repo} and fencing_token = held_by),
                    (select holder from lease_ticket where seq = wanted_by)) as holder,
           (select expires_at from lease where repo = #{repo} and fencing_token = held_by) as expires_at
      from named
  </select>

  <sql id="each_of_its_ranges" databaseId="postgresql">jsonb_array_elements(waiting.ranges)</sql>
  <sql id="each_of_its_ranges" databaseId="sqlite">json_each(waiting.ranges)</sql>

  <!-- Those who wait first: then one of them alone walks the paths that have expired. -->
  <sql id="a_path_in_the_way">coalesce((select path <include refid="of_first_wanted"/>), (select path <include refid="of_first_held"/>))</sql>

  <!--
    For each acquire that waits, something that it would wait on for: asked for all at once, so that only the others try. One range of each is enough,
    and at each look-up that finds something PostgreSQL reads a whole page of its index.
  -->
  <select id="blocked" resultType="dev.agwp.server.lease.InTheWay">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    waiting as materialized (
      select cast(value->>'ticket' as bigint) as ticket, value->>'repo' as asked_repo, value->'ranges' as ranges
        from <include refid="dialect.rows"/>
    ),
    found as materialized (
      select ticket,
             (select <include refid="a_path_in_the_way"/>
                from (select waiting.ticket, value->>'from_path' as from_path, value->>'before_path' as before_path
                        from <include refid="each_of_its_ranges"/>) as asked
               where <include refid="a_path_in_the_way"/> is not null
               limit 1) as path
        from waiting
    )
    select ticket, path
      from found
     where path is not null
  </select>

  <!-- Of acquires that wait, those whose request was given its lease meanwhile, as to an earlier call of the same client. -->
  <select id="given" resultType="java.lang.Long">
    with asked as materialized (
      select cast(value->>'ticket' as bigint) as ticket,
             value->>'repo' as asked_repo,
             value->>'holder' as asked_holder,
             value->>'request_id' as asked_request_id
        from <include refid="dialect.rows"/>
    )
    select ticket
      from asked
     where (select max(expires_at)
              from lease
             where repo = asked_repo
               and holder = asked_holder
               and request_id = asked_request_id
               and state = 'held') &gt; <include refid="dialect.now_ms"/>
  </select>

  <!-- The tokens of leases that stand on these ranges, expired or not. -->
  <select id="overlapping" resultType="java.lang.Long">
    with <include refid="ranges"/>,
    standing as materialized (
      select fencing_token
        from <include refid="with_held_paths"/>
    )
    select distinct fencing_token
      from standing
     where fencing_token is not null
  </select>

  <sql id="tokens"><foreach collection="tokens" item="token" open="(" separator=", " close=")">#{token}</foreach></sql>

  <!-- Ends those of these leases that have expired. -->
  <select id="endExpired" resultType="dev.agwp.server.lease.LeaseRow" affectData="true" flushCache="true">
    update lease
       set state = 'expired',
           ended_at = #{nowMs}
     where repo = #{repo}
       and fencing_token in <include refid="tokens"/>
       and state = 'held'
       and expires_at &lt;= #{nowMs}
    returning <include refid="columns"/>
  </select>

  <!-- As with_held_paths, of leases. With = there would be no order to keep. -->
  <sql id="with_their_paths" databaseId="postgresql">
    lease, lateral (select path, fencing_token
                      from lease_path
                     where repo = #{repo} and held and fencing_token between lease.fencing_token and lease.fencing_token
                     order by fencing_token) as lease_path
  </sql>
  <sql id="with_their_paths" databaseId="sqlite">
    lease left join lease_path on lease_path.repo = #{repo} and held and lease_path.fencing_token = lease.fencing_token
  </sql>

  <!--
    The paths of leases that have ended no longer stand in the way. They are looked up lease by lease: where PostgreSQL has no statistics yet it
    would walk all paths of the repo for a few tokens.
  -->
  <update id="endPaths">
    with standing as materialized (
      select lease_path.path, lease_path.fencing_token
        from <include refid="with_their_paths"/>
       where lease.repo = #{repo}
         and lease.fencing_token in <include refid="tokens"/>
    )
    update lease_path
       set held = false
     where repo = #{repo}
       and (path, fencing_token) in (select path, fencing_token from standing)
  </update>

  <!-- The counter never depends on a row that may go: it stands in the row of the repo. -->
  <select id="nextToken" resultType="long" affectData="true" flushCache="true">
    update lease_repo
       set last_token = last_token + 1
     where repo = #{repo}
    returning last_token
  </select>

  <select id="store" resultType="dev.agwp.server.lease.LeaseRow" affectData="true" flushCache="true">
    insert into lease (repo, fencing_token, lease_id, paths, holder, request_id, state, acquired_at, expires_at, ttl_seconds)
    values (#{lease.repo}, #{lease.fencingToken}, #{lease.leaseId}, #{lease.paths}, #{lease.holder},
            #{lease.requestId,jdbcType=VARCHAR}, 'held', #{lease.nowMs}, #{lease.nowMs} + #{lease.ttlSeconds} * 1000, #{lease.ttlSeconds})
    returning <include refid="columns"/>
  </select>

  <!-- lease_path_held refuses a path that another lease holds: what was looked for before is kept here once more. -->
  <insert id="storePaths">
    insert into lease_path (repo, path, fencing_token, held)
    select #{repo}, value->>'path', #{fencingToken}, true
      from <include refid="dialect.rows"/>
  </insert>

  <!-- The guard of every call on a lease: its holder, its token, and that it did not end. -->
  <sql id="lock_of_call">
    locked as materialized (
      select repo as locked_repo
        from lease_repo
       where repo = (select repo from lease where lease_id = #{call.leaseId})
      <include refid="dialect.lock_row"/>
    ),
    applied as materialized (
      select locked_repo, <include refid="dialect.now_ms"/> as now_ms from locked
    )
  </sql>

  <sql id="held_by_caller">
     where repo = locked_repo
       and lease_id = #{call.leaseId}
       and holder = #{call.holder}
       and fencing_token = #{call.fencingToken}
  </sql>

  <!-- Lets a lease expire later, also one that has expired while no overlapping one was given. No row: not the caller's (any more). -->
  <select id="renew" resultType="dev.agwp.server.lease.LeaseRow" affectData="true" flushCache="true">
    with <include refid="lock_of_call"/>
    update lease
       set ttl_seconds = coalesce(#{ttlSeconds,jdbcType=INTEGER}, ttl_seconds),
           expires_at = now_ms + coalesce(#{ttlSeconds,jdbcType=INTEGER}, ttl_seconds) * 1000
      from applied
    <include refid="held_by_caller"/>
       and state = 'held'
    returning <include refid="columns"/>
  </select>

  <!-- Ends a lease. No row: it has ended before, or is not the caller's (any more). -->
  <select id="release" resultType="dev.agwp.server.lease.LeaseRow" affectData="true" flushCache="true">
    with <include refid="lock_of_call"/>
    update lease
       set state = 'released',
           ended_at = now_ms
      from applied
    <include refid="held_by_caller"/>
       and state = 'held'
    returning <include refid="columns"/>
  </select>

  <!-- After a restore: what is held may have been released since the backup, and given to others with tokens unknown here (ADR-0032). -->
  <update id="endAll">
    update lease
       set state = 'expired',
           ended_at = <include refid="dialect.now_ms"/>
     where state = 'held'
  </update>

  <update id="endAllPaths">
    update lease_path
       set held = false
     where held
  </update>

  <update id="liftTokens">
    update lease_repo
       set last_token = last_token + #{by}
  </update>

  <select id="find" resultType="dev.agwp.server.lease.LeaseRow">
    select <include refid="columns"/>
      from lease
     where lease_id = #{leaseId}
  </select>

  <select id="sizes" resultType="dev.agwp.server.http.message.Page$Row">
    select fencing_token as seq, cast(octet_length(paths) as bigint) as bytes
      from lease
     where repo = #{repo}
       and fencing_token &lt; #{beforeToken}
     order by fencing_token desc
     limit #{leasesMax}
  </select>

  <select id="list" resultType="dev.agwp.server.lease.LeaseRow">
    select <include refid="columns"/>
      from lease
     where repo = #{repo}
       and fencing_token between #{oldest} and #{newest}
     order by fencing_token desc
  </select>

  <!-- Under the repo's lock, so that within a repo later acquires have larger tickets. -->
  <select id="storeTicket" resultType="long" affectData="true" flushCache="true">
    insert into lease_ticket (repo, holder, alive_until)
    values (#{repo}, #{holder}, #{aliveUntil})
    returning seq
  </select>

  <insert id="storeTicketPaths">
    insert into lease_ticket_path (repo, path, ticket)
    select #{repo}, value->>'path', #{ticket}
      from <include refid="dialect.rows"/>
  </insert>

  <!-- One that somebody holds must not cost all others their places. -->
  <update id="keepTickets" databaseId="postgresql">
    update lease_ticket
       set alive_until = <include refid="dialect.now_ms"/> + #{aliveMs}
     where seq = any (array(select seq from lease_ticket where seq in <include refid="tickets"/> for no key update skip locked))
  </update>

  <update id="keepTickets" databaseId="sqlite">
    update lease_ticket
       set alive_until = <include refid="dialect.now_ms"/> + #{aliveMs}
     where seq in <include refid="tickets"/>
  </update>

  <delete id="dropTicketPaths">
    delete from lease_ticket_path
     where ticket in <include refid="tickets"/>
  </delete>

  <!-- One that somebody holds goes when it is stale. Without its paths it is in nobody's way. -->
  <delete id="dropTickets" databaseId="postgresql">
    delete from lease_ticket
     where seq = any (array(select seq from lease_ticket where seq in <include refid="tickets"/> for update skip locked))
  </delete>

  <delete id="dropTickets" databaseId="sqlite">
    delete from lease_ticket
     where seq in <include refid="tickets"/>
  </delete>

  <sql id="tickets"><foreach collection="tickets" item="ticket" open="(" separator=", " close=")">#{ticket}</foreach></sql>

  <select id="staleTickets" resultType="java.lang.Long">
    select seq
      from lease_ticket
     where repo = #{repo}
       and alive_until &lt;= #{deadSince}
  </select>

  <!-- Tells every replica that paths of a repo are free. Only PostgreSQL has replicas. -->
  <update id="listen" databaseId="postgresql">
    listen agwp_leases
  </update>

</mapper>

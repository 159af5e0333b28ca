<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!--
  What differs between the databases in many statements: the clock, the row lock and how long it is kept, how a transaction ends, lists as
  rows and as values, a name pattern. What differs in one statement has a databaseId in the file of that.
-->
<mapper namespace="dialect">

  <!-- The database's clock at this moment, in milliseconds: read after a row lock was waited for, not before. -->
  <sql id="now_ms" databaseId="postgresql">(extract(epoch from clock_timestamp()) * 1000)::bigint</sql>
  <sql id="now_ms" databaseId="sqlite">cast(unixepoch('subsec') * 1000 as integer)</sql>

  <!-- SQLite has one writer at a time (BEGIN IMMEDIATE), so there it needs no lock on a row. -->
  <sql id="lock_row" databaseId="postgresql">for update</sql>
  <sql id="lock_row" databaseId="sqlite"/>

  <!-- The fencing token of a job's next claim. A job that existed at a failover continues above the tokens that were lost (ADR-0032). -->
  <sql id="next_token" databaseId="postgresql">
    case when seq > (select floor_job_seq from restore_guard where id = 1) then attempts
         else greatest(attempts, (select least(token_floor, 4294967294) from restore_guard where id = 1)) end + 1
  </sql>
  <sql id="next_token" databaseId="sqlite">attempts + 1</sql>

  <sql id="skip_locked" databaseId="postgresql">for update skip locked</sql>
  <sql id="skip_locked" databaseId="sqlite"/>

  <!--
    Columns that have this transaction broken off, and its locks freed, once its server stands still for 2 seconds: by the database between two
    statements, else by another replica (StalledTransactions). On SQLite there is no other server to take over.
  -->
  <sql id="idle_for_2s_at_most" databaseId="postgresql">
    set_config('idle_in_transaction_session_timeout', '2s', true), pg_try_advisory_xact_lock_shared(1634170736, 2)
  </sql>
  <sql id="idle_for_2s_at_most" databaseId="sqlite">null</sql>

  <!--
    Ends the last statement of a transaction, and the transaction: PostgreSQL is sent both at once, and answers once. Where the statement fails
    it does not come to the commit. On SQLite, in the same process, there is nothing to save.
  -->
  <sql id="and_commit" databaseId="postgresql">; commit</sql>
  <sql id="and_commit" databaseId="sqlite"/>

  <!--
    The parameter rows, a list, as one row of JSON for each of its members, in their order: given.value. PostgreSQL expects 100 rows of
    jsonb_array_elements and 10 of an array, and for 100 it would rather read all of a small table than look each up. As json it would read the
    text of a row anew for each member that is asked for.
  -->
  <sql id="rows" databaseId="postgresql">
    unnest(array(select jsonb_array_elements(cast(#{rows,typeHandler=dev.agwp.server.storage.JsonRows} as jsonb)))) as given(value)
  </sql>
  <sql id="rows" databaseId="sqlite">json_each(#{rows,typeHandler=dev.agwp.server.storage.JsonRows}) as given</sql>

  <!-- The same parameter as one value, whose members are asked for by their place. -->
  <sql id="json" databaseId="postgresql">cast(#{rows,typeHandler=dev.agwp.server.storage.JsonRows} as jsonb)</sql>
  <sql id="json" databaseId="sqlite">#{rows,typeHandler=dev.agwp.server.storage.JsonRows}</sql>

  <!-- The parameter list, of bytes, as one value. SQLite has no arrays: there it is JSON with hexadecimal digits. -->
  <sql id="list" databaseId="postgresql">#{list,typeHandler=dev.agwp.server.storage.Arrays}</sql>
  <sql id="list" databaseId="sqlite">#{list,typeHandler=dev.agwp.server.storage.BytesAsJson}</sql>

  <!-- The same list as rows: given.bytes with its place, from 1 on. -->
  <sql id="list_as_rows" databaseId="postgresql">
    unnest(#{list,typeHandler=dev.agwp.server.storage.Arrays}) with ordinality as given (bytes, place)
  </sql>
  <sql id="list_as_rows" databaseId="sqlite">
    (select unhex(value) as bytes, key + 1 as place from json_each(#{list,typeHandler=dev.agwp.server.storage.BytesAsJson})) as given
  </sql>

  <!-- Whether a number is among the parameter ids. -->
  <sql id="is_among_ids" databaseId="postgresql">= any (#{ids,typeHandler=dev.agwp.server.storage.Arrays})</sql>
  <sql id="is_among_ids" databaseId="sqlite">in (select value from json_each(#{ids,typeHandler=dev.agwp.server.storage.JsonRows}))</sql>

  <!-- Whether a text is among the parameter names, of any number. -->
  <sql id="is_among_names" databaseId="postgresql">= any (#{names,typeHandler=dev.agwp.server.storage.Arrays})</sql>
  <sql id="is_among_names" databaseId="sqlite">in (select value from json_each(#{names,typeHandler=dev.agwp.server.storage.JsonRows}))</sql>

  <!--
    Whether a row is in the parameter state, for "order by state, seq". With = PostgreSQL orders by seq alone, and where nearly all rows are alike it
    walks the primary key: the whole table, for a state that is rare.
  -->
  <sql id="is_in_state" databaseId="postgresql">state between #{state} and #{state}</sql>
  <sql id="is_in_state" databaseId="sqlite">state = #{state}</sql>

  <!--
    The parameter pattern, in which * stands for any run of characters; but for _ it holds no other character of the database's own patterns. What
    a backslash means in a text depends on a setting of PostgreSQL.
  -->
  <sql id="like_pattern" databaseId="postgresql">like replace(replace(#{pattern}, '_', '!_'), '*', '%') escape '!'</sql>
  <sql id="like_pattern" databaseId="sqlite">glob #{pattern}</sql>

</mapper>

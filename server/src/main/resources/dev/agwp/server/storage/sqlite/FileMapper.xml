<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.storage.sqlite.FileMapper">

  <select id="freeBytes" resultType="_long" databaseId="sqlite">
    select freelist_count * page_size
      from pragma_freelist_count, pragma_page_size
  </select>

  <!-- An eighth of the file stays free, and keptBytes: else it would get smaller and larger all the time. 2 is incremental. -->
  <select id="excessPages" resultType="_int" databaseId="sqlite">
    select case when auto_vacuum = 2 then max(0, freelist_count - page_count / 8 - #{keptBytes} / page_size) else 0 end
      from pragma_freelist_count, pragma_page_count, pragma_page_size, pragma_auto_vacuum
  </select>

  <select id="position" resultType="dev.agwp.server.storage.sqlite.FileMapper$Position" databaseId="sqlite">
    select coalesce((select log_id from audit_head), '') as log_id, commits
      from restore_guard
  </select>

  <select id="countCommit" resultType="_long" affectData="true" flushCache="true" databaseId="sqlite">
    update restore_guard
       set commits = max(commits, #{above}) + 1
    returning commits
  </select>

</mapper>

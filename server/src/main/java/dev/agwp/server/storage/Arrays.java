package dev.agwp.server.storage;

import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import org.apache.ibatis.type.ArrayTypeHandler;

/** Lists as PostgreSQL's arrays, which go there and back as they are, bytes as bytes; lists of bytes are also read from JSON, as SQLite has them. */
public final class Arrays extends ArrayTypeHandler {
  private static final Map<Class<?>, String> NAMES = Map.of(String.class, "text", Long.class, "bigint", byte[].class, "bytea");

  @Override
  protected String resolveTypeName(Class<?> type) {
    return NAMES.get(type);
  }

  @Override
  public Object getNullableResult(ResultSet result, String column) throws SQLException {
    Object list = result.getObject(column);
    return list instanceof Array array ? extractArray(array) : BytesAsJson.read((String) list);
  }
}

package dev.agwp.server.storage;

import static java.util.stream.Collectors.joining;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.apache.ibatis.type.ArrayTypeHandler;
import org.apache.ibatis.type.JdbcType;

/** A list of bytes for SQLite, which has no arrays: JSON with each as hexadecimal digits. */
public final class BytesAsJson extends ArrayTypeHandler {
  private static final HexFormat HEX = HexFormat.of();
  private static final String BEGIN = "[\"";
  private static final String BETWEEN = "\",\"";
  private static final String END = "\"]";

  @Override
  public void setNonNullParameter(PreparedStatement statement, int index, Object list, JdbcType type) throws SQLException {
    statement.setString(index, Stream.of((byte[][]) list).map(HEX::formatHex).collect(joining(BETWEEN, BEGIN, END)));
  }

  static byte[][] read(String json) {
    String digits = json.substring(BEGIN.length(), json.length() - END.length());
    return Stream.of(digits.split(BETWEEN)).map(HEX::parseHex).toArray(byte[][]::new);
  }
}

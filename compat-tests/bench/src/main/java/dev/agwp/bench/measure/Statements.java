package dev.agwp.bench.measure;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What statements took PostgreSQL. One that is another text for each number of its rows is one here. */
public final class Statements {
  /** Not the update of "for update", which locks. */
  private static final Pattern WRITING = Pattern.compile("(?<!\\bfor )\\b(insert into|update|delete from) \\w+");
  private static final Pattern STEP = Pattern.compile("(\\w+) as materialized");
  private static final int TEXT_CHARS = 60;

  private final Map<String, Double> micros = new LinkedHashMap<>();

  private Statements() {}

  /** All that were counted since they were forgotten. */
  public static Statements counted(Postgres postgres) throws SQLException {
    Statements statements = new Statements();
    try (Connection connection = postgres.connect();
        PreparedStatement question = connection.prepareStatement(Sql.named("statements.sql"));
        ResultSet rows = question.executeQuery()) {
      while (rows.next()) {
        statements.micros.merge(nameOf(rows.getString("query")), rows.getDouble("micros"), Double::sum);
      }
    }
    return statements;
  }

  /** What it writes first, with the steps to that, which the mapper files have names for; the beginning of one that writes nothing. */
  static String nameOf(String statement) {
    String line = statement.replaceAll("\\s+", " ").strip();
    Matcher writing = WRITING.matcher(line);
    if (!writing.find()) {
      return line.length() <= TEXT_CHARS ? line : line.substring(0, line.lastIndexOf(' ', TEXT_CHARS)) + " …";
    }
    String steps = STEP.matcher(line).results().map(step -> step.group(1)).collect(Collectors.joining(", "));
    return steps.isEmpty() ? writing.group() : writing.group() + " with " + steps;
  }

  /** By name, the dearest first. */
  public Map<String, Double> micros() {
    Map<String, Double> dearestFirst = new LinkedHashMap<>();
    micros.entrySet().stream()
        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
        .forEach(statement -> dearestFirst.put(statement.getKey(), statement.getValue()));
    return dearestFirst;
  }
}

package dev.agwp.server.operations;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A table, or one of its columns, constraints, indexes, triggers or trigger functions.
 *
 * @param definition a {@code create} statement, or one entry in the body of {@code create table}; normalized, so that equal objects have equal text
 */
public record SchemaObject(String table, String definition) {
  private static final Pattern TOKEN = Pattern.compile("'[^']*'|\"[^\"]*\"|(\\w+)");
  private static final Pattern STATEMENT = Pattern.compile("create (?:unique |or replace )?(table|index|trigger|function) (\\w+)");
  private static final Pattern CONSTRAINT = Pattern.compile("(primary key|unique|check|foreign key) \\(");

  enum Kind {
    TABLE, COLUMN, CONSTRAINT, INDEX, FUNCTION, TRIGGER
  }

  public SchemaObject {
    String oneLine = definition.replaceAll("--.*", "").replaceAll("\\s+", " ").strip();
    definition = TOKEN.matcher(oneLine).replaceAll(token -> token.group(1) == null ? "$0" : token.group(1).toLowerCase(Locale.ROOT))
        .replace(" using btree", "").replaceAll("'::text\\b(?!\\[)", "'");
  }

  Kind kind() {
    Matcher statement = STATEMENT.matcher(definition);
    if (statement.lookingAt()) {
      return Kind.valueOf(statement.group(1).toUpperCase(Locale.ROOT));
    }
    return CONSTRAINT.matcher(definition).lookingAt() ? Kind.CONSTRAINT : Kind.COLUMN;
  }

  /** Identifies the object, as in {@code column job.state}. A constraint is identified by its definition. */
  String label() {
    Matcher statement = STATEMENT.matcher(definition);
    if (statement.lookingAt()) {
      return statement.group(1) + " " + statement.group(2);
    }
    return kind() == Kind.COLUMN ? "column " + table + "." + definition.replaceFirst(" .*", "") : definition + " of " + table;
  }
}

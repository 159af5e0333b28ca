package dev.agwp.app.relay;

import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/** Application databases with the outbox table that the manual prints. */
final class Outboxes {
  private Outboxes() {}

  static TestDatabase ofSameKindAs(TestDatabase database) throws IOException {
    List<String> tables = Pattern.compile("(?s)create table agwp_outbox .*?\\);\n(create index[^\n]*\n)*")
        .matcher(Files.readString(Checkout.path("server/docs/outbox.md"))).results().map(match -> match.group()).toList();
    TestDatabase application = database.empty();
    for (String statement : tables.get(database.isPostgresql() ? 1 : 0).strip().split(";", -1)) {
      if (!statement.isEmpty()) {
        application.change(statement);
      }
    }
    return application;
  }

  static void insert(Connection connection, String request) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement("insert into agwp_outbox (request) values (?)")) {
      insert.setString(1, request);
      insert.executeUpdate();
    }
  }

  static void insert(TestDatabase application, String... requests) throws SQLException {
    try (Connection connection = application.connect()) {
      for (String request : requests) {
        insert(connection, request);
      }
    }
  }
}

package dev.agwp.compat.replay;

import dev.agwp.compat.replay.conversations.AccessConversations;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The tokens that conversations carry: made once by the command of a server, in a database of their own, and put into others as they stand
 * there. The command for each of them and each database would be a hundred processes.
 */
final class Credentials {
  private static final Map<String, Credentials> MADE = new ConcurrentHashMap<>();

  private final Map<String, String> tokens;
  private final String madeIn;

  private Credentials(Path jar, Map<String, String> scopesByName) {
    try {
      madeIn = "jdbc:sqlite:" + Files.createTempDirectory("agwp-credentials").resolve("agwp.db");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    tokens = scopesByName.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, each -> make(jar, each.getKey(), each.getValue())));
  }

  /** @param scopesByName as {@link AccessConversations#credentials} has them */
  static Credentials madeBy(Path jar, Map<String, String> scopesByName) {
    return MADE.computeIfAbsent(jar + " " + scopesByName, key -> new Credentials(jar, scopesByName));
  }

  private String make(Path jar, String name, String scopes) {
    List<String> command = new ArrayList<>(
        Command.java("-jar", jar.toAbsolutePath().toString(), "token", "create", "--db", madeIn, "--principal", "p", "--scope", scopes));
    if (name.equals(AccessConversations.ELSEWHERE)) {
      command.addAll(List.of("--queue", "elsewhere*"));
    }
    return Command.run(Path.of("."), command).output().lines().reduce((first, last) -> last).orElseThrow();
  }

  /** From now on the servers of the database ask for them. @return the tokens by their names */
  Map<String, String> giveTo(String databaseUrl) {
    try (Connection from = DriverManager.getConnection(madeIn);
        ResultSet row = from.createStatement().executeQuery("select id, secret_hash, principal, scopes, queues, created_at from access_token");
        Connection to = DriverManager.getConnection(databaseUrl);
        PreparedStatement insert = to.prepareStatement(
            "insert into access_token (id, secret_hash, principal, scopes, queues, created_at) values (?, ?, ?, ?, ?, ?)")) {
      while (row.next()) {
        for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
          insert.setObject(column, row.getObject(column));
        }
        insert.executeUpdate();
      }
      return tokens;
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }
}

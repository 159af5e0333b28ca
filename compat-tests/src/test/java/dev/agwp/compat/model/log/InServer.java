package dev.agwp.compat.model.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.Postgres;
import dev.agwp.compat.model.Behaviours;
import dev.agwp.compat.model.Spy;
import dev.agwp.compat.model.Step;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.Sequencer;
import dev.agwp.server.storage.Database;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.EventKind;
import dev.agwp.testing.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Plays behaviours on the classes of a server, on PostgreSQL, where no caller can stop it between their steps. It is a process of its own, since
 * only the server's jar has its libraries.
 */
record InServer(String url, Database database, Connection sql) {
  private static final String NEXT_BEHAVIOUR = "\n====\n";
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /** One behaviour, from an empty log on. */
  interface Played {
    /** Takes a step, and fails unless the server does and shows what the model says. */
    void take(Step step) throws Exception;

    /** Ends what is still under way. */
    void end() throws Exception;
  }

  /** @param model {@code Sealing} or {@code Cut} */
  static void play(String model, Behaviours behaviours, Path serverJar, Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("behaviours"), behaviours.all().stream()
        .map(steps -> steps.stream().map(step -> step.state() + "\n").collect(Collectors.joining())).collect(Collectors.joining(NEXT_BEHAVIOUR)));
    String classPath = serverJar.toAbsolutePath() + File.pathSeparator + System.getProperty("java.class.path");
    String said = Command.run(folder, Command.java("-cp", classPath, InServer.class.getName(), model, Postgres.emptyDatabase(), file.toString()))
        .orThrow();
    assertThat(said).contains("played " + behaviours.all().size() + " behaviours");
  }

  public static void main(String[] arguments) throws Exception {
    Path file = Path.of(arguments[2]);
    String[] behaviours = Files.readString(file).split(NEXT_BEHAVIOUR);
    try (Database database = AgwpDatabase.open(arguments[1]); Connection sql = DriverManager.getConnection(arguments[1])) {
      Held.watch(database);
      InServer server = new InServer(arguments[1], database, sql);
      // No trigger keeps this connection from emptying the log.
      server.change("set session_replication_role = replica; create temporary table first_head as select * from audit_head");
      for (int i = 0; i < behaviours.length; i++) {
        server.change("delete from audit_event; delete from audit_segment; delete from audit_cut; "
            + "delete from audit_head; insert into audit_head select * from first_head");
        List<Step> steps = Step.all(behaviours[i]);
        Played played = arguments[0].equals("Sealing") ? new SealingInServer(server)
            : new CutInServer(server, steps.get(0).of(), file.resolveSibling("archive" + i));
        if (!agree(steps, played)) {
          return;
        }
        played.end();
      }
    }
    System.out.println("played " + behaviours.length + " behaviours");
  }

  private static boolean agree(List<Step> steps, Played played) throws Exception {
    StringBuilder story = new StringBuilder();
    for (Step step : steps.subList(1, steps.size())) {
      String told = step.by() + ": " + step.call() + (step.on().isEmpty() ? "" : " " + step.on()) + (step.of() == 0 ? "" : " " + step.of())
          + (step.answer().isEmpty() ? "" : " -> " + step.answer());
      try {
        played.take(step);
      } catch (AssertionError differs) {
        System.out.println(story + "they differ at " + told + "\n" + differs.getMessage());
        return false;
      }
      story.append(told).append('\n');
    }
    return true;
  }

  /** Those in a variable of the model, in their order. */
  static List<Long> numbers(Step step, String variable) {
    return NUMBER.matcher(step.value(variable)).results().map(number -> Long.valueOf(number.group())).toList();
  }

  /** Its number in the model is its time. */
  static Event event(long number) {
    return Event.of(EventKind.JOB_CANCELLED, number);
  }

  static long number(byte[] preimage) {
    return Event.read(preimage).orElseThrow().atMs();
  }

  Object write(long event) {
    return database.inTransaction(tx -> {
      AuditLog.add(tx, event(event));
      return event;
    });
  }

  /** Seals once, as a sequencer does. @return how many events */
  Object seal(boolean compress) throws Exception {
    return Spy.call(Sequencer.class.getConstructors()[0].newInstance(database, null, null, compress), "sealSome");
  }

  /** The columns of each row. */
  List<List<Object>> rows(String query) throws SQLException {
    try (Statement statement = sql.createStatement(); ResultSet found = statement.executeQuery(query)) {
      List<List<Object>> rows = new ArrayList<>();
      while (found.next()) {
        List<Object> row = new ArrayList<>();
        for (int column = 1; column <= found.getMetaData().getColumnCount(); column++) {
          row.add(found.getObject(column));
        }
        rows.add(row);
      }
      return rows;
    }
  }

  List<Long> column(String query) throws SQLException {
    return rows(query).stream().map(row -> (Long) row.get(0)).toList();
  }

  private void change(String statements) throws SQLException {
    try (Statement statement = sql.createStatement()) {
      statement.execute(statements);
    }
  }
}

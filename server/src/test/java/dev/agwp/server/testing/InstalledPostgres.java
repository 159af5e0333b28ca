package dev.agwp.server.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.agwp.testing.Command;
import dev.agwp.testing.SmallDisk;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A cluster of the machine's own PostgreSQL: the embedded one has no programs for backups, and older ones refuse to work with it. */
public final class InstalledPostgres implements AutoCloseable {
  /** PostgreSQL does not run as root, and in a user namespace of its own nobody is. */
  private static final List<String> NOT_AS_ROOT = List.of("unshare", "--user");

  private final Path folder;
  private final UnaryOperator<ProcessBuilder> place;
  private final Path programs;
  private final boolean root;
  private final int port;
  private Path running;

  /**
   * Skips the test where there is none.
   *
   * @param folder for its log
   * @param place where its programs run, as {@link SmallDisk#inside}
   */
  public InstalledPostgres(Path folder, UnaryOperator<ProcessBuilder> place) throws IOException {
    this.folder = folder;
    this.place = place;
    programs = Path.of(Command.run(folder, List.of(Command.installed("pg_config", "postgresql"), "--bindir")).output().strip());
    assumeTrue(Files.isExecutable(programs.resolve("initdb")), "skipped: initdb is not in " + programs + "; the package postgresql has it");
    root = Command.run(place.apply(new ProcessBuilder("id", "-u"))).orThrow().strip().equals("0");
    assumeTrue(!root || Command.run(folder, NOT_AS_ROOT).status() == 0, "skipped: PostgreSQL does not run as root, and unshare is not permitted");
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
  }

  /** Starts a new cluster with the empty database of {@link #url}. */
  public void create(Path data) {
    run("initdb", "-D", data.toString(), "--username=postgres", "--auth=trust", "--encoding=UTF8", "--no-locale", "--no-sync");
    start(data);
    run("createdb", "agwp");
  }

  public void start(Path data) {
    run("pg_ctl", "start", "-D", data.toString(), "-l", folder.resolve("postgresql.log").toString(), "-o", "-h 127.0.0.1 -k ''");
    running = data;
  }

  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/agwp?user=postgres";
  }

  /** Runs one of its programs, which must succeed, on this cluster. */
  public void run(String program, String... arguments) {
    List<String> line = new ArrayList<>(root ? NOT_AS_ROOT : List.of());
    line.add(programs.resolve(program).toString());
    line.addAll(List.of(arguments));
    ProcessBuilder command = new ProcessBuilder(line).directory(folder.toFile());
    command.environment().keySet().removeIf(name -> name.startsWith("PG"));
    command.environment().putAll(Map.of("PGHOST", "127.0.0.1", "PGPORT", String.valueOf(port), "PGUSER", "postgres"));
    Command.run(place.apply(command)).orThrow();
  }

  /** As a crash does. */
  public void stop() {
    if (running != null) {
      run("pg_ctl", "stop", "-D", running.toString(), "--mode=immediate");
      running = null;
    }
  }

  @Override
  public void close() {
    stop();
  }
}

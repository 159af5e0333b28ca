package dev.agwp.compat.faults.cluster;

import dev.agwp.compat.faults.Fault;
import dev.agwp.testing.Command;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** What a run sets upon: replicas on one PostgreSQL, or one server on SQLite. */
public final class Cluster implements AutoCloseable {
  /** How long jobs are kept after they ended. */
  public static final Duration RETAINED = Duration.ofSeconds(1);
  private static final Duration THERE_WITHIN = Duration.ofSeconds(30);

  private final Disk disk;
  private final ArchivedJobs archive;
  /** Null for SQLite. */
  private final FaultyPostgres postgres;
  private final List<Replica> replicas = new ArrayList<>();

  private Cluster(Disk disk, FaultyPostgres postgres) {
    this.disk = disk;
    this.archive = new ArchivedJobs(disk.pathFromOutside("archive"));
    this.postgres = postgres;
  }

  /** @param programs the command lines of the servers, one for each */
  public static Cluster onPostgres(List<List<String>> programs, long seed) {
    Disk disk = new Disk();
    Cluster cluster = new Cluster(disk, new FaultyPostgres(disk));
    try {
      // The first makes the schema.
      cluster.add(programs.get(0), seed);
      IntStream.range(1, programs.size()).parallel().forEach(i -> cluster.add(programs.get(i), seed + i));
      return cluster;
    } catch (IllegalStateException | UncheckedIOException failed) {
      cluster.close();
      throw failed;
    }
  }

  public static Cluster onSqlite(List<String> program, long seed) {
    Cluster cluster = new Cluster(new Disk(), null);
    cluster.replicas.add(new Replica(cluster.disk.inside(program), "jdbc:sqlite:" + cluster.disk.path("agwp.db"), null, seed, cluster.options()));
    return cluster;
  }

  private void add(List<String> program, long seed) {
    Link database = new Link(postgres.port(), seed);
    Replica replica = new Replica(disk.inside(program), FaultyPostgres.url(database.port()), database, seed, options());
    synchronized (replicas) {
      replicas.add(replica);
    }
  }

  private List<String> options() {
    String retained = RETAINED.toSeconds() + "s";
    return List.of("--require-fencing", "--archive", disk.path("archive").toString(), "--retain-succeeded", retained, "--retain-dead", retained,
        "--retain-cancelled", retained);
  }

  /** What can go wrong here and must lose nothing. */
  public List<Fault.Kind> kinds() {
    return Stream.of(Fault.Kind.values())
        .filter(kind -> kind != Fault.Kind.FAILED_OVER_TO_OLDER_DATABASE && (postgres != null || !kind.isOfPostgres()))
        .filter(kind -> kind != Fault.Kind.FULL_DISK || Disk.CAN_BE_FILLED)
        .toList();
  }

  public List<Replica> replicas() {
    return replicas;
  }

  public List<URI> uris() {
    return replicas.stream().map(Replica::uri).toList();
  }

  /** Has a {@link MortalServer} die there, and starts it again. */
  public void killAt(MortalServer.Place place) {
    MortalServer.killAt(place);
    firstAt(place, Replica::isDead).start();
  }

  /** Has a {@link MortalServer} get SIGSTOP there. @return its process, which goes on with SIGCONT */
  public ProcessHandle stopAt(MortalServer.Place place) {
    ProcessHandle server = holdAt(place, () -> {});
    Command.signal("STOP", server);
    MortalServer.letGo(server);
    return server;
  }

  /**
   * Has a change stay there in a {@link MortalServer}, until that is let go.
   *
   * @param cause of the change
   */
  public ProcessHandle holdAt(MortalServer.Place place, Runnable cause) {
    MortalServer.holdAt(place);
    cause.run();
    return firstAt(place, replica -> MortalServer.isHeld(replica.process())).process();
  }

  private Replica firstAt(MortalServer.Place place, Predicate<Replica> isThere) {
    try {
      return Awaitility.await("a server that comes to " + place).atMost(THERE_WITHIN).pollInterval(Duration.ofMillis(10))
          .until(() -> replicas.stream().filter(isThere).findFirst(), Optional::isPresent).orElseThrow();
    } finally {
      MortalServer.spareAt(place);
    }
  }

  /** Kills the database; its standby takes over, and all servers are led there. */
  public void failOver() {
    postgres.failOver();
    replicas.forEach(replica -> replica.database().leadTo(postgres.port()));
  }

  public FaultyPostgres postgres() {
    return postgres;
  }

  public boolean isOnPostgres() {
    return postgres != null;
  }

  public ArchivedJobs archive() {
    return archive;
  }

  /** That of the database and the archive, to the last byte. */
  public void fillDisk() {
    disk.fill();
  }

  public void freeDisk() {
    disk.free();
    if (postgres != null) {
      postgres.startIfEnded();
    }
  }

  @Override
  public void close() {
    replicas.forEach(Replica::close);
    if (postgres != null) {
      postgres.close();
    }
    disk.close();
  }
}

package dev.agwp.compat.model.archive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.compat.model.Backstage;
import dev.agwp.compat.model.Behaviours;
import dev.agwp.compat.model.OnServer;
import dev.agwp.compat.model.Step;
import dev.agwp.compat.model.archive.ArchivedRecord.Kind;
import dev.agwp.sdk.AgwpClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** A record on a real server, and two {@link HeldReplica}s that write it to an archive and remove it as those of the model do. */
final class ArchiveOnServer implements OnServer {
  private static final List<String> REPLICAS = List.of("r1", "r2");
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Replicas replicas;
  private final Kind kind;
  private final ArchivedRecord record;
  private final Path folder;
  /** What callers saw while the model had each version of the record. */
  private final Map<Map<String, String>, Set<String>> seenOf = new HashMap<>();
  private boolean endedInThisTick;

  /** Those of one database. */
  record Replicas(Backstage backstage, String url, Path archives) {
    /** Each behaviour with a new record of each of these kinds. */
    void play(List<List<Step>> all, Kind... kinds) throws SQLException {
      List<List<Step>> ofKinds = all.stream().flatMap(steps -> Stream.of(kinds).map(kind -> steps)).toList();
      var next = all.stream().flatMap(steps -> Stream.of(kinds)).iterator();
      try {
        new Behaviours(ofKinds, (client, database, first) -> new ArchiveOnServer(this, next.next(), client, database)).play(url);
      } finally {
        REPLICAS.forEach(replica -> backstage.ask("close", replica, url));
      }
    }
  }

  private ArchiveOnServer(Replicas replicas, Kind kind, AgwpClient client, Connection database) {
    this.replicas = replicas;
    this.kind = kind;
    REPLICAS.forEach(replica -> assertThat(replicas.backstage().ask("give up", replica, replicas.url())).isEqualTo("idle"));
    record = new ArchivedRecord(kind, client, database);
    folder = replicas.archives().resolve(UUID.randomUUID().toString());
  }

  @Override
  public String take(Step step) {
    switch (step.call()) {
      case "tick" -> tick();
      case "end" -> record.end();
      case "revive" -> record.revive();
      default -> {
        return turn(step);
      }
    }
    endedInThisTick = step.call().equals("end");
    return "applied";
  }

  /** What ended since the last tick is old from this moment on: for a turn that begins now, and for none that has begun. */
  private void tick() {
    if (endedInThisTick) {
      record.endedAt(nextMs() - HeldReplica.KEPT_MS);
      nextMs();
    }
  }

  /** The databases have the clock of this machine. */
  private static long nextMs() {
    // SQLite rounds to a millisecond that has yet to come.
    long next = System.currentTimeMillis() + 2;
    while (System.currentTimeMillis() < next) {
      Thread.onSpinWait();
    }
    return next;
  }

  private String turn(Step step) {
    if (step.call().equals("begin")) {
      // Whoever has the turn has stood still for too long.
      record.change("update retention_turn set until_ms = 0");
      return replicas.backstage().ask("begin", step.by(), replicas.url(), kind.name(), folder.toString());
    }
    return replicas.backstage().ask(step.call().equals("give up") ? "give up" : "go on", step.by(), replicas.url());
  }

  @Override
  public void isAsAfter(Step step, String steps) {
    var seen = record.seen();
    assertThat(seen.isEmpty() ? "gone" : "there").as("%s after %s", kind, steps).isEqualTo(step.value("gone").equals("TRUE") ? "gone" : "there");
    seen.ifPresent(seenOf.computeIfAbsent(step.rows("record").get(0), version -> new HashSet<>())::add);
    Set<String> lines = lines();
    List<Set<String>> versions = step.rows("archive").stream().map(seenOf::get).toList();
    assertThat(versions).as("%s that the archive lacks after %s", kind, steps).allSatisfy(each -> assertThat(lines).containsAnyElementsOf(each));
    assertThat(lines).as("%s in the archive after %s", kind, steps).isSubsetOf(versions.stream().flatMap(Set::stream).toList());
  }

  /** Of the files that count: those whose digest is noted. */
  private Set<String> lines() {
    Set<String> lines = new HashSet<>();
    if (!Files.exists(folder)) {
      return lines;
    }
    try (Stream<Path> days = Files.list(folder)) {
      for (Path sums : days.map(day -> day.resolve("SHA256SUMS")).filter(Files::exists).toList()) {
        // The logs file beside a jobs file has attempts, not records.
        for (String sum : Files.readAllLines(sums).stream().filter(line -> !line.contains("  logs-v1-")).toList()) {
          try (InputStream file = new GZIPInputStream(Files.newInputStream(sums.resolveSibling(sum.split("  ")[1])))) {
            for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
              lines.add(record.seenIn(JSON.readTree(line)));
            }
          }
        }
      }
      return lines;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}

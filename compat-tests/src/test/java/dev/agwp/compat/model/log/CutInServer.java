package dev.agwp.compat.model.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.model.Spy;
import dev.agwp.compat.model.Step;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveLines;
import dev.agwp.server.audit.VerifyLog;
import dev.agwp.server.retention.CutLog;
import dev.agwp.server.retention.Retention;
import dev.agwp.spec.audit.CheckpointKey;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A behaviour of {@code CutBehaviours.tla}. Replicas remove, and verify reads, one event at a time; a replica reads all of its file at once. */
final class CutInServer implements InServer.Played {
  private static final String REMOVE = "removeCut";
  private static final String NOTE = "noteCut";
  private static final String EVENTS = "events";
  private static final String CUT = "cut";
  private static final String PEM = "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n";

  private final InServer server;
  private final long events;
  private final Archive archive;
  private final CheckpointKey key;
  private final Map<String, Held> replicas = new HashMap<>();
  /** One that believes the signed checkpoint, and one that reads the archive. */
  private final Map<VerifyLog, Held> verifiers = new HashMap<>();

  CutInServer(InServer server, long events, Path folder) throws Exception {
    this.server = server;
    this.events = events;
    archive = Archive.in(folder);
    byte[] secret = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
    key = CheckpointKey.ofPrivate(PEM.formatted("PRIVATE KEY", Base64.getEncoder().encodeToString(secret)));
    LongStream.rangeClosed(1, events).forEach(server::write);
    server.seal(false);
    for (Archive read : new Archive[] {null, archive}) {
      VerifyLog verify = new VerifyLog(server.database(), List.of(), (seq, of) -> {}, List.of(key), read);
      verifiers.put(verify, new Held(verify::run).with(oneAtATime(EVENTS)));
      assertThat(verifiers.get(verify).runTo(EVENTS, CUT)).isEqualTo(CUT);
    }
  }

  private static Spy.Around oneAtATime(String limited) {
    return (statement, arguments, real) -> {
      if (statement.equals(limited)) {
        arguments[1] = 1;
      }
      return real.call();
    };
  }

  @Override
  public void take(Step step) throws Exception {
    if (step.by().equals("verify")) {
      verify(step);
    } else {
      turn(step, replicas.get(step.by()));
    }
    isAsAfter(step);
  }

  private void turn(Step step, Held replica) throws Exception {
    switch (step.call()) {
      case "begin" -> {
        Retention forADay = new Retention(null, null, null, null, null, null, Duration.ofDays(1), null);
        CutLog log = new CutLog(server.database(), forADay, key, List.of(), archive);
        replicas.put(step.by(), new Held(() -> Spy.call(log, "cutSome", Instant.ofEpochMilli(step.of()))).with(oneAtATime(REMOVE)));
        goesOnTo(REMOVE, replicas.get(step.by()));
      }
      case "remove" -> goesOnTo(REMOVE, replica);
      case "read" -> {
        if (step.answer().equals("first")) {
          goesOnTo(EVENTS, replica);
          assertThat(replica.runTo(Held.CLOSED)).isEqualTo(Held.CLOSED);
        }
      }
      case "keep" -> goesOnTo(NOTE, replica);
      case "note cut" -> goesOnTo(step.answer().equals("noted") ? REMOVE : Held.END, replica);
      case "end" -> assertThat(String.valueOf(replica.finish()))
          .matches(step.answer().equals("gap") ? ".*a server truncated the audit log after event.*" : "true|false");
      case "dies" -> replica.kill();
      default -> throw new IllegalArgumentException(step.call());
    }
    if (step.call().equals("note cut") && !step.answer().equals("noted")) {
      assertThat(replica.finish()).as("whether it has cut").isEqualTo(false);
    }
  }

  private static void goesOnTo(String next, Held replica) throws InterruptedException {
    assertThat(replica.runTo(REMOVE, EVENTS, NOTE)).as("what it does next").isEqualTo(next);
  }

  private void verify(Step step) throws Exception {
    for (Map.Entry<VerifyLog, Held> each : verifiers.entrySet()) {
      assertThat(each.getValue().runTo(EVENTS, CUT)).as("what verify does next").isEqualTo(switch (step.answer()) {
        case "reading" -> EVENTS;
        case "missing", "to the cut" -> CUT;
        default -> Held.END;
      });
      // The verdict that it would give now tells how far it has come.
      assertThat(((VerifyLog.Verdict) Spy.call(each.getKey(), "found", null, null)).events()).as("events verified").isEqualTo(step.of());
      if (step.answer().equals("intact")) {
        assertThat(each.getValue().finish()).isEqualTo(new VerifyLog.Verdict(events, null, null));
      }
    }
  }

  private void isAsAfter(Step step) throws Exception {
    assertThat(server.column("select seq from audit_event order by seq")).as("log")
        .isEqualTo(LongStream.rangeClosed(InServer.numbers(step, "removed").get(0) + 1, events).boxed().toList());
    assertThat(server.column("select coalesce(max(seq), 0) from audit_cut")).as("cut").isEqualTo(InServer.numbers(step, "cut"));
    List<Long> ends = InServer.numbers(step, "files");
    assertThat(files()).as("archive").containsExactlyInAnyOrderElementsOf(IntStream.range(0, ends.size() / 2)
        .mapToObj(file -> LongStream.rangeClosed(ends.get(2 * file) + 1, ends.get(2 * file + 1)).boxed().toList()).toList());
  }

  /** The events in each. */
  private Set<List<Long>> files() throws IOException {
    Set<List<Long>> files = new HashSet<>();
    for (Path file : archive.files("audit-")) {
      List<Long> kept = new ArrayList<>();
      try (ArchiveLines lines = new ArchiveLines(file)) {
        for (JsonNode line = lines.next(); line != null; line = lines.next()) {
          kept.add(InServer.number(line.get("preimage").binaryValue()));
        }
      }
      files.add(kept);
    }
    return files;
  }

  @Override
  public void end() throws InterruptedException {
    for (Held each : replicas.values()) {
      each.kill();
    }
    for (Held each : verifiers.values()) {
      each.kill();
    }
  }
}

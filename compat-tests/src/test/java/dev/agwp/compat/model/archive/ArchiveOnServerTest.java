package dev.agwp.compat.model.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.compat.Postgres;
import dev.agwp.compat.faults.cluster.PatchedServer;
import dev.agwp.compat.faults.cluster.PatchedServer.Patch;
import dev.agwp.compat.model.Backstage;
import dev.agwp.compat.model.Step;
import dev.agwp.compat.model.Tlc;
import dev.agwp.compat.model.archive.ArchiveOnServer.Replicas;
import dev.agwp.compat.model.archive.ArchivedRecord.Kind;
import dev.agwp.testing.Thorough;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Behaviours of {@code spec/model/Archive.tla} are played on the retention of a server, with a job, a lease and an integration as the record. */
@Thorough
final class ArchiveOnServerTest {
  private static final int BEHAVIOURS = 400;
  private static final int PLAYED_IN_FULL = Thorough.ASKED ? 30 : 0;
  private static final int STEPS_MAX = 40;
  private static final String RETENTION = "dev/agwp/server/retention/";

  private static List<List<Step>> behaviours;

  @TempDir
  private Path folder;

  @BeforeAll
  static void behave() {
    behaviours = behaviours();
  }

  /** The shortest way to each situation that is not on the way to another; with {@link Thorough} whole behaviours too. */
  private static List<List<Step>> behaviours(String... constants) {
    List<List<Step>> all = Tlc.behaviours("ArchiveBehaviours", "ArchiveBehaviours", BEHAVIOURS, STEPS_MAX, constants);
    Map<String, List<Step>> shortest = new TreeMap<>();
    for (List<Step> steps : all) {
      for (int i = 1; i < steps.size(); i++) {
        shortest.merge(situation(steps.get(i - 1), steps.get(i)), steps.subList(0, i + 1), (one, other) -> other.size() < one.size() ? other : one);
      }
    }
    List<List<Step>> played = new ArrayList<>();
    for (List<Step> way : shortest.values().stream().sorted(Comparator.comparing(steps -> -steps.size())).toList()) {
      if (!situations(played).contains(situation(way.get(way.size() - 2), way.get(way.size() - 1)))) {
        played.add(way);
      }
    }
    played.addAll(all.subList(0, PLAYED_IN_FULL));
    return played;
  }

  private static List<String> situations(List<List<Step>> all) {
    return all.stream().flatMap(steps -> IntStream.range(1, steps.size()).mapToObj(i -> situation(steps.get(i - 1), steps.get(i)))).toList();
  }

  /** What a replica does to a record that is how. */
  private static String situation(Step before, Step step) {
    if (!List.of("find", "write", "remove").contains(step.call())) {
      return step.call().equals("give up") ? "give up when " + turn(before, step, "at") : step.call();
    }
    Map<String, String> record = before.rows("record").get(0);
    int endedAt = Integer.parseInt(record.get("endedAt"));
    String how = before.value("gone").equals("TRUE") ? "is gone" : record.get("ended").equals("FALSE") ? "lives"
        : endedAt < Integer.parseInt(turn(before, step, "before")) ? "is old"
        : endedAt < Integer.parseInt(before.value("now")) ? "got old since the turn began" : "has just ended";
    return step.call() + " what " + how;
  }

  private static String turn(Step before, Step step, String field) {
    Matcher value = Pattern.compile("(?s)" + step.by() + " \\|->.*?\\b" + field + " \\|-> \"?(\\w+)").matcher(before.value("turns"));
    return value.results().findFirst().orElseThrow().group(1);
  }

  @Test
  void retention_on_sqlite_archives_and_removes_what_the_model_says() throws SQLException {
    new Replicas(Backstage.ofThisBuild(), sqlite(), folder).play(behaviours, Kind.values());
  }

  @Test
  void retention_on_postgresql_archives_and_removes_what_the_model_says() throws SQLException {
    new Replicas(Backstage.ofThisBuild(), Postgres.emptyDatabase(), folder).play(behaviours, Kind.values());
  }

  @Test
  void what_is_played_has_each_step_of_a_turn_meet_the_record_in_each_of_its_states() {
    for (String call : List.of("find", "write", "remove")) {
      assertThat(situations(behaviours)).containsAll(
          Stream.of("is gone", "lives", "is old", "got old since the turn began", "has just ended").map(how -> call + " what " + how).toList());
    }
    assertThat(situations(behaviours)).contains("give up when found", "give up when written", "give up when kept");
  }

  @Test
  void a_record_that_got_old_since_the_turn_began_stays_and_a_model_in_which_it_goes_is_found_out() {
    assertThatThrownBy(() -> new Replicas(Backstage.ofThisBuild(), sqlite(), folder).play(behaviours("OneTime = FALSE"), Kind.LEASE))
        .isInstanceOf(AssertionError.class).hasMessageContainingAll("remove -> idle]]", "expected: \"gone\"");
  }

  @ParameterizedTest
  @MethodSource("lostGuards")
  void a_server_that_lacks_a_guard_of_the_archive_is_found_out(Kind kind, Patch patch, String told) {
    try (Backstage broken = new Backstage(PatchedServer.jar(List.of(patch), folder))) {
      assertThatThrownBy(() -> new Replicas(broken, sqlite(), folder).play(behaviours, kind)).isInstanceOf(AssertionError.class)
          .hasMessageContaining(told);
    }
  }

  static Stream<Arguments> lostGuards() {
    String mapper = RETENTION + "RetentionMapper.xml";
    String leaseIsOld = "and coalesce(ended_at, expires_at) &lt;= ";
    String byTheClock = "<include refid=\"dialect.now_ms\"/> - " + HeldReplica.KEPT_MS;
    String stays = "expected: \"there\"";
    return Stream.of(
        Arguments.of(Kind.LEASE, new Patch(mapper, leaseIsOld + "#{endedUntil}", leaseIsOld + byTheClock), stays),
        Arguments.of(Kind.JOB, new Patch(mapper, "and finished_at &lt;= #{shelf.endedUntil}", ""), stays),
        Arguments.of(Kind.INTEGRATION, new Patch(RETENTION + "OldIntegrations.java", "removed = after(tx, 0)", "removed = old.stream()"), stays),
        Arguments.of(Kind.JOB, new Patch(RETENTION + "EndedJobs.java", "file.lines() > 0", "file.lines() > 1"), "that the archive lacks"));
  }

  private String sqlite() {
    return "jdbc:sqlite:" + folder.resolve("agwp.db");
  }
}

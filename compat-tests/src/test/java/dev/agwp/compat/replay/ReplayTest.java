package dev.agwp.compat.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.Postgres;
import dev.agwp.compat.Releases;
import dev.agwp.compat.faults.cluster.PatchedServer;
import dev.agwp.compat.faults.cluster.PatchedServer.Patch;
import dev.agwp.compat.replay.answers.Difference;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.spec.Contract.Operation;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Extended;
import dev.agwp.testing.IntendedBreaks;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays the requests that the newest release recorded. The current server must give the same responses, which may have more fields. */
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
final class ReplayTest {
  private static final Path TODAY = Releases.serverJar(Releases.CURRENT);
  private static final String RELEASE = Releases.newest();
  private static final Patch UNDONE_ONCE = new Patch("dev/agwp/server/storage/PooledDatabase.java", "Transaction transaction = new",
      "work.apply(new Transaction(session, tables).begun(wait)); session.rollback(true); Transaction transaction = new");
  private static final Patch EACH_ALONE = new Patch("dev/agwp/server/job/write/BatchWriter.java", "BYTES_MAX = 64 * 1024", "BYTES_MAX = -1");

  private final Corpus corpus = Corpus.read(RELEASE);

  @TempDir
  private Path folder;

  @Test
  void responses_on_sqlite_differ_only_by_intended_breaks() {
    String url = "jdbc:sqlite:" + folder.resolve("agwp.db");
    try (HostedServer server = HostedServer.start(url)) {
      assertThat(IntendedBreaks.read().failures("replay", RELEASE, differences(url, server.uri(), name -> true))).isEmpty();
    }
  }

  @Test
  @CiTier
  @Extended
  void responses_on_postgresql_differ_only_by_intended_breaks() {
    // Validation does not depend on the database, so the CI tier skips the conversations that vary one operation's input.
    Set<String> operations = corpus.contract().operations().stream().map(Operation::id).collect(Collectors.toSet());
    Predicate<String> selected = name -> Thorough.ASKED || !operations.contains(name.split("\\.")[1]);
    String url = Postgres.emptyDatabase();
    try (HostedServer server = HostedServer.start(url)) {
      assertThat(IntendedBreaks.read().unintended("replay", RELEASE, differences(url, server.uri(), selected))).isEmpty();
    }
  }

  /** ADR-0071. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Thorough
  void responses_are_the_same_if_every_transaction_is_rolled_back_once(boolean isEachAlone) throws IOException {
    Path jar = PatchedServer.jar(isEachAlone ? List.of(UNDONE_ONCE, EACH_ALONE) : List.of(UNDONE_ONCE), folder);
    String url = "jdbc:sqlite:" + folder.resolve("agwp.db");
    try (ServerProcess server = ServerProcess.start(jar, url, Releases.serverOptions(Releases.CURRENT))) {
      assertThat(IntendedBreaks.read().unintended("replay", RELEASE, differences(url, server.uri(), name -> true))).isEmpty();
    }
  }

  private List<String> differences(String url, URI server, Predicate<String> conversations) {
    return new Replay(corpus.contract(), TODAY, url, server).compare(corpus, conversations).stream().filter(each -> !isVersionOfServer(each))
        .map(Difference::toString).toList();
  }

  private static boolean isVersionOfServer(Difference difference) {
    return difference.exchange().request().path().equals("/") && difference.place().equals("body.version")
        && difference.is().equals('"' + Releases.contract(Releases.CURRENT).version() + '"');
  }
}

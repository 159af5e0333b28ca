package dev.agwp.compat.replay;

import dev.agwp.compat.Postgres;
import dev.agwp.compat.Release;
import dev.agwp.compat.Releases;
import dev.agwp.compat.replay.answers.Difference;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.spec.Contract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Has the conversations of the newest release with its server, unless they are recorded, and freezes what it answers. They are had once more on
 * PostgreSQL, with the answers compared, so that nothing is frozen that chance decides.
 */
public final class RecordConversations {
  private static final Path TODAY = Releases.serverJar(Releases.CURRENT);

  private RecordConversations() {}

  /** No arguments: the folder is that of the module. */
  public static void main(String[] args) throws IOException {
    String release = Releases.newest();
    if (!Files.exists(Corpus.file(release))) {
      Corpus corpus = record(release);
      corpus.freeze();
      System.out.println("Wrote " + corpus.exchanges().size() + " exchanges of " + release + " to " + Corpus.file(release));
    }
  }

  private static Corpus record(String release) throws IOException {
    // A release that is being cut has no commit yet: its server is the one of this build.
    Path jar = release.equals(Contract.load().version()) && !Release.isCommitted(release) ? TODAY : Releases.serverJar(release);
    Corpus questions = Corpus.written(release, Releases.contract(release));
    Path folder = Files.createTempDirectory("agwp-conversations");
    String sqlite = "jdbc:sqlite:" + folder.resolve("agwp.db");
    Corpus answered;
    try (ServerProcess server = ServerProcess.start(jar, sqlite, Releases.serverOptions(release))) {
      answered = new Corpus(release, questions.contract(),
          new Replay(questions.contract(), jar, sqlite, server.uri()).record(questions));
    }
    String url = Postgres.emptyDatabase();
    try (ServerProcess server = ServerProcess.start(jar, url, Releases.serverOptions(release))) {
      List<Difference> byChance = new Replay(questions.contract(), jar, url, server.uri()).compare(answered, name -> true);
      if (!byChance.isEmpty()) {
        throw new IllegalStateException("release " + release + " answers otherwise when it is asked again:\n"
            + String.join("\n", byChance.stream().map(Difference::toString).toList()));
      }
    }
    return answered;
  }
}

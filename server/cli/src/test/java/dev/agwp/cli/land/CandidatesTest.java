package dev.agwp.cli.land;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.checks.git.GitCommit;
import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commit that {@code agwp land} builds from the branches {@code change} and {@code main} of a real repository. */
@CiTier
final class CandidatesTest {
  private static final String PRESENT = "already landed";

  private final Path repository;

  CandidatesTest(@TempDir Path repository) {
    Command.installed("git", "git");
    this.repository = repository;
    shell("""
        git init -q -b main && git config user.name Ada && git config user.email ada@example.com
        echo old > a && echo old > b && git add . && git commit -qm First && git checkout -qb change
        echo new > a && git commit -qam A && echo new > b && git commit -qam B && git checkout -q main
        """);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      MERGE  | git merge --no-ff change; git revert -m 1 HEAD                          | a, b
      SQUASH | git merge --no-ff change; git revert change~                            | a
      REBASE | git merge change; git revert HEAD                                       | b
      MERGE  | git merge change; git revert HEAD; echo other > b; git commit -am Edit  | b
      REBASE | git cherry-pick -x ..change; git revert -n HEAD HEAD~; git commit -m Revert; echo other > a; git commit -am Edit | b
      """)
  void reverted_change_is_not_reported_as_landed(String strategy, String history, String files) {
    shell(history);

    assertThat(build(strategy)).contains("no longer has it in " + files + ".");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      MERGE  | git merge --no-ff change; git revert -m 1 HEAD; git revert HEAD
      MERGE  | git merge --no-ff change; echo other > a; git commit -am Edit
      MERGE  | echo other > a; git commit -am Edit; git merge -X ours change
      REBASE | git cherry-pick -x ..change; echo other > a; git commit -am Edit
      """)
  void change_that_was_edited_or_restored_has_landed(String strategy, String history) {
    shell(history);

    assertThat(build(strategy)).isEqualTo(PRESENT);
  }

  @Test
  void squash_credits_every_other_author_once() {
    shell("""
        git checkout -q change
        git commit --allow-empty --author 'Bo Öz <bo@example.com>' -m C -m 'Co-authored-by: Cy <cy@example.com>'
        git commit --allow-empty --author 'Bo Öz <bo@example.com>' -m D -m 'Co-authored-by: Di <di@example.com>'
        """.replace("Ö", "'\"$(printf '\\303\\226')\"'"));

    for (String commit : List.of(build("SQUASH"), build("SQUASH", "Add all"))) {
      assertThat(shell("git log -1 --format='%an%n%(trailers:key=Co-authored-by,valueonly)' " + commit).lines())
          .containsExactlyInAnyOrder("Ada", "Bo Öz <bo@example.com>", "Cy <cy@example.com>", "Di <di@example.com>");
    }
  }

  /** Git runs in the working directory, so the candidate is built in another process. */
  private String build(String... arguments) {
    List<String> java = Command.java("-cp", System.getProperty("java.class.path"), Builder.class.getName());
    return Command.run(repository, Stream.concat(java.stream(), Stream.of(arguments)).toList()).orThrow().strip();
  }

  private String shell(String script) {
    return Command.run(repository, List.of("sh", "-ec", "export GIT_EDITOR=true; " + script)).orThrow().strip();
  }

  static final class Builder {
    private Builder() {}

    public static void main(String[] arguments) throws ConflictException {
      Optional<String> message = Stream.of(arguments).skip(1).findFirst();
      Candidates candidates = new Candidates(GitCommit.resolve("change"), Candidates.Strategy.valueOf(arguments[0]), message);
      try {
        System.out.println(candidates.onto(GitCommit.resolve("main")).map(GitCommit::id).orElse(PRESENT));
      } catch (InvalidInputException rejected) {
        System.out.println(rejected.getMessage());
      }
    }
  }
}

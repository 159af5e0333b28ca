package dev.agwp.compat.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.Releases;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The current commands read the files that users keep outside the database: archives, gate statements and git notes. */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class StoredFilesTest {
  @TempDir
  private Path directory;

  static Stream<FrozenData> archives() {
    return FrozenData.sqliteFrom(FrozenData.DEPENDENCIES);
  }

  static Stream<FrozenData> statements() {
    return FrozenData.sqliteFrom(FrozenData.LOGS);
  }

  static Stream<FrozenData> notes() {
    return FrozenData.sqliteFrom(FrozenData.STEPS);
  }

  @ParameterizedTest
  @MethodSource("archives")
  void signed_attestation_in_archive_verifies(FrozenData data) throws IOException {
    String jobId = data.recording().required("jobs").required("signed-passed").asText();

    String output = ServerProcess.command("attestation", "verify", files(data.archive(), "jobs").get(0).toString(), "--key",
        data.writeValue("public_key", directory), "--job", jobId, "--subject", "sha256:" + "ab".repeat(32), "--passed").orThrow();

    assertThat(output).contains("verified", jobId);
  }

  /** No command reads most kinds of lines, so users' own programs do. Those programs must find the same fields in a new archive. */
  @ParameterizedTest
  @MethodSource("archives")
  void new_archive_repeats_every_line_of_frozen_archive(FrozenData data) throws IOException, SQLException {
    Path archive = directory.resolve("archive");
    String databaseUrl = data.restore(directory);
    ServerProcess.command("migrate", "--db", databaseUrl).orThrow();

    ServerProcess.command("archive", archive.toString(), "--db", databaseUrl).orThrow();

    List<String> kinds = data.schema() >= FrozenData.STEPS ? List.of("jobs", "logs", "steps", "artifacts")
        : data.schema() >= FrozenData.LOGS ? List.of("jobs", "logs") : List.of("jobs");
    for (String kind : kinds) {
      List<JsonNode> current = lines(archive, kind);
      assertThat(lines(data.archive(), kind)).as(kind).isNotEmpty().allSatisfy(frozen -> assertThat(current)
          .filteredOn(line -> line.required("job_id").equals(frozen.required("job_id")))
          .anySatisfy(line -> assertThat(JsonDifferences.between(kind, frozen, line)).isEmpty()));
    }
  }

  @ParameterizedTest
  @MethodSource("statements")
  void gate_statements_verify(FrozenData data) throws IOException {
    assertThat(verify(data, data.directory().resolve("proof").toString())).contains("Verified: every check passed for commit");
  }

  @ParameterizedTest
  @MethodSource("notes")
  void git_notes_verify(FrozenData data) throws IOException {
    assertThat(verify(data, "--notes", "HEAD")).contains("Verified: every check passed for commit");
  }

  /** Runs {@code agwp verify} in a clone of the frozen repository. */
  private String verify(FrozenData data, String... source) throws IOException {
    Command.run(directory, List.of("git", "clone", "--quiet", "--mirror", data.directory().resolve("repository.bundle").toString(), ".git"))
        .orThrow();
    Command.run(directory, List.of("git", "config", "core.bare", "false")).orThrow();
    List<String> command = new ArrayList<>(Command.java("-cp", Releases.serverJar(Releases.CURRENT).toAbsolutePath().toString(),
        "dev.agwp.cli.Agwp", "verify", "--checks", "main:checks.yaml", "--allow-unsandboxed", "--key",
        data.writeValue("public_key", directory)));
    command.addAll(List.of(source));
    return Command.run(directory, command).orThrow();
  }

  private static List<JsonNode> lines(Path archive, String kind) throws IOException {
    return files(archive, kind).stream().flatMap(file -> new String(FrozenData.gunzip(file), UTF_8).lines()).map(ApiClient::parse).toList();
  }

  /** Oldest first. */
  private static List<Path> files(Path archive, String kind) throws IOException {
    try (Stream<Path> files = Files.walk(archive)) {
      return files.filter(file -> file.getFileName().toString().startsWith(kind + "-v1-")).sorted().toList();
    }
  }
}

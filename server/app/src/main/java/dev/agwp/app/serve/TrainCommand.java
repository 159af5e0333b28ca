package dev.agwp.app.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.checks.git.Git;
import dev.agwp.cli.Agwp;
import dev.agwp.cli.gate.local.LocalServer;
import dev.agwp.cli.gate.local.LocalServices;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.Attestation;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.CompleteJobRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.HeartbeatJobRequest;
import dev.agwp.sdk.model.JobOutcome;
import dev.agwp.sdk.worker.process.TemporaryDirectory;
import dev.agwp.spec.text.InvalidInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code agwp-server train}: the training run of a class-data archive or an AOT cache (ADR-0046). */
@Command(
    name = "train",
    mixinStandardHelpOptions = true,
    description = "Runs a short workload from which the JVM can record a class archive for faster start-up. Uses a free port and a temporary SQLite "
        + "file, never your database.",
    footer = {
        "",
        "The launcher bin/agwp-server records and uses the archive. With the jar alone:",
        "  java -Xlog:disable -XX:ArchiveClassesAtExit=agwp.jsa -jar agwp-server.jar train",
        "  java -XX:SharedArchiveFile=agwp.jsa -jar agwp-server.jar serve",
        "",
        "On JDK 25 and later, -XX:AOTCacheOutput=agwp.jsa records more.",
        "Exit status: 0 success, 1 failure, 2 usage error."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class TrainCommand implements Callable<Integer> {
  private static final int JOBS = 20;
  private static final String STATEMENT = """
      {"_type": "https://in-toto.io/Statement/v1", "subject": [{"digest": {"sha256": "%s"}}], "predicateType": "urn:agwp:training"}"""
      .formatted("0".repeat(64));

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter err = command.commandLine().getErr();
    try (TemporaryDirectory repository = new TemporaryDirectory("agwp-train", err::println)) {
      Path state = Files.createDirectory(repository.path().resolve("agwp"));
      try (LocalServices services = new LocalServices(state); AgwpClient client = services.client()) {
        for (int i = 0; i < JOBS; i++) {
          runJob(client);
        }
        try {
          runGate(services, repository.path(), state);
        } catch (InvalidInputException | IllegalArgumentException failed) {
          err.println("Skipped the local gate, which needs git and bash: " + failed.getMessage());
        }
      }
      command.commandLine().getOut().println("Trained with " + JOBS + " jobs");
      return CommandLine.ExitCode.OK;
    } catch (IOException failed) {
      err.println("Could not train (requires a free port on 127.0.0.1 and a writable temporary directory): " + failed);
      return CommandLine.ExitCode.SOFTWARE;
    }
  }

  private static void runJob(AgwpClient client) {
    String id = client.enqueueJob(new EnqueueJobRequest().queue("training").payload(Map.of("path", "README.md"))).getJobId();
    client.claimJob(new ClaimJobRequest().worker("trainer").queues(List.of("training")));
    client.heartbeatJob(id, new HeartbeatJobRequest().worker("trainer").fencingToken(1L));
    client.completeJob(id, new CompleteJobRequest().worker("trainer").fencingToken(1L).outcome(JobOutcome.PASSED)
        .attestation(new Attestation().mediaType("application/vnd.in-toto+json").body(STATEMENT.getBytes(UTF_8))));
  }

  /** Uses {@code --server}, because {@code --local} would gate the repository of the working directory. */
  private static void runGate(LocalServices services, Path repository, Path state) throws IOException, InterruptedException {
    git(repository, "", "init", "--bare");
    git(repository, "commit refs/heads/main\ncommitter Training <training@example.com> 0 +0000\ndata 0\n", "fast-import");
    String commit = git(repository, "", "rev-parse", "main");
    Path checks = Files.writeString(state.resolve("checks.yaml"), "checks: {unit: {run: echo passed, checkout: [no-submodules, no-lfs]}}");
    services.startWorker(List.of("--queue=checks", "--sandbox=none", "--inherit-env"), line -> {});
    StringWriter output = new StringWriter();
    if (new CommandLine(Agwp.class).setOut(new PrintWriter(output)).setErr(new PrintWriter(output)).execute("gate", "--server=" + services.uri(),
        "--token-file=" + state.resolve(LocalServer.TOKEN), "--commit=" + commit, "--timeout=2m", checks.toString()) != 0) {
      throw new InvalidInputException(output.toString().strip());
    }
  }

  private static String git(Path repository, String input, String... arguments) {
    return Git.run(Map.of("GIT_DIR", repository.toString()), input.getBytes(UTF_8), arguments).orThrow("create a repository");
  }
}

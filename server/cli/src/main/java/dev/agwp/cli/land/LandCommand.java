package dev.agwp.cli.land;

import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.ChecksSource;
import dev.agwp.checks.git.CommitContext;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.git.GitRemote;
import dev.agwp.checks.git.WorkTree;
import dev.agwp.checks.verify.Verifier;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.gate.GateCommand;
import dev.agwp.cli.gate.ReuseOptions;
import dev.agwp.cli.gate.StopRequest;
import dev.agwp.cli.gate.report.GateDisplay;
import dev.agwp.cli.verify.TrustOptions;
import dev.agwp.sdk.worker.DurationOption;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp land}. */
@Command(name = "land", exitCodeOnExecutionException = GateCommand.NO_DECISION,
    description = {"Merges a change into a branch if the result passes that branch's checks, and its own new or changed ones.",
        "It waits for its turn, gates the merged commit, verifies the statements, stores them in git notes and pushes. It changes neither your work "
            + "tree nor your index or branches, and never overwrites a commit."},
    footer = {"", "Exit status: 0 landed, 1 a check failed or the change conflicts, 2 no decision."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class LandCommand extends RemoteCommand {
  @Parameters(paramLabel = "REVISION", arity = "0..1", defaultValue = "HEAD", description = "The change (default: ${DEFAULT-VALUE}).")
  private String revision;

  @Option(names = "--onto", required = true, paramLabel = "BRANCH", description = "The branch of the remote to land on.")
  private String onto;

  @Option(names = "--remote", paramLabel = "REMOTE", defaultValue = "origin",
      description = "The name or URL of the repository that workers check out (default: ${DEFAULT-VALUE}).")
  private String remote;

  @Option(names = "--rebase", description = "Replay the change's commits instead of merging them.")
  private boolean rebase;

  @Option(names = "--squash", description = "Combine the change's commits into one instead of merging them.")
  private boolean squash;

  @Option(names = {"-m", "--message"}, paramLabel = "TEXT",
      description = "The message of the merge or squash commit (default: from the change's commits).")
  private Optional<String> message = Optional.empty();

  @Option(names = "--checks", paramLabel = "PATH", defaultValue = ChecksSource.DEFAULT_PATH,
      description = "The path of the checks file in the target branch and in the change (default: ${DEFAULT-VALUE}).")
  private String checksPath;

  @Mixin
  private TrustOptions trust;

  @Mixin
  private ReuseOptions reuse;

  @Option(names = "--max-tries", paramLabel = "N", defaultValue = "5",
      description = "How often to gate the change if the branch keeps moving, 1 or more (default: ${DEFAULT-VALUE}).")
  private int maxTries;

  @Option(names = "--timeout", paramLabel = "DURATION", converter = DurationOption.class,
      description = "How long to wait in all, such as 2h (default: no timeout).")
  private Optional<Duration> timeout = Optional.empty();

  @Option(names = "--lease", paramLabel = "DURATION", converter = DurationOption.class, defaultValue = "60s",
      description = "How long others wait for this command if it is killed or suspended, 1s to 1d (default: ${DEFAULT-VALUE}).")
  private Duration lease;

  @Option(names = "--candidate-prefix", paramLabel = "REF", defaultValue = "refs/agwp/candidates/",
      description = "Where the remote holds the commit while it is gated. Use refs/heads/agwp/ if it accepts only branches "
          + "(default: ${DEFAULT-VALUE}).")
  private String candidatePrefix;

  @Option(names = "--json", description = "Print the result as one JSON object. Progress goes to standard error.")
  private boolean json;

  @Override
  protected int run(Server server) {
    if (rebase && (squash || message.isPresent())) {
      throw wrong("--rebase cannot be combined with --squash or --message");
    }
    if (maxTries < 1 || lease.toSeconds() < 1) {
      throw wrong("--max-tries must be 1 or more, and --lease 1s or more");
    }
    Verifier verifier = trust.verifier(reuse.maxAge());
    StopRequest stop = new StopRequest(timeout, GateCommand.NO_DECISION);
    int status = GateCommand.NO_DECISION;
    try {
      GitCommit change = GitCommit.resolve(revision);
      LandResult result = land(server, change, verifier, stop);
      out().println(json ? Json.line(result.json(change, onto)) : DisplayText.printable(result.summary()));
      status = result.status().exitStatus();
    } catch (InvalidInputException invalid) {
      err().println(invalid.getMessage());
    } finally {
      out().flush();
      stop.finish(status);
    }
    return status;
  }

  private LandResult land(Server server, GitCommit change, Verifier verifier, StopRequest stop) {
    Function<List<Check>, GateDisplay> displays = checks -> GateCommand.display(command(), json, checks);
    if (WorkTree.differsFrom(change, false)) {
      displays.apply(List.of()).message("The work tree has uncommitted changes, which will not land.");
    }
    TargetBranch target = new TargetBranch(new GitRemote(remote), onto.replaceFirst("^refs/heads/", ""));
    Candidates.Strategy strategy = rebase ? Candidates.Strategy.REBASE : squash ? Candidates.Strategy.SQUASH : Candidates.Strategy.MERGE;
    Landing.Settings settings =
        new Landing.Settings(new Candidates(change, strategy, message), CommitContext.of(change, revision), target, checksPath,
            candidatePrefix, verifier, reuse.maxAge(), maxTries);
    try (MergeQueue queue = new MergeQueue(server, target.remote().repositoryName(), target.name(), lease)) {
      LandResult result = new Landing(server, settings, queue, displays, stop).run();
      // An interrupt would otherwise abort the release of the leases.
      stop.disarm();
      return result;
    }
  }
}

package dev.agwp.cli.gate.local;

import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.ChecksFile;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.cli.gate.WorkTreeGuard;
import dev.agwp.spec.text.InvalidInputException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The options of {@code agwp gate --local}. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class LocalOptions {
  private static final List<String> DEPENDENT_OPTIONS = List.of("--dirty", "--concurrency", "--sandbox", "--worker-option");
  private static final int MIN_DEFAULT_CONCURRENCY = 4;

  @Option(names = "--local", description = "Run the checks on this machine, with your environment. Needs no server, worker or key, and implies "
      + "--rerun-failed.")
  private boolean enabled;

  @Option(names = "--dirty", description = "With --local, check a snapshot of the work tree, including new files that are not ignored.")
  private boolean dirty;

  @Option(names = "--concurrency", paramLabel = "N",
      description = "With --local, how many checks run concurrently, 1..1000 (default: the number of CPUs, and at least 4).")
  private Optional<Integer> concurrency = Optional.empty();

  @Option(names = "--sandbox", paramLabel = "KIND", defaultValue = "none",
      description = "With --local, isolate the checks as a worker does: bubblewrap, container or none (default: ${DEFAULT-VALUE}).")
  private String sandbox;

  @Option(names = "--worker-option", paramLabel = "OPTION",
      description = "With --local, pass an option to ag-worker, such as --worker-option=--mount=/opt/go. Repeatable.")
  private List<String> workerOptions = new ArrayList<>();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Rejects options that contradict each other. */
  public void validate() {
    ParseResult parsed = command.commandLine().getParseResult();
    (enabled ? List.of("--server", "--token-file") : DEPENDENT_OPTIONS).stream().filter(parsed::hasMatchedOption).findFirst().ifPresent(option -> {
      throw new ParameterException(command.commandLine(), option + (enabled ? " cannot be combined with --local" : " requires --local"));
    });
    if (dirty && parsed.hasMatchedOption("--commit")) {
      throw new ParameterException(command.commandLine(), "--dirty cannot be combined with --commit");
    }
  }

  public boolean isEnabled() {
    return enabled;
  }

  boolean isUnsandboxed() {
    return sandbox.equals("none");
  }

  public boolean isDirty() {
    return dirty;
  }

  /** Throws {@link InvalidInputException} if the checks of a local gate could read other files than those of the commit. */
  public void guardWorkTree(ChecksFile file, GitCommit commit) {
    if (enabled && isUnsandboxed()) {
      WorkTreeGuard.validate(file, commit, dirty);
    }
  }

  /** Returns the options that can change a check's result. */
  String conditions() {
    return " " + sandbox + " " + workerOptions;
  }

  /**
   * Returns the arguments of ag-worker that depend on these options and on the checks.
   *
   * @throws InvalidInputException if a check cannot run locally
   */
  List<String> workerArguments(ChecksFile file) {
    int slots = concurrency.orElse(Math.max(MIN_DEFAULT_CONCURRENCY, Runtime.getRuntime().availableProcessors()));
    Set<String> arguments = new LinkedHashSet<>(List.of("--sandbox=" + sandbox, "--concurrency=" + slots));
    if (isUnsandboxed()) {
      arguments.add("--inherit-env");
    }
    for (Check check : file.checks()) {
      if (!check.isRun()) {
        throw new InvalidInputException(
            file.location(check, "payload") + ": check " + check.name() + " has no run, so only its own worker can run it. "
                + "Give it a script, or gate without --local.");
      }
      arguments.add("--queue=" + check.queue());
      // In a sandbox, the commit must not choose which of the user's variables it reads, or what is pulled with the user's credentials.
      if (isUnsandboxed()) {
        RunSpec spec = RunSpec.of(check.payload());
        spec.secrets().stream().filter(System.getenv()::containsKey).forEach(name -> arguments.add("--secret=" + name));
        if (!spec.image().isEmpty()) {
          arguments.add("--allow-image=" + spec.image());
        }
      }
    }
    return Stream.concat(arguments.stream(), workerOptions.stream()).toList();
  }
}

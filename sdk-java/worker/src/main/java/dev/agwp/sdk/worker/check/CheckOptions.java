package dev.agwp.sdk.worker.check;

import static java.util.Objects.requireNonNull;

import dev.agwp.checks.run.RunSpec;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.worker.git.GitCheckout;
import dev.agwp.sdk.worker.process.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of {@code ag-worker --run-checks}. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
@NullMarked
public final class CheckOptions {
  private static final List<String> DEPENDENT_OPTIONS =
      List.of("--sandbox", "--image", "--allow-image", "--mount", "--cache", "--env", "--secret", "--share-network", "--inherit-env", "--toolchain",
          SeLinux.OPT_OUT);

  @Option(names = "--run-checks", description = "Run the run checks of agwp gate, each in a fresh checkout and sandbox, instead of COMMAND. Requires "
      + "--checkout.")
  private boolean enabled;

  @Option(names = "--sandbox", paramLabel = "KIND", defaultValue = "bubblewrap",
      description = "How checks are isolated: bubblewrap, container (Podman or Docker) or none (default: ${DEFAULT-VALUE}).")
  private String kind;

  @Option(names = "--image", paramLabel = "IMAGE", description = "The image for --sandbox container, which must have bash (default: none).")
  private Optional<String> image = Optional.empty();

  @Option(names = "--allow-image", paramLabel = "NAME",
      description = "Let checks name an image of this repository, or below this prefix, such as ghcr.io/acme, or this one NAME@sha256:HEX. Such "
          + "checks run with Podman or Docker, whatever --sandbox is. Repeatable (default: only --image).")
  private List<String> allowedImages = new ArrayList<>();

  @Option(names = "--mount", paramLabel = "SOURCE[:TARGET]", description = "Show this file or directory to checks, read-only. Repeatable.")
  private List<String> mounts = new ArrayList<>();

  @Option(names = "--cache", paramLabel = "SOURCE[:TARGET]",
      description = "Show this directory to checks. Each check can write to it, and its changes are discarded. Repeatable.")
  private List<String> caches = new ArrayList<>();

  @Option(names = "--env", paramLabel = "NAME[=VALUE]",
      description = "Give every check this variable, by default with the worker's value. Repeatable.")
  private List<String> variables = new ArrayList<>();

  @Option(names = "--secret", paramLabel = "NAME",
      description = "Offer this variable of the worker to checks that list it in secrets, and mask it in their output. Repeatable.")
  private List<String> secrets = new ArrayList<>();

  @Option(names = "--share-network", description = "Let checks with network access use the network of this machine or of the container engine, "
      + "instead of pasta. They can then reach this machine's ports, each other and a cloud's metadata service.")
  private boolean shareNetwork;

  @Option(names = SeLinux.OPT_OUT, description = "Run containers without SELinux confinement if a --mount or --cache lacks their label, and cannot "
      + "be relabelled (default: refuse to start).")
  private boolean allowUnconfined;

  @Option(names = "--inherit-env", description = "With --sandbox none, give checks the worker's whole environment and its home directory.")
  private boolean inheritEnvironment;

  @Option(names = "--toolchain", paramLabel = "NAME",
      description = "Identify the sandbox's tools by this name, which you change when they change. Gates reuse only results with the same toolchain "
          + "(default: a fingerprint of the image or the programs on PATH, the mounts and the --env names).")
  private Optional<String> toolchainName = Optional.empty();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /**
   * Returns whether {@code --run-checks} is set.
   *
   * @throws IllegalArgumentException if it is not, but an option that needs it is
   */
  public boolean isEnabled() {
    if (!enabled) {
      reject(DEPENDENT_OPTIONS, "requires --run-checks");
    }
    return enabled;
  }

  /**
   * Creates the runner, after a test of its sandbox.
   *
   * @param credentials the worker's key and token files
   * @param warnings receives messages for the operator
   * @param progressLines receives the reports of slow steps
   * @throws IllegalArgumentException if an option is invalid or the sandbox cannot start
   */
  public CheckRunner runner(GitCheckout checkout, Duration killGrace, List<Path> credentials, Consumer<String> warnings,
      Consumer<String> progressLines) throws InterruptedException {
    Map<String, String> offered = new LinkedHashMap<>();
    secrets.forEach(name -> offered.put(name, workerVariable("--secret", name)));
    validateSandbox();
    try {
      CheckSandboxes sandboxes = testedSandboxes(credentials, warnings, new Progress(progressLines));
      return new CheckRunner(checkout, sandboxes, toolchain(sandboxes.own().sandbox()), killGrace, offered, warnings);
    } catch (IOException failure) {
      String remedy = switch (kind) {
        case "none" -> "Install bash.";
        case "container" -> ContainerSandbox.REMEDY;
        default -> BubblewrapSandbox.REMEDY;
      };
      throw new IllegalArgumentException("The sandbox (" + kind + ") cannot start: " + failure.getMessage() + "\n" + remedy, failure);
    }
  }

  private Optional<Toolchain> toolchain(Sandbox sandbox) {
    if (!sandbox.isolates()) {
      return Optional.empty();
    }
    if (toolchainName.filter(String::isBlank).isPresent()) {
      throw new IllegalArgumentException("--toolchain is empty; specify a name that changes with the tools, or omit the option");
    }
    return Optional.of(new Toolchain(toolchainName, sandbox.image(), parseMounts(Map.of()),
        variables.stream().map(variable -> variable.split("=", 2)[0]).toList()));
  }

  private List<Mount> parseMounts(Map<Path, String> hidden) {
    return Stream.concat(mounts.stream().map(argument -> Mount.parse("--mount", argument, Mount.Mode.READ_ONLY, hidden)),
        caches.stream().map(argument -> Mount.parse("--cache", argument, Mount.Mode.OVERLAY, hidden))).toList();
  }

  private Map<String, String> environment(boolean inContainer) {
    Map<String, String> environment = new LinkedHashMap<>();
    if (inContainer) {
      // The image may lack the worker's locale.
      environment.put("LANG", "C.UTF-8");
    } else if (!inheritEnvironment) {
      environment.put("LANG", "C.UTF-8");
      System.getenv().forEach((name, value) -> {
        if (name.matches("LANG|LANGUAGE|LC_\\w+")) {
          environment.put(name, value);
        }
      });
    }
    for (String variable : variables) {
      String[] parts = variable.split("=", 2);
      environment.put(validName("--env", parts[0]), parts.length == 2 ? parts[1] : workerVariable("--env", parts[0]));
    }
    return environment;
  }

  /** Errors omit the argument, which may be a secret that the shell has expanded. */
  private static String validName(String option, String name) {
    if (!RunSpec.VARIABLE_NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(option + " needs the name of a variable, without $, that does not start with AGWP_");
    }
    return name;
  }

  private static String workerVariable(String option, String name) {
    String value = System.getenv(validName(option, name));
    if (value == null) {
      throw new IllegalArgumentException(
          option + (option.equals("--secret") ? " names a variable that" : " " + name) + " is not set; export it first");
    }
    if (value.contains("\uFFFD")) {
      throw new IllegalArgumentException(option + ": the value of " + name + " is not valid in this locale; set LC_ALL=C.UTF-8");
    }
    return value;
  }

  private void validateSandbox() {
    switch (kind) {
      case "none" -> reject(List.of("--image", "--share-network", "--toolchain"), "has no effect with --sandbox none");
      case "bubblewrap" -> reject(List.of("--image", "--inherit-env"), "has no effect with --sandbox bubblewrap");
      case "container" -> reject(List.of("--inherit-env"), "has no effect with --sandbox container");
      default -> throw new IllegalArgumentException("--sandbox must be bubblewrap, container or none, got " + kind);
    }
    if (kind.equals("none") && allowedImages.isEmpty()) {
      reject(List.of("--mount", "--cache"), "has no effect with --sandbox none");
    }
    if (kind.equals("container") && image.isEmpty()) {
      throw new IllegalArgumentException("--sandbox container requires --image");
    }
  }

  private CheckSandboxes testedSandboxes(List<Path> credentials, Consumer<String> warnings, Progress progress)
      throws IOException, InterruptedException {
    Map<String, String> environment = environment(image.isPresent());
    AllowedImages allowed = new AllowedImages(allowedImages);
    boolean unsandboxed = kind.equals("none");
    // Next to checks without a sandbox, a private network would protect nothing, and no statement counts as sandboxed.
    SandboxFactory factory = new SandboxFactory(parseMounts(hidden(credentials)), !shareNetwork && !unsandboxed, warnings, progress);
    Optional<String> engine = ContainerImage.findEngine();
    if (engine.isPresent() && (image.isPresent() || !allowedImages.isEmpty())) {
      factory.validateLabels(engine.get(), allowUnconfined);
    }
    Optional<ContainerImage> ownImage = image.isPresent() ? Optional.of(ContainerImage.obtain(image.get(), progress)) : Optional.empty();
    Sandbox sandbox;
    if (unsandboxed) {
      sandbox = SandboxProbe.test(new NoSandbox(inheritEnvironment), List.of(), false, warnings, progress);
    } else if (ownImage.isPresent()) {
      sandbox = factory.container(ownImage.get(), ownImage.get().digest(), progress);
    } else {
      sandbox = factory.bubblewrap(() -> hidden(credentials).keySet(), progress);
    }
    factory.testNetwork(sandbox, progress);
    if (!allowedImages.isEmpty() && engine.isEmpty()) {
      warnings.accept("checks with an image cannot run: " + ContainerImage.NO_ENGINE);
    }
    return new CheckSandboxes(new CheckSandboxes.Selection(sandbox, environment),
        new CheckSandboxes.Images(allowed, ownImage, factory, environment(true)));
  }

  /** Returns each credential both as its link and as the link's target, and the other paths that would expose the worker or other checks. */
  private static Map<Path, String> hidden(List<Path> credentials) {
    Map<Path, String> hidden = new LinkedHashMap<>();
    for (Path file : credentials) {
      Path absolute = file.toAbsolutePath();
      Stream.of(SystemFiles.realPath(requireNonNull(absolute.getParent())).resolve(absolute.getFileName()), SystemFiles.realPath(absolute))
          .forEach(path -> hidden.put(path, "the worker's key or token"));
    }
    hidden.put(SystemFiles.realPath(TemporaryDirectory.parent()), "the files of other checks");
    hidden.put(Path.of("/proc"), "the worker's environment");
    return hidden;
  }

  private void reject(List<String> options, String reason) {
    options.stream().filter(command.commandLine().getParseResult()::hasMatchedOption).findFirst().ifPresent(option -> {
      throw new IllegalArgumentException(option + " " + reason);
    });
  }
}

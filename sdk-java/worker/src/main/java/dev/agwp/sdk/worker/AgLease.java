package dev.agwp.sdk.worker;

import dev.agwp.sdk.AccessRefusedException;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.FileLease;
import dev.agwp.sdk.worker.process.ProcessTree;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code ag-lease}: runs a program while it leases paths, as flock does with a lock. */
@Command(
    name = "ag-lease",
    mixinStandardHelpOptions = true,
    versionProvider = AgLease.Version.class,
    sortOptions = false,
    usageHelpAutoWidth = true,
    description = {
        "Acquires an exclusive lease on paths in a repo, runs COMMAND, and releases the lease.",
        "",
        "COMMAND receives AGWP_LEASE_ID and AGWP_FENCING_TOKENS in its environment. Pass the token to the integrate operation.",
        "If the lease is lost, COMMAND receives SIGTERM and is killed two seconds later. A lease that cannot be renewed counts as lost five seconds "
            + "before it expires, or a quarter of --ttl if that is shorter. Child processes, identified by session and environment, are terminated "
            + "in the same way when COMMAND exits and on SIGTERM, SIGINT or SIGHUP. COMMAND runs in its own session, without a terminal.",
        "COMMAND and its child processes also end if ag-lease is killed (SIGKILL). If ag-lease is suspended (SIGSTOP, Ctrl-Z), COMMAND keeps "
            + "running. A resource that must not be written without the lease has to check the fencing token, as integrate does.",
        ""},
    footer = {
        "",
        "Exit status: that of COMMAND, or 128 plus the signal that killed it; 2 usage error, 69 server unreachable or request rejected, 70 internal "
            + "error, 75 (see -E) paths leased by another holder, 76 lease lost while COMMAND ran, 126 COMMAND not executable, 127 COMMAND not "
            + "found."})
final class AgLease implements Callable<Integer> {
  private static final int UNAVAILABLE = 69;
  private static final int LOST = 76;
  private static final int NO_PROGRAM = 126;
  private static final int NOT_FOUND = 127;
  private static final int TTL_MAX = 86_400;
  private static final int STATUS_MAX = 255;
  private static final Duration FOR_EVER = Duration.ofSeconds(Integer.MAX_VALUE);
  /** For the command to end by itself, and for a busy machine to find and kill it. */
  private static final Duration GRACE = Duration.ofMillis(ProcessTree.TERM_MS).plusSeconds(3);
  private static final Duration LAST_LINES_WITHIN = Duration.ofSeconds(2);
  /** More than it takes to ask for a lease and give it back. No interrupt ends the look-up of a host. */
  private static final long TAKE_BACK_SECONDS_MAX = 8;

  @Mixin
  private ServerOptions server;

  @Option(names = "--repo", required = true, paramLabel = "REPO", description = "Repo that contains the paths.")
  private String repo;

  @Option(names = "--path", required = true, paramLabel = "PATH",
      description = "File to lease, or a directory with a trailing slash. Repeatable, up to 1000 paths.")
  private List<String> paths;

  @Option(names = "--holder", paramLabel = "LABEL",
      description = "Holder label, which must be unique among concurrent holders. Default: host name and process ID.")
  private String holder;

  @Option(names = "--ttl", paramLabel = "SECONDS", defaultValue = "60",
      description = "Time until the lease expires without a renewal, 1..86400 (default: ${DEFAULT-VALUE}).")
  private int ttlSeconds;

  @Option(names = {"-w", "--wait"}, paramLabel = "SECONDS",
      description = "Maximum time to wait for the paths (default: no limit). Once the server has reported a conflict, the wait survives a server "
          + "restart. An unresponsive server can add 10 seconds.")
  private Integer waitSeconds;

  @Option(names = {"-n", "--nonblock"}, description = "Do not wait for the paths.")
  private boolean nonblock;

  @Option(names = {"-E", "--conflict-exit-code"}, paramLabel = "N", defaultValue = "75",
      description = "Exit status if another holder has leased the paths, 0..255 (default: ${DEFAULT-VALUE}).")
  private int conflict;

  @Parameters(arity = "1..*", paramLabel = "COMMAND", description = "The program to run and its arguments, after --.")
  private List<String> commandLine;

  @Spec
  private CommandSpec command;

  private final CompletableFuture<String> whyLost = new CompletableFuture<>();
  private LineBuffer err;
  private ProcessTree process;
  private boolean stopping;

  public static void main(String[] args) {
    // What the command prints is its own; ours are warnings on standard error.
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
    System.setProperty("org.slf4j.simpleLogger.log." + FileLease.class.getName(), "warn");
    System.setProperty("org.slf4j.simpleLogger.showThreadName", "false");
    System.setProperty("org.slf4j.simpleLogger.showLogName", "false");
    System.exit(Program.run(new AgLease(), args));
  }

  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = AgLease.class.getPackage().getImplementationVersion();
      return new String[] {"ag-lease " + (version == null ? "(not packaged)" : version)};
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    require(conflict >= 0 && conflict <= STATUS_MAX, "--conflict-exit-code must be 0.." + STATUS_MAX + ", got " + conflict);
    require(ttlSeconds >= 1 && ttlSeconds <= TTL_MAX, "--ttl must be 1.." + TTL_MAX + ", got " + ttlSeconds);
    require(waitSeconds == null || waitSeconds >= 0, "--wait must be 0 or more, got " + waitSeconds);
    require(waitSeconds == null || !nonblock, "specify --wait or --nonblock, not both");
    err = Warnings.goTo(command.commandLine().getErr());
    try (AgwpClient client = server.client(); FileLease lease = acquireUnlessStopped(client)) {
      return run(lease);
    } catch (AccessRefusedException stranger) {
      err.add("The server denied access (" + stranger.code() + "): " + stranger.getMessage()
          + ". Specify a token with the work scope, using --token-file or " + ServerOptions.TOKEN_VARIABLE + ".");
      return UNAVAILABLE;
    } catch (AgwpException refused) {
      if (!isStopping()) {
        err.add("Could not acquire the lease: " + refused.getMessage() + hint(refused));
      }
      return status(refused);
    } finally {
      err.awaitWritten();
    }
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new ParameterException(command.commandLine(), otherwise);
    }
  }

  private static String hint(AgwpException refused) {
    return "not_found".equals(refused.code()) ? ". --server is the server's address without a path." : "";
  }

  private FileLease acquireUnlessStopped(AgwpClient client) {
    CompletableFuture<Optional<FileLease>> acquired = new CompletableFuture<>();
    Thread acquirer = Thread.currentThread();
    // Beside the end of this process by itself, where there is nothing left to do: SIGTERM and SIGINT, also while a lease is on its way.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      stopCommand();
      synchronized (acquired) {
        if (!acquired.isDone()) {
          // Should it have its lease by now, it starts no command and so waits for nothing.
          acquirer.interrupt();
        }
      }
      acquired.completeOnTimeout(Optional.empty(), TAKE_BACK_SECONDS_MAX, TimeUnit.SECONDS).join().ifPresent(FileLease::close);
      err.awaitWritten(LAST_LINES_WITHIN);
    }, "ag-lease-stop"));
    FileLease lease = null;
    try {
      lease = acquire(client);
      return lease;
    } finally {
      // So that no interrupt comes later, and breaks off the release.
      synchronized (acquired) {
        acquired.complete(Optional.ofNullable(lease));
      }
    }
  }

  private FileLease acquire(AgwpClient client) {
    return FileLease.builder(client, repo, holder == null ? AgWorker.labelOfThisProcess() : holder, paths)
        .ttlSeconds(ttlSeconds)
        .maxWait(nonblock ? Duration.ZERO : waitSeconds == null ? FOR_EVER : Duration.ofSeconds(waitSeconds))
        .grace(GRACE)
        .onLost(why -> {
          whyLost.complete(why);
          stopCommand();
        })
        .acquire();
  }

  private int run(FileLease lease) throws InterruptedException {
    try (ProcessTree running = startCommand(lease)) {
      int status = running == null ? LOST : running.waitFor();
      stopCommand();
      // Where this process was paused, only the server knows whether the lease lasted.
      lease.close();
      if (!lease.isLost()) {
        return status;
      }
      err.add("Lost the lease: " + whyLost.join());
      return LOST;
    } catch (NoSuchFileException notFound) {
      err.add("Cannot run " + commandLine.get(0) + ": " + notFound.getReason());
      return NOT_FOUND;
    } catch (IOException notStarted) {
      err.add("Cannot run " + commandLine.get(0) + ": " + notStarted.getMessage());
      return NO_PROGRAM;
    }
  }

  /** Null when it is to stop before it began. Not while it is being stopped: what starts unseen would outlive this process. */
  private synchronized ProcessTree startCommand(FileLease lease) throws IOException {
    if (!stopping) {
      process = ProcessTree.start(commandLine, builder -> describe(lease, builder));
    }
    return process;
  }

  private synchronized boolean isStopping() {
    return stopping;
  }

  private synchronized void stopCommand() {
    stopping = true;
    if (process != null) {
      process.close();
    }
  }

  private static void describe(FileLease lease, ProcessBuilder builder) {
    builder.redirectErrorStream(false).inheritIO();
    builder.environment().remove(ServerOptions.TOKEN_VARIABLE);
    builder.environment().put("AGWP_LEASE_ID", lease.lease().getLeaseId());
    builder.environment().put("AGWP_FENCING_TOKENS", String.valueOf(lease.fencingToken()));
  }

  private int status(AgwpException refused) {
    if ("lease_held".equals(refused.reason()) || "stale_fencing_token".equals(refused.reason())) {
      return conflict;
    }
    return "invalid_argument".equals(refused.code()) ? CommandLine.ExitCode.USAGE : UNAVAILABLE;
  }
}

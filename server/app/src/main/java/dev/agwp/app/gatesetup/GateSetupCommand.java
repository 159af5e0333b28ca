package dev.agwp.app.gatesetup;

import static java.util.stream.Collectors.joining;

import dev.agwp.app.direct.DatabaseOption;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.server.attestation.SigningKeys;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.spec.text.ShellWords;
import jakarta.annotation.Nullable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.apache.ibatis.exceptions.PersistenceException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code agwp-server gate-setup}: prepares a server for the gate of one repository. */
@Command(
    name = "gate-setup",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Sets up a repository's gate: a queue that requires signed results, the worker's key, and tokens for the worker and the gate.",
        "Writes the secrets to files, and prints the commands to start a worker, gate a commit and verify the result. Run again, it prints the same "
            + "commands. Once a token exists, every server on this database requires credentials."},
    footer = {"", "Exit status: 0 success, 1 failure, 2 usage error."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class GateSetupCommand implements Callable<Integer> {
  /** Stricter than the API, because the name is also part of principals, a path and command lines. */
  private static final Pattern QUEUE = Pattern.compile("\\w[\\w.:-]{0,99}");

  @Option(names = "--checkout", paramLabel = "REPOSITORY", required = true, converter = Checkout.Converter.class,
      description = "The git URL or path from which the worker fetches commits.")
  private Checkout checkout;

  @Option(names = "--queue", paramLabel = "NAME",
      description = "A queue of the repository's checks; repeatable. The first names the principals and the directory (default: the repository's "
          + "name, as agwp init chooses it).")
  private @Nullable List<String> queueOption;

  @Option(names = "--directory", paramLabel = "DIRECTORY",
      description = "The directory to create for the key and the tokens (default: agwp-gate-QUEUE in the working directory).")
  private @Nullable Path directoryOption;

  @Option(names = "--server", paramLabel = "URL", defaultValue = "${env:AGWP_SERVER:-http://127.0.0.1:8080}",
      description = "The server's URL in the printed commands. Default: the environment variable AGWP_SERVER, or else http://127.0.0.1:8080.")
  private String server;

  @Option(names = "--allow-insecure-token",
      description = "Accept a plain http URL of another machine, and add this option to the printed commands (default: off).")
  private boolean allowInsecureToken;

  @Option(names = "--require-credentials",
      description = "Create the first token even if the database already has queues, which locks out callers without credentials (default: off).")
  private boolean requireCredentials;

  @Mixin
  private DatabaseOption db;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() throws InterruptedException {
    List<String> queues = queueOption == null ? List.of(checkout.defaultQueue()) : queueOption.stream().distinct().toList();
    if (!queues.stream().allMatch(QUEUE.asMatchPredicate())) {
      throw usageError("--queue must be 1 to 100 characters of A-Z a-z 0-9 . _ : - and start with a letter, a digit or _");
    }
    Path directory = (directoryOption == null ? Path.of("agwp-gate-" + queues.get(0)) : directoryOption).toAbsolutePath().normalize();
    if (directory.toString().chars().anyMatch(Character::isISOControl)) {
      throw usageError("--directory must have no control characters");
    }
    String connection = connectionOptions();
    String summary;
    try (Database database = db.openOrCreate(); CredentialFiles files = new CredentialFiles(directory)) {
      summary = setUp(database, files, queues);
    } catch (CannotOpenDatabase | ApiException | PersistenceException | InvalidInputException | IllegalArgumentException failed) {
      return failed(CannotOpenDatabase.why(failed));
    } catch (IOException failed) {
      return failed("cannot use the directory " + directory + ": " + reason(failed));
    }
    if (checkout.hadCredentials()) {
      warn("the worker's command omits the credentials of --checkout. Give the worker a git credential helper or an SSH key");
    }
    if (directory.startsWith("/opt") || directory.startsWith("/usr")) {
      warn("sandboxed checks can see /opt and /usr. If a worker runs on this machine, move " + directory + " elsewhere");
    }
    command.commandLine().getOut().println(summary + "\n" + instructions(queues, directory, connection));
    return 0;
  }

  private String setUp(Database database, CredentialFiles files, List<String> queues) throws IOException, InterruptedException {
    boolean one = queues.size() == 1;
    String subject = (one ? "Queue " : "Queues ") + String.join(", ", queues);
    List<String> further = queues.stream().skip(1).sorted().toList();
    if (files.exist()) {
      database.inTransaction(new Registration(queues, files.read(checkout.identity(), further))::confirm).forEach(this::warn);
      return subject + (one ? " is" : " are") + " already set up.";
    }
    Registration registration = new Registration(queues, Credentials.generate());
    // Files can be removed if the transaction fails, but not the other way round.
    files.write(registration.credentials(), checkout.identity(), further);
    List<String> warnings = database.inTransaction(tx -> registration.create(tx, requireCredentials));
    files.keep();
    warnings.forEach(this::warn);
    // Running servers accept the tokens immediately, but cache the keys.
    Thread.sleep(SigningKeys.MAX_AGE.toMillis());
    return subject + (one ? " now requires" : " now require") + " signed results.";
  }

  /** Returns the options with which the worker and the gate reach the server. */
  private String connectionOptions() {
    AgwpClient.Builder client;
    try {
      client = AgwpClient.builder(URI.create(server)).token(() -> "");
    } catch (IllegalArgumentException invalid) {
      // Its message could quote a password.
      throw usageError("--server or AGWP_SERVER must be an http or https URL, such as https://agwp.example");
    }
    String url = server.replaceFirst("(?<=//)[^/]*@", "");
    try {
      (allowInsecureToken ? client.allowInsecureToken() : client).build().close();
    } catch (IllegalArgumentException unencrypted) {
      throw usageError("The tokens would be sent unencrypted to " + url + "; use https, or allow it with --allow-insecure-token");
    }
    return "--server " + ShellWords.quote(url) + (allowInsecureToken ? " --allow-insecure-token" : "");
  }

  private String instructions(List<String> queues, Path directory, String connection) {
    String proof = word(directory, "proof");
    return String.join("\n",
        "The key and the tokens are in " + directory + ", which git ignores.",
        queues.size() == 1 ? "The checks file must have: defaults: {queue: \"" + queues.get(0) + "\"}" : "Every check must name one of these queues.",
        "",
        queues.size() == 1 ? "Start a worker:" : "Start a worker for each queue:",
        queues.stream().map(queue -> "  ag-worker " + connection + " --token-file " + word(directory, CredentialFiles.WORKER_TOKEN) + " --key "
            + word(directory, CredentialFiles.PRIVATE_KEY) + " --queue " + queue + " --checkout " + ShellWords.quote(checkout.location())
            + " --run-checks").collect(joining("\n")),
        "In the repository, gate a commit that the worker can fetch:",
        "  agwp gate " + connection + " --token-file " + word(directory, CredentialFiles.GATE_TOKEN) + " --timeout 30m --attestations " + proof,
        "Verify the result:",
        "  agwp verify " + proof + " --key " + word(directory, CredentialFiles.PUBLIC_KEY));
  }

  private static String word(Path directory, String name) {
    return ShellWords.quote(directory.resolve(name).toString());
  }

  private static String reason(IOException failed) {
    if (failed instanceof AccessDeniedException) {
      return "permission denied";
    }
    return failed instanceof NoSuchFileException ? "its parent does not exist" : String.valueOf(failed.getMessage());
  }

  private void warn(String warning) {
    command.commandLine().getErr().println("Warning: " + warning + ".");
  }

  private int failed(String reason) {
    command.commandLine().getErr().println("Failed: " + reason);
    return 1;
  }

  private ParameterException usageError(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}

package dev.agwp.sdk.worker;

import dev.agwp.sdk.AgwpClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Which server a command calls, and as whom. */
final class ServerOptions {
  /** Where a token may stand; it is kept from what a command runs. */
  static final String TOKEN_VARIABLE = "AGWP_TOKEN";

  @Option(names = "--server", paramLabel = "URL",
      description = "Server URL, for example http://127.0.0.1:8080. Required unless the environment variable AGWP_SERVER is set.")
  private URI server;

  @Option(names = "--token-file", paramLabel = "FILE",
      description = "File that contains the bearer token. It is read for every request, so a new token takes effect immediately. Default: the token "
          + "in the environment variable " + TOKEN_VARIABLE + ", if set; COMMAND does not inherit that variable.")
  private Path tokenFile;

  @Option(names = "--allow-insecure-token",
      description = "Allow sending the token over plain http to another machine, although it can be intercepted (default: off).")
  private boolean allowInsecureToken;

  @Option(names = "--ca-file", paramLabel = "FILE",
      description = "PEM certificates of the CAs to trust for https. Default: the environment variable AGWP_CA_FILE, or else the CAs that Java "
          + "trusts.")
  private Path caFile;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  private TokenFile tokenInFile;

  URI uri() {
    return server != null ? server : variable("AGWP_SERVER").map(URI::create)
        .orElseThrow(() -> new ParameterException(command.commandLine(), "A server is required: specify --server URL or set AGWP_SERVER."));
  }

  /** @throws ParameterException when an option cannot be used, with what to give */
  AgwpClient client() {
    AgwpClient.Builder client;
    try {
      client = AgwpClient.builder(uri()).verbatimDecimals();
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(command.commandLine(), (server != null ? "--server: " : "AGWP_SERVER: ") + wrong.getMessage(), wrong);
    }
    if (allowInsecureToken) {
      client.allowInsecureToken();
    }
    String fromEnvironment = System.getenv(TOKEN_VARIABLE);
    try {
      caFile().ifPresent(client::caFile);
      if (tokenFile != null) {
        tokenInFile = new TokenFile(tokenFile);
        client.token(tokenInFile);
      } else if (fromEnvironment != null && !fromEnvironment.isBlank()) {
        client.token(fromEnvironment.strip());
      }
      return client.build();
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(command.commandLine(), wrong.getMessage(), wrong);
    }
  }

  /** Returns a client that sends no token. Call after client(), which validates the options. */
  AgwpClient anonymousClient() {
    AgwpClient.Builder client = AgwpClient.builder(uri());
    caFile().ifPresent(client::caFile);
    return client.build();
  }

  private Optional<Path> caFile() {
    return Optional.ofNullable(caFile).or(() -> variable("AGWP_CA_FILE").map(Path::of));
  }

  Optional<Path> tokenFile() {
    return Optional.ofNullable(tokenFile);
  }

  /** The tokens that this process has at the moment, including one in the environment that {@code --token-file} overrides. Call after client(). */
  List<String> tokens() {
    return Stream.concat(variable(TOKEN_VARIABLE).stream(), Stream.ofNullable(tokenInFile).map(TokenFile::get)).toList();
  }

  /** A blank variable counts as unset. */
  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
  }
}

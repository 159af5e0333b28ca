package dev.agwp.sdk.worker;

import dev.agwp.sdk.AgwpClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of {@code agwp}, {@code ag-worker} and {@code ag-lease} that select the server and the credential. A bad value is a usage error. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public class ServerOptions {
  /** The commands that ag-worker and ag-lease run do not inherit this variable. */
  static final String TOKEN_VARIABLE = "AGWP_TOKEN";

  @Option(names = "--server", paramLabel = "URL",
      description = "Server URL. Default: the environment variable AGWP_SERVER, or else http://127.0.0.1:8080. ag-worker and ag-lease require the "
          + "option or the variable.")
  private @Nullable URI server;

  @Option(names = "--token-file", paramLabel = "FILE",
      description = "File that contains the bearer token. It is read for every request, so a new token takes effect immediately. Default: the "
          + "token in the environment variable " + TOKEN_VARIABLE + ", if set.")
  private @Nullable Path tokenFile;

  @Option(names = "--allow-insecure-token",
      description = "Allow sending the token over plain http to another machine, although it can be intercepted (default: off).")
  private boolean allowInsecureToken;

  @Option(names = "--ca-file", paramLabel = "FILE",
      description = "PEM certificates of the CAs to trust for https. Default: the environment variable AGWP_CA_FILE, or else the CAs that Java "
          + "trusts.")
  private @Nullable Path caFile;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Created once, because a pipe can be read only once. */
  private @Nullable TokenFile tokenInFile;

  /** Returns the URL for when neither the option nor the variable is set. */
  protected URI defaultUri() {
    throw usageError("A server is required: specify --server URL or set AGWP_SERVER.");
  }

  /** Returns the server's URL without a user and password, which are never sent and would appear in messages. */
  public final URI uri() {
    try {
      URI uri = server != null ? server : variable("AGWP_SERVER").map(ServerOptions::parse).orElseGet(this::defaultUri);
      AgwpClient.builder(uri);
      return URI.create(uri.toString().replaceFirst("(?<=//)[^/]*@", ""));
    } catch (IllegalArgumentException invalid) {
      throw usageError((server != null ? "--server: " : "AGWP_SERVER: ") + invalid.getMessage());
    }
  }

  private static URI parse(String url) {
    try {
      return URI.create(url);
    } catch (IllegalArgumentException invalid) {
      // The parser's message could quote a password.
      throw new IllegalArgumentException("the server must be an http or https URL such as http://127.0.0.1:8080", invalid);
    }
  }

  /** Returns a builder with the URL, the CAs and no token. */
  protected final AgwpClient.Builder builder() {
    AgwpClient.Builder builder = AgwpClient.builder(uri()).verbatimDecimals();
    try {
      Optional.ofNullable(caFile).or(() -> variable("AGWP_CA_FILE").map(Path::of)).ifPresent(builder::caFile);
    } catch (IllegalArgumentException invalid) {
      throw usageError((caFile != null ? "--ca-file: " : "AGWP_CA_FILE: ") + invalid.getMessage());
    }
    return allowInsecureToken ? builder.allowInsecureToken() : builder;
  }

  /** Returns the source of the token in the file or the environment; null if there is none. */
  protected final @Nullable Supplier<String> storedToken() {
    try {
      if (tokenFile != null && tokenInFile == null) {
        tokenInFile = new TokenFile(tokenFile);
      }
      Supplier<String> source = tokenInFile != null ? tokenInFile : variable(TOKEN_VARIABLE).<Supplier<String>>map(text -> text::strip).orElse(null);
      if (source != null) {
        AgwpClient.builder(uri()).token(source.get());
      }
      return source;
    } catch (IOException unreadable) {
      throw usageError("--token-file: " + unreadable.getMessage());
    } catch (IllegalArgumentException malformed) {
      throw usageError((tokenFile != null ? "--token-file: " + tokenFile : TOKEN_VARIABLE) + " does not contain a token; create one with "
          + "agwp-server token create");
    }
  }

  protected final AgwpClient build(AgwpClient.Builder builder) {
    try {
      return builder.build();
    } catch (IllegalArgumentException unencrypted) {
      throw usageError("The token would be sent unencrypted to " + uri() + "; use https, or allow it with --allow-insecure-token");
    }
  }

  AgwpClient client() {
    return build(builder().token(storedToken()));
  }

  AgwpClient anonymousClient() {
    return builder().build();
  }

  protected final Optional<Path> tokenFile() {
    return Optional.ofNullable(tokenFile);
  }

  /** Returns the current tokens of this process, including one in the environment that {@code --token-file} overrides. Call after client(). */
  List<String> tokens() {
    return Stream.concat(variable(TOKEN_VARIABLE).stream(), Stream.ofNullable(tokenInFile).map(TokenFile::get)).toList();
  }

  protected final CommandSpec command() {
    return command;
  }

  protected final ParameterException usageError(String message) {
    return new ParameterException(command.commandLine(), message);
  }

  /** A blank variable counts as unset. */
  protected static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
  }
}

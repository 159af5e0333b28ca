package dev.agwp.cli.client;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.spec.text.PemFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Which server a command calls, and as whom: the options of ag-worker, and a default for the server. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class ServerOption {
  private static final Duration CONNECT_MAX = Duration.ofSeconds(10);
  /** RFC 6750, 2.1. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]+=*");
  private static final Pattern HERE = Pattern.compile("localhost|127\\.[0-9.]+|\\[::1]");

  @Option(names = "--server", paramLabel = "URL", defaultValue = "${env:AGWP_SERVER:-http://127.0.0.1:8080}",
      description = "Server URL. Default: the environment variable AGWP_SERVER, or else http://127.0.0.1:8080.")
  private URI server;

  @Option(names = "--token-file", paramLabel = "FILE",
      description = "File that contains the bearer token. It is read for every request, so a new token takes effect immediately. Default: the "
          + "token in the environment variable AGWP_TOKEN, if set.")
  private Path tokenFile;

  @Option(names = "--github-oidc-audience", paramLabel = "AUDIENCE",
      description = "In GitHub Actions, authenticate with the job's OIDC token for this audience instead of AGWP_TOKEN, and renew the token "
          + "before it expires (default: off).")
  private String gitHubOidcAudience;

  @Option(names = "--allow-insecure-token",
      description = "Allow sending the token over plain http to another machine, although it can be intercepted (default: off).")
  private boolean allowInsecureToken;

  @Option(names = "--ca-file", paramLabel = "FILE",
      description = "PEM certificates of the CAs to trust for https. Default: the environment variable AGWP_CA_FILE, or else the CAs that Java "
          + "trusts.")
  private Path caFile;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** @throws ParameterException when an option cannot be used, with what to give */
  Server connect() {
    // A user and a password were never sent, and errors would show them.
    String shown = server.toString().replaceFirst("(?<=//).*@", "");
    if (server.getHost() == null || !String.valueOf(server.getScheme()).matches("https?")) {
      throw wrong("--server must be an http or https URL such as http://127.0.0.1:8080, got " + shown
          + (String.valueOf(server.getRawAuthority()).contains("_") ? "; Java does not accept _ in a host name, so use another name" : ""));
    }
    if (server.getScheme().equals("https") && server.getHost().endsWith(".")) {
      throw wrong("--server must not have a trailing dot in its host name, which Java rejects with https, got " + server.getHost());
    }
    server = server.getUserInfo() == null ? server : URI.create(shown);
    HttpClient.Builder http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_MAX);
    AgwpClient.Builder api = AgwpClient.builder(server);
    try {
      Supplier<String> token = gitHubOidcAudience == null ? storedToken() : gitHubOidcToken();
      String caVariable = System.getenv().getOrDefault("AGWP_CA_FILE", "");
      if (caFile != null || !caVariable.isBlank()) {
        SSLContext trust = PemFiles.trusting(caFile != null ? caFile : Path.of(caVariable));
        http.sslContext(trust);
        api.sslContext(trust);
      }
      if (gitHubOidcAudience != null || !token.get().isEmpty()) {
        api.token(token);
      }
      return new Server(server, token, http.build(), Server.ANSWER_MAX, command).with(allowInsecureToken ? api.allowInsecureToken() : api);
    } catch (IOException unreadable) {
      throw wrong("--token-file, --ca-file or AGWP_CA_FILE cannot be used: " + unreadable.getMessage()
          + (unreadable instanceof FileSystemException ? "; check that the file exists and is readable" : ""));
    }
  }

  private Supplier<String> storedToken() throws IOException {
    Supplier<String> source = tokenFile == null ? System.getenv().getOrDefault("AGWP_TOKEN", "")::strip : new TokenFile(tokenFile)::current;
    // A bad token is a usage error, so it is reported before the command starts.
    checked(source.get());
    return () -> checked(source.get());
  }

  private Supplier<String> gitHubOidcToken() {
    if (tokenFile != null) {
      throw wrong("Specify either --token-file or --github-oidc-audience");
    }
    if (gitHubOidcAudience.isBlank()) {
      throw wrong("--github-oidc-audience is empty; specify the server's --jwt-audience");
    }
    requireEncryption();
    String requestUrl = System.getenv().getOrDefault("ACTIONS_ID_TOKEN_REQUEST_URL", "");
    String requestToken = System.getenv().getOrDefault("ACTIONS_ID_TOKEN_REQUEST_TOKEN", "");
    if (requestUrl.isEmpty() || requestToken.isEmpty()) {
      throw wrong("GitHub offers this job no OIDC token: ACTIONS_ID_TOKEN_REQUEST_URL or ACTIONS_ID_TOKEN_REQUEST_TOKEN is not set. Grant the job "
          + "the permission id-token: write, which pull requests from forks cannot get");
    }
    return new GitHubOidcToken(requestUrl, requestToken, gitHubOidcAudience, command.commandLine().getErr())::current;
  }

  private String checked(String token) {
    if (token.isEmpty()) {
      return token;
    }
    if (!TOKEN.matcher(token).matches()) {
      throw wrong("--token-file or AGWP_TOKEN does not contain a token; create one with agwp-server token create");
    }
    requireEncryption();
    return token;
  }

  private void requireEncryption() {
    if (!allowInsecureToken && server.getScheme().equals("http") && !HERE.matcher(server.getHost()).matches()) {
      throw wrong("The token would be sent unencrypted to " + server + "; use https, or allow it with --allow-insecure-token");
    }
  }

  private ParameterException wrong(String what) {
    return new ParameterException(command.commandLine(), what);
  }
}

package dev.agwp.cli.client;

import dev.agwp.sdk.worker.ServerOptions;
import java.net.URI;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Adds a default server and GitHub's OIDC tokens to the options that all programs share. */
public final class ServerOption extends ServerOptions {
  @Option(names = "--github-oidc-audience", paramLabel = "AUDIENCE",
      description = "In GitHub Actions, authenticate with the job's OIDC token for this audience instead of AGWP_TOKEN, and renew the token "
          + "before it expires (default: off).")
  private @Nullable String gitHubOidcAudience;

  @Override
  protected URI defaultUri() {
    return URI.create("http://127.0.0.1:8080");
  }

  /** Sends no request. */
  Server connect() {
    Supplier<String> token = gitHubOidcAudience == null ? storedToken() : gitHubOidcToken(gitHubOidcAudience);
    return new Server(uri(), builder().token(token), this::build, command());
  }

  private Supplier<String> gitHubOidcToken(String audience) {
    if (tokenFile().isPresent()) {
      throw usageError("Specify either --token-file or --github-oidc-audience");
    }
    if (audience.isBlank()) {
      throw usageError("--github-oidc-audience is empty; specify the server's --jwt-audience");
    }
    // Reports an unencrypted URL first: granting the permission would not help.
    build(builder().token(() -> "")).close();
    return new GitHubOidcToken(required("ACTIONS_ID_TOKEN_REQUEST_URL"), required("ACTIONS_ID_TOKEN_REQUEST_TOKEN"), audience,
        Duration.ofMinutes(Retries.DEFAULT_MINUTES), command().commandLine().getErr())::current;
  }

  private String required(String name) {
    return variable(name).orElseThrow(() -> usageError("GitHub offers this job no OIDC token: ACTIONS_ID_TOKEN_REQUEST_URL or "
        + "ACTIONS_ID_TOKEN_REQUEST_TOKEN is not set. Grant the job the permission id-token: write, which pull requests from forks cannot get"));
  }
}

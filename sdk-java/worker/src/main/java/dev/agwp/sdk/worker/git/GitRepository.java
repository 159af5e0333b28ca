package dev.agwp.sdk.worker.git;

import static dev.agwp.sdk.worker.process.Secrets.percentDecoded;
import static java.util.Objects.requireNonNullElse;

import dev.agwp.sdk.nullness.NullMarked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The repository that {@code --checkout} names, and the credentials in its URL. */
@NullMarked
public final class GitRepository {
  /** Git's rule: a colon before the first slash means a URL or {@code host:path}, except after a drive letter. */
  private static final Pattern REMOTE = Pattern.compile("(?![A-Za-z]:\\\\)[^/]+:.*");
  private static final Pattern CREDENTIALS =
      Pattern.compile("(?<scheme>[A-Za-z][A-Za-z0-9+.-]*://)(?<user>[^/:]*)(:(?<password>[^/]*))?@(?<rest>.*)");
  private static final String CREDENTIAL_HELPER =
      "!f() { [ \"$1\" != get ] || printf 'username=%s\\npassword=%s\\n' \"$CHECKOUT_USERNAME\" \"$CHECKOUT_PASSWORD\"; }; f";

  private final String location;
  private final String publicLocation;
  private final List<String> secrets;
  private final Map<String, String> credentialVariables;

  private GitRepository(String location, String publicLocation, List<String> secrets, Map<String, String> credentialVariables) {
    this.location = location;
    this.publicLocation = publicLocation;
    this.secrets = secrets;
    this.credentialVariables = credentialVariables;
  }

  /** Throws {@link IllegalArgumentException} for a path that does not exist. */
  public static GitRepository of(String urlOrPath) {
    Matcher url = CREDENTIALS.matcher(urlOrPath);
    // In an HTTP URL, a user name without a password is usually a token.
    if (url.matches() && (url.group("password") != null || urlOrPath.startsWith("http"))) {
      String secret = url.group("password") == null || url.group("password").isEmpty() ? url.group("user") : url.group("password");
      return new GitRepository(urlOrPath, url.group("scheme") + url.group("rest"), List.of(secret, percentDecoded(secret)),
          Map.of("CHECKOUT_USERNAME", percentDecoded(url.group("user")), "CHECKOUT_PASSWORD",
              percentDecoded(requireNonNullElse(url.group("password"), ""))));
    }
    if (isUrl(urlOrPath)) {
      return new GitRepository(urlOrPath, urlOrPath, List.of(), Map.of());
    }
    if (urlOrPath.isEmpty() || !Files.exists(Path.of(urlOrPath))) {
      throw new IllegalArgumentException("--checkout: '" + urlOrPath + "' is neither a URL nor an existing path");
    }
    String path = Path.of(urlOrPath).toAbsolutePath().toString();
    return new GitRepository(path, path, List.of(), Map.of());
  }

  static boolean isUrl(String urlOrPath) {
    return REMOTE.matcher(urlOrPath).matches();
  }

  /** Returns the absolute path, unless this is a URL. */
  Optional<Path> path() {
    return isUrl(location) ? Optional.empty() : Optional.of(Path.of(location));
  }

  /** The URL, including credentials, or the absolute path. */
  String location() {
    return location;
  }

  /** The location without credentials. */
  String publicLocation() {
    return publicLocation;
  }

  /**
   * Git's options that supply the URL's credentials to programs that use the remote {@code origin}, such as git-lfs. They apply to the repository's
   * host alone, because a commit can name other hosts. The empty value disables the user's helpers, which would store the credentials.
   */
  List<String> credentialOptions() {
    if (credentialVariables.isEmpty()) {
      return List.of();
    }
    String key = "credential." + publicLocation.replaceFirst("(?<=[^/])/(?!/).*", "") + ".helper=";
    return List.of("-c", key, "-c", key + CREDENTIAL_HELPER);
  }

  /** The environment that {@link #credentialOptions} need. */
  Map<String, String> credentialVariables() {
    return credentialVariables;
  }

  /** The values to mask in output. */
  List<String> secrets() {
    return secrets;
  }
}

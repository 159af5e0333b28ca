package dev.agwp.sdk.worker.git;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A remote of a {@link LocalClone}.
 *
 * @param url a URL, which can have credentials, or an absolute path
 */
record Upstream(String url) {
  /** The name of this remote in {@link #connect}. */
  static final String NAME = "agwp-upstream";
  static final String TRANSPORT_KEYS = "^(http|credential|ssh|protocol)\\.|^core\\.(sshcommand|gitproxy)$";

  private static final Pattern USER = Pattern.compile("(?<scheme>https?://)(?<user>[^/]*@)(?<host>[^/]*/)");

  /** Returns the URL without credentials, which a check may see. */
  String publicUrl() {
    return GitRepository.isUrl(url) ? GitRepository.of(url).publicLocation() : url;
  }

  Stream<String> secrets() {
    return GitRepository.isUrl(url) ? GitRepository.of(url).secrets().stream() : Stream.empty();
  }

  /** Returns a git that knows this remote and sends the URL's credentials to its host alone. Nothing is stored in the checkout. */
  CheckoutGit connect(CheckoutGit git) {
    List<String> settings = new ArrayList<>(List.of("remote." + NAME + ".url\n" + url));
    Matcher user = USER.matcher(url);
    if (user.lookingAt()) {
      settings.add("url." + user.group() + ".insteadOf\n" + user.group("scheme") + user.group("host"));
    }
    return git.with(settings, secrets().toList());
  }
}

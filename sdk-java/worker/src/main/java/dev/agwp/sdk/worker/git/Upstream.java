package dev.agwp.sdk.worker.git;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A remote of a {@link LocalClone}.
 *
 * @param url a URL, which can have credentials, or an absolute path
 * @param transport the settings with which the clone reaches its remotes, such as a header with a token
 */
record Upstream(String url, List<String> transport) {
  /** The name of this remote in {@link #connect}. */
  static final String NAME = "agwp-upstream";
  static final String TRANSPORT_KEYS = "^(http|credential|ssh|protocol)\\.|^core\\.(sshcommand|gitproxy)$";

  private static final Pattern USER = Pattern.compile("(?<scheme>https?://)(?<user>[^/]*@)(?<host>[^/]*/)");
  private static final Pattern HTTP_HOST = Pattern.compile("(?<scheme>https?://)([^/]*@)?(?<host>[^/]+)");
  private static final Pattern SETTING_FOR_URL = Pattern.compile("(http|credential)\\.[^\n]+\\.");
  private static final Pattern SETTING_FOR_ANY_URL = Pattern.compile("(http|credential)\\.(?=[^.\n]+(\n|$))");

  /** Returns the URL without credentials, which a check may see. */
  String publicUrl() {
    return GitRepository.isUrl(url) ? GitRepository.of(url).publicLocation() : url;
  }

  Stream<String> secrets() {
    return GitRepository.isUrl(url) ? GitRepository.of(url).secrets().stream() : Stream.empty();
  }

  /** Returns a git with all the clone's settings, for a command that contacts only this remote. Nothing is stored in the checkout. */
  CheckoutGit connect(CheckoutGit git) throws IOException, InterruptedException {
    return with(git, localSettings(git));
  }

  /**
   * Returns a git for a command whose URLs the commit can choose. HTTP and credential settings without a URL apply to this remote's host alone.
   * Settings that cannot be limited to a host, such as an SSH command or an allowed protocol, are omitted.
   */
  CheckoutGit connectByHost(CheckoutGit git) throws IOException, InterruptedException {
    List<String> local = localSettings(git);
    List<String> limited = new ArrayList<>();
    Matcher remote = HTTP_HOST.matcher(url);
    if (remote.lookingAt()) {
      String host = remote.group("scheme") + remote.group("host") + "/.";
      for (String setting : local) {
        Matcher section = SETTING_FOR_ANY_URL.matcher(setting);
        if (section.lookingAt()) {
          limited.add(section.group() + host + setting.substring(section.end()));
        }
      }
    }
    local.stream().filter(setting -> SETTING_FOR_URL.matcher(setting).lookingAt()).forEach(limited::add);
    return with(git, limited);
  }

  /** Omits the user's global settings, which git would otherwise apply twice. */
  private List<String> localSettings(CheckoutGit git) throws IOException, InterruptedException {
    List<String> settings = new ArrayList<>(transport);
    git.settings(TRANSPORT_KEYS).forEach(settings::remove);
    return settings;
  }

  /** The URL's credentials go to its host alone. */
  private CheckoutGit with(CheckoutGit git, List<String> transportSettings) {
    List<String> settings = new ArrayList<>(transportSettings);
    settings.add("remote." + NAME + ".url\n" + url);
    Matcher user = USER.matcher(url);
    if (user.lookingAt()) {
      settings.add("url." + user.group() + ".insteadOf\n" + user.group("scheme") + user.group("host"));
    }
    return git.with(settings, secrets().toList());
  }
}

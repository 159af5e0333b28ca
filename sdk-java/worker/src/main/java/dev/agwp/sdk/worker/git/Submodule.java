package dev.agwp.sdk.worker.git;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A submodule of a checkout.
 *
 * @param name empty if {@code .gitmodules} does not list the path
 */
record Submodule(String path, String commit, Optional<String> name) {
  private static final Pattern INDEX_ENTRY = Pattern.compile("160000 (?<commit>\\w+) \\d\t(?<path>.+)", Pattern.DOTALL);
  private static final Pattern PATH_SETTING = Pattern.compile("submodule\\.(?<name>.+)\\.path\n(?<path>.+)");

  static List<Submodule> list(CheckoutGit git) throws IOException, InterruptedException {
    Map<String, String> names = new HashMap<>();
    if (git.succeeds("config", "--blob=HEAD:.gitmodules", "--list")) {
      git.list("config", "--blob=HEAD:.gitmodules", "--list", "-z").stream().map(PATH_SETTING::matcher).filter(Matcher::matches)
          .forEach(setting -> names.put(setting.group("path"), setting.group("name")));
    }
    return git.list("ls-files", "-z", "--stage").stream().map(INDEX_ENTRY::matcher).filter(Matcher::matches)
        .map(entry -> new Submodule(entry.group("path"), entry.group("commit"), Optional.ofNullable(names.get(entry.group("path"))))).toList();
  }
}

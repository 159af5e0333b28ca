package dev.agwp.cli.init;

import dev.agwp.checks.run.RunSpec;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An entry of a new checks file.
 *
 * @param script one command per line
 */
record SuggestedCheck(String name, List<String> script, boolean network, List<String> checkout) {
  private static final Pattern PLAIN_SCALAR = Pattern.compile("[\\w./][\\w ./=-]*");

  static SuggestedCheck of(String name, List<String> script) {
    return new SuggestedCheck(name, script, false, List.of());
  }

  static SuggestedCheck of(String name, String command) {
    return of(name, List.of(command));
  }

  SuggestedCheck withNetwork(boolean needed) {
    return new SuggestedCheck(name, script, needed, checkout);
  }

  /** For builds that derive their version from git tags. */
  SuggestedCheck withHistory(boolean needed) {
    return needed ? withCheckout(List.of("history")) : this;
  }

  SuggestedCheck withCheckout(List<String> parts) {
    return new SuggestedCheck(name, script, network,
        RunSpec.CHECKOUT_OPTIONS.stream().filter(part -> checkout.contains(part) || parts.contains(part)).toList());
  }

  SuggestedCheck withPrefix(String prefix) {
    return new SuggestedCheck(prefix + name, script, network, checkout);
  }

  /**
   * Returns the entry, indented for its place below {@code checks}.
   *
   * @param excludeMarkdown whether to write {@code inputs}, which a check with {@code checkout} cannot have
   */
  String toYaml(boolean excludeMarkdown) {
    StringBuilder yaml = new StringBuilder("  " + name + ":\n");
    if (network) {
      yaml.append("    network: true\n");
    }
    if (!checkout.isEmpty()) {
      yaml.append("    checkout: [").append(String.join(", ", checkout)).append("]\n");
    } else if (excludeMarkdown) {
      yaml.append("    inputs: [\"**\", \"!*.md\"]\n");
    }
    boolean plain = script.size() == 1 && PLAIN_SCALAR.matcher(script.get(0)).matches();
    return yaml + "    run: " + (plain ? script.get(0) : "|\n      " + String.join("\n      ", script)) + "\n";
  }
}

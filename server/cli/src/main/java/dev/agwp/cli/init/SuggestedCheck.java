package dev.agwp.cli.init;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.agwp.checks.file.ChecksSource;
import dev.agwp.checks.run.RunSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An entry of a new checks file.
 *
 * @param script one command per line
 * @param excluded patterns for the files that the check does not need
 */
record SuggestedCheck(String name, List<String> script, boolean network, List<String> checkout, List<String> excluded) {
  private static final Pattern PLAIN_SCALAR = Pattern.compile("[\\w./][\\w ./=-]*");
  private static final Pattern PLAIN_NAME = Pattern.compile("(?i)(?!(true|false|null|yes|no|on|off)$)[a-z][\\w.-]*");
  private static final int LINE_WIDTH = 120;

  static SuggestedCheck of(String name, List<String> script) {
    return new SuggestedCheck(name, script, false, List.of(), List.of());
  }

  static SuggestedCheck of(String name, String command) {
    return of(name, List.of(command));
  }

  SuggestedCheck withNetwork(boolean needed) {
    return new SuggestedCheck(name, script, needed, checkout, excluded);
  }

  /** For builds that derive their version from git tags. */
  SuggestedCheck withHistory(boolean needed) {
    return needed ? withCheckout(List.of("history")) : this;
  }

  SuggestedCheck withCheckout(List<String> parts) {
    return new SuggestedCheck(name, script, network,
        RunSpec.CHECKOUT_OPTIONS.stream().filter(part -> checkout.contains(part) || parts.contains(part)).toList(), excluded);
  }

  SuggestedCheck named(String newName) {
    return new SuggestedCheck(newName, script, network, checkout, excluded);
  }

  SuggestedCheck excluding(List<String> patterns) {
    return new SuggestedCheck(name, script, network, checkout, patterns);
  }

  /** Returns whether a check with this value of {@code checkout} must see the whole commit. */
  static boolean preventsInputs(String checkoutPart) {
    return !checkoutPart.startsWith(RunSpec.DECLINE);
  }

  /** Quotes a name that YAML would read as a number, a Boolean or null. */
  static String yamlName(String name) {
    return PLAIN_NAME.matcher(name).matches() ? name : new TextNode(name).toString();
  }

  /**
   * Returns the entry, indented for its place below {@code checks}.
   *
   * @param excludeMarkdown whether the check can do without the Markdown files in the root
   */
  String toYaml(boolean excludeMarkdown) {
    StringBuilder yaml = new StringBuilder("  " + yamlName(name) + ":\n");
    if (network) {
      yaml.append("    network: true\n");
    }
    if (!checkout.isEmpty()) {
      yaml.append("    checkout: [").append(String.join(", ", checkout)).append("]\n");
    }
    if (checkout.stream().noneMatch(SuggestedCheck::preventsInputs) && (excludeMarkdown || !excluded.isEmpty())) {
      yaml.append(inputs(excludeMarkdown));
    }
    boolean plain = script.size() == 1 && PLAIN_SCALAR.matcher(script.get(0)).matches();
    return yaml + "    run: " + (plain ? script.get(0) : "|\n      " + String.join("\n      ", script)) + "\n";
  }

  private String inputs(boolean excludeMarkdown) {
    List<String> patterns = new ArrayList<>(excludeMarkdown ? List.of("*.md") : List.of());
    if (!excluded.isEmpty()) {
      // An edit of one package's check then leaves the results of the others valid.
      patterns.add(ChecksSource.DEFAULT_PATH);
      patterns.addAll(excluded);
    }
    StringBuilder yaml = new StringBuilder("    inputs: [\"**\"");
    for (String pattern : patterns) {
      String item = new TextNode("!" + pattern).toString();
      yaml.append(yaml.length() - yaml.lastIndexOf("\n") + item.length() + 2 > LINE_WIDTH ? ",\n      " : ", ").append(item);
    }
    return yaml + "]\n";
  }
}

package dev.agwp.spec.diff.gate;

import dev.agwp.spec.diff.Policy;
import dev.agwp.spec.diff.Policy.BreaksWhen;
import dev.agwp.spec.diff.Stability;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options that say what is part of the contract. */
final class ScopeOptions {
  @Option(names = "--leave-out", paramLabel = "WHAT", split = ",",
      description = "Exclude paths such as /internal/*, or elements marked with an extension such as x-internal. Default: nothing.")
  private Set<String> leftOut = Set.of();

  @Option(names = "--extensions", paramLabel = "NAME=CHANGE", split = ",",
      description = "Extensions to compare, each with the change that breaks clients: changed, added, removed, raised or lowered. "
          + "For example x-rate-limit=lowered. Default: only the built-in ones, such as x-scopes.")
  private Map<String, BreaksWhen> extensions = Map.of();

  @Option(names = "--deprecation-days", paramLabel = "DAYS",
      description = "The minimum number of days from a deprecation to its x-sunset. An operation, parameter, property or enum value may be removed "
          + "once both have passed. "
          + "Default: 12 months, and every removal fails.")
  private Integer deprecationDays;

  @Option(names = "--stability-extensions", paramLabel = "NAME", split = ",",
      description = "The extensions that mark an operation as draft, alpha or beta, whose breaks only warn; none to fail on every break. "
          + "Default: the common ones, such as x-stability-level and x-beta.")
  private List<String> stabilityExtensions = Stability.EXTENSIONS;

  LeftOut leftOut() {
    return LeftOut.of(leftOut);
  }

  Policy policy() {
    return new Policy(extensions, deprecationDays, stabilityExtensions);
  }
}

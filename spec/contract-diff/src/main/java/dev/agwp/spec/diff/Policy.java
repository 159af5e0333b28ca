package dev.agwp.spec.diff;

import java.util.List;
import java.util.Map;

/**
 * What a team promises beyond OpenAPI.
 *
 * @param extensions that are part of the contract, each with the kind of change that breaks clients
 * @param deprecationDays the least time from a deprecation to its sunset; null for 12 months, checked only where the deprecation has a date
 * @param stabilityExtensions the extensions that declare an operation's {@link Stability}
 */
public record Policy(Map<String, BreaksWhen> extensions, Integer deprecationDays, List<String> stabilityExtensions) {
  public static final Policy DEFAULT = new Policy(Map.of(), null);

  /** The change of an extension's value that breaks clients. */
  public enum BreaksWhen { changed, added, removed, raised, lowered }

  public Policy {
    extensions.keySet().stream().filter(name -> !name.startsWith("x-")).findFirst().ifPresent(name -> {
      throw new IllegalArgumentException("--extensions takes names that begin with x-, such as x-roles=removed, got " + name);
    });
    if (deprecationDays != null && deprecationDays < 0) {
      throw new IllegalArgumentException("--deprecation-days must be 0 or more, got " + deprecationDays);
    }
    stabilityExtensions = stabilityExtensions.equals(List.of("none")) ? List.of() : stabilityExtensions;
    stabilityExtensions.stream().filter(name -> !name.startsWith("x-")).findFirst().ifPresent(name -> {
      throw new IllegalArgumentException("--stability-extensions takes names that begin with x-, or none, got " + name);
    });
  }

  public Policy(Map<String, BreaksWhen> extensions, Integer deprecationDays) {
    this(extensions, deprecationDays, Stability.EXTENSIONS);
  }
}

package dev.agwp.compat.replay.answers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The answers that may differ from those of a release, for a reason that accepted-differences.yaml gives. */
public final class AcceptedDifferences {
  private static final Set<String> FIELDS = Set.of("releases", "exchanges", "place", "was", "is", "justification");

  private final List<Entry> entries = new ArrayList<>();
  /** The releases for which each entry has allowed something. */
  private final Map<Entry, Set<String>> used = new HashMap<>();

  /**
   * An entry of the file.
   *
   * @param exchanges which ones, by their whole names
   * @param place where the answer differs, whole
   * @param was how the old answer must look there; anyhow where none is given
   * @param is how the new answer must begin there; anyhow where none is given
   */
  private record Entry(List<String> releases, Pattern exchanges, Pattern place, String was, String is) {
    boolean allows(Set<String> concerned, Difference difference) {
      return releases.containsAll(concerned)
          && exchanges.matcher(difference.exchange().name()).matches()
          && place.matcher(difference.place()).matches()
          && (was.isEmpty() || was.equals(difference.was()))
          && String.valueOf(difference.is()).startsWith(is);
    }
  }

  /** @throws IllegalArgumentException when an entry lacks something, says too much or gives no reason */
  public static AcceptedDifferences read(Path file) throws IOException {
    AcceptedDifferences accepted = new AcceptedDifferences();
    for (JsonNode entry : new YAMLMapper().readTree(file.toFile())) {
      Set<String> given = new HashSet<>();
      entry.fieldNames().forEachRemaining(given::add);
      if (!FIELDS.containsAll(given) || !given.containsAll(Set.of("releases", "exchanges", "place", "justification"))
          || entry.get("justification").asText().isBlank()) {
        throw new IllegalArgumentException("an entry needs releases, exchanges, place and justification, may have was and is, and has " + given);
      }
      accepted.entries.add(new Entry(entry.get("releases").valueStream().map(JsonNode::asText).toList(),
          Pattern.compile(entry.get("exchanges").asText()), Pattern.compile(entry.get("place").asText()),
          entry.path("was").asText(), entry.path("is").asText()));
    }
    return accepted;
  }

  /** Whether an entry allows a difference. @param releases whose callers it concerns */
  public synchronized boolean allow(Set<String> releases, Difference difference) {
    List<Entry> allowing = entries.stream().filter(entry -> entry.allows(releases, difference)).toList();
    allowing.forEach(entry -> used.computeIfAbsent(entry, key -> new HashSet<>()).addAll(releases));
    return !allowing.isEmpty();
  }

  /** For which releases an entry has allowed nothing: there it is no longer true. */
  public synchronized List<String> stale() {
    return entries.stream().flatMap(entry -> entry.releases().stream().filter(release -> !used.getOrDefault(entry, Set.of()).contains(release))
        .map(release -> release + ": " + entry)).toList();
  }
}

package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.Stability;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.report.UsageIndex.Endpoint;
import dev.agwp.spec.diff.report.UsageIndex.Side;
import dev.agwp.spec.diff.source.PlaceNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the highest stability level among the operations that a change affects. An ambiguous place counts for everything that it can denote. */
final class StabilityIndex {
  private final UsageIndex before;
  private final UsageIndex after;
  private final List<String> extensions;
  private final Map<String, Stability> oldByRoute = new HashMap<>();
  private final Map<String, Stability> byEndpointName = new HashMap<>();
  private final Map<String, Optional<Stability>> byComponentName = new HashMap<>();
  /** Applies to a change that belongs to no operation, such as a removed server. */
  private final Stability overall;
  private final boolean isAllStable;

  StabilityIndex(UsageIndex before, UsageIndex after, List<String> extensions) {
    this.before = before;
    this.after = after;
    this.extensions = extensions;
    for (Endpoint endpoint : before.owners()) {
      Stability level = Stability.of(before.document(), endpoint.operation(), extensions);
      oldByRoute.merge(route(endpoint), level, StabilityIndex::higher);
      byEndpointName.merge(endpoint.name(), level, StabilityIndex::higher);
    }
    for (Endpoint endpoint : after.owners()) {
      Optional.ofNullable(oldByRoute.get(route(endpoint))).ifPresent(level -> byEndpointName.merge(endpoint.name(), level, StabilityIndex::higher));
    }
    overall = oldByRoute.isEmpty() ? Stability.of(before.document(), extensions) : Collections.max(oldByRoute.values());
    isAllStable = overall == Stability.STABLE && oldByRoute.values().stream().allMatch(Stability.STABLE::equals);
  }

  Stability of(Change change) {
    if (isAllStable || change.rule() == Rule.STABILITY_LOWERED || change.rule() == Rule.VERSION_TOO_LOW) {
      return Stability.STABLE;
    }
    List<Stability> levels = new ArrayList<>();
    // The predicate never matches, so that it sees every prefix.
    PlaceNames.longestPrefix(change.place(), name -> {
      Optional.ofNullable(byEndpointName.get(name)).ifPresent(levels::add);
      byComponentName.computeIfAbsent(name, this::ofComponent).ifPresent(levels::add);
      return false;
    });
    boolean isTopLevel = Stream.of(before, after).anyMatch(index -> index.document().root().has(change.place().split(" ", 2)[0]));
    return levels.isEmpty() || isTopLevel ? overall : Collections.max(levels);
  }

  /** Empty if there is no such component. A schema that no operation of the old document uses belongs to the whole document. */
  private Optional<Stability> ofComponent(String name) {
    List<Stability> old = levelsOfUsers(before, name).toList();
    Stream<Stability> unused = old.isEmpty() && before.document().schemas().containsKey(name) ? Stream.of(overall) : Stream.empty();
    return Stream.of(old.stream(), unused, levelsOfUsers(after, name)).flatMap(levels -> levels).max(Comparator.naturalOrder());
  }

  /** The old document determines the level, except for an operation that only the new document has. */
  private Stream<Stability> levelsOfUsers(UsageIndex index, String component) {
    return index.users(index.references(component), Side.ANY).stream().map(Endpoint::owner).map(owner -> Optional
        .ofNullable(oldByRoute.get(route(owner))).orElseGet(() -> Stability.of(index.document(), owner.operation(), extensions)));
  }

  private static String route(Endpoint endpoint) {
    return endpoint.isCalledByServer() ? endpoint.name() : Document.shape(endpoint.label());
  }

  private static Stability higher(Stability one, Stability other) {
    return one.compareTo(other) < 0 ? other : one;
  }
}

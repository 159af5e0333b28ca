package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Reports changes to the extensions from which AGWP's SDKs are generated. */
final class SdkExtensionDiff {
  private static final List<String> NAMES = List.of("x-repeat", "x-page", "x-of-holder", "x-made-by-client", "x-long-poll");

  private final Changes changes;
  private final List<String> names;

  /** An extension that the policy names is left to {@link ExtensionDiff}. */
  SdkExtensionDiff(Changes changes, Policy policy) {
    this.changes = changes;
    names = NAMES.stream().filter(name -> !policy.extensions().containsKey(name)).toList();
  }

  /** Compares the extensions of an operation, a parameter or a schema. */
  void compare(String place, JsonNode old, JsonNode now) {
    for (String name : names) {
      if (old.has(name) || now.has(name)) {
        Rule rule = !old.has(name) ? Rule.SDK_EXTENSION_ADDED : now.has(name) ? Rule.SDK_EXTENSION_CHANGED : Rule.SDK_EXTENSION_REMOVED;
        changes.changed(rule, place + " " + name, old.path(name), now.path(name));
      }
    }
  }
}

package dev.agwp.spec.diff.gate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.DanglingReference;
import dev.agwp.spec.diff.Policy;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The old document of a comparison. It may be invalid, because the new document may be its repair. A mistake in the setup is not a repair: it would
 * recur in every run, and nothing would ever be compared.
 */
final class BaseDocument {
  private final Origin origin;
  private final List<String> unreadableFiles = new ArrayList<>();
  /** Throws the error if the document could not be parsed. */
  private final Supplier<Input> input;

  /** @throws IllegalArgumentException if the file cannot be read, or is something else than a document, such as an error page or an LFS pointer */
  BaseDocument(Origin origin, InputStream standardInput, LeftOut without) {
    this.origin = origin;
    input = parse(origin.read(standardInput), without);
  }

  private Supplier<Input> parse(String text, LeftOut without) {
    try {
      Input parsed = new Input(origin, text, without, unreadableFiles::add);
      return () -> parsed;
    } catch (IllegalArgumentException invalid) {
      if (!RootDocument.isDeclaredIn(text) && !(text.isBlank() && origin.isOfGit())) {
        throw invalid;
      }
      return () -> {
        throw invalid;
      };
    }
  }

  /** @throws IllegalArgumentException if the document or a referenced file could not be parsed */
  Input input() {
    return input.get();
  }

  /** Why the document is invalid; empty if it is valid. */
  Optional<String> problem(Policy policy) {
    try {
      input().validate(policy);
      return Optional.empty();
    } catch (IllegalArgumentException invalid) {
      return Optional.of(String.valueOf(invalid.getMessage()));
    }
  }

  /** Throws the parse error if a missing file is part of the setup: a copy is incomplete, or the file is generated or in a submodule. */
  void requireRepairableBy(Input newer) {
    if (unreadableFiles.stream().anyMatch(path -> !origin.isOfGit() || (newer.refersTo(path) && !newer.origin().sibling(path).isInGit()))) {
      input();
    }
  }

  /** Replaces each dangling reference with what the new document has in its place. Empty if that does not make the document valid. */
  Optional<Input> completedFrom(Input newer, Policy policy) {
    ObjectNode old;
    try {
      old = input().contract().document();
    } catch (IllegalArgumentException unparsable) {
      return Optional.empty();
    }
    ObjectNode now = newer.contract().document();
    replaceDanglingReferences(old, now);
    // The replacements may refer to components and files that only the new document has.
    addMissing(old, now, "components");
    addMissing(old, now, "x-files");
    return problem(policy).isEmpty() ? Optional.of(input()) : Optional.empty();
  }

  private static void replaceDanglingReferences(JsonNode old, JsonNode now) {
    if (old instanceof ObjectNode referring && old.get("$ref") instanceof DanglingReference) {
      referring.removeAll();
      now.forEachEntry((key, value) -> referring.set(key, value.deepCopy()));
      return;
    }
    old.forEachEntry((key, value) -> replaceDanglingReferences(value, now.path(key)));
    for (int i = 0; old.isArray() && i < old.size(); i++) {
      replaceDanglingReferences(old.get(i), now.path(i));
    }
  }

  private static void addMissing(ObjectNode old, ObjectNode now, String section) {
    now.path(section).forEachEntry((group, members) -> {
      if (old.withObjectProperty(section).putIfAbsent(group, members.deepCopy()) instanceof ObjectNode existing) {
        members.forEachEntry((name, member) -> existing.putIfAbsent(name, member.deepCopy()));
      }
    });
  }
}

package dev.agwp.spec.text;

import java.util.IdentityHashMap;
import java.util.function.BiFunction;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Limits what the aliases of a YAML document expand to. It measures each anchor once, and expands nothing. */
final class YamlExpansion {
  static final int MAX_VALUES = 1_000_000;
  static final int MAX_DEPTH = 100;
  private static final int MAX_CHARACTERS = 64_000_000;

  private final IdentityHashMap<Node, Size> sizes = new IdentityHashMap<>();
  private final BiFunction<Node, String, InvalidInputException> error;

  /** The characters include the path of each value, because the document stores a line number for each path. */
  private record Size(long values, long characters, int depth) {
    Size plus(Size child, long keyLength) {
      return new Size(values + child.values, characters + child.characters + child.values * (keyLength + 1), Math.max(depth, child.depth + 1));
    }
  }

  private YamlExpansion(BiFunction<Node, String, InvalidInputException> error) {
    this.error = error;
  }

  /** Throws the error for the first node that exceeds a limit. */
  static void validate(Node root, BiFunction<Node, String, InvalidInputException> error) {
    new YamlExpansion(error).measure(root);
  }

  private Size measure(Node node) {
    Size known = sizes.get(node);
    if (known != null) {
      return known;
    }
    if (node.isTwoStepsConstruction()) {
      throw error.apply(node, "an alias contains itself; move the alias out of its anchor");
    }
    Size size = new Size(1, node instanceof ScalarNode scalar ? scalar.getValue().length() : 0, 0);
    if (node instanceof SequenceNode sequence) {
      for (Node item : sequence.getValue()) {
        size = size.plus(measure(item), 1);
      }
    } else if (node instanceof MappingNode mapping) {
      for (NodeTuple entry : mapping.getValue()) {
        size = size.plus(measure(entry.getValueNode()), measure(entry.getKeyNode()).characters);
      }
    }
    requireAtMost(node, size.values, MAX_VALUES, "values");
    requireAtMost(node, size.characters, MAX_CHARACTERS, "characters");
    requireAtMost(node, size.depth, MAX_DEPTH, "levels");
    sizes.put(node, size);
    return size;
  }

  private void requireAtMost(Node node, long actual, int limit, String unit) {
    if (actual > limit) {
      throw error.apply(node, "the aliases expand to more than " + limit + " " + unit + "; use fewer aliases inside anchors");
    }
  }
}

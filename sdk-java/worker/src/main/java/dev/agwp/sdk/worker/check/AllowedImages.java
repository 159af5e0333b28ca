package dev.agwp.sdk.worker.check;

import dev.agwp.checks.run.RunSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The images that checks may name. */
final class AllowedImages {
  /** A registry, or a name without a tag. A port follows only a host that cannot be the name of an image, as in {@code node:20}. */
  private static final Pattern PREFIX =
      Pattern.compile("((localhost|[A-Za-z0-9-]+\\.[A-Za-z0-9.-]+|[A-Za-z0-9-]+(?=:[0-9]+/))(:[0-9]{1,5})?|[a-z0-9][a-z0-9_-]*)(/[a-z0-9._/-]*)?");
  /** A registry, or a proxy before it, could resolve such a segment to a repository outside the prefix. */
  private static final Pattern RELATIVE_SEGMENT = Pattern.compile("/\\.*/");

  private final List<ImageName> exact = new ArrayList<>();
  /** Each ends with a slash. */
  private final List<String> prefixes = new ArrayList<>();

  /**
   * Reads the values of {@code --allow-image}.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  AllowedImages(List<String> arguments) {
    for (String argument : arguments) {
      if (RunSpec.PINNED_IMAGE.matcher(argument).matches()) {
        exact.add(ImageName.parse(argument));
      } else if (PREFIX.matcher(argument).matches()) {
        addPrefix(argument.replaceFirst("/$", ""));
      } else {
        throw new IllegalArgumentException("--allow-image " + argument + ": specify a repository or a prefix without a tag or a wildcard, such as "
            + "ghcr.io/acme, or one image as NAME@sha256:HEX");
      }
    }
  }

  private void addPrefix(String name) {
    boolean hasRegistry = ImageName.isRegistry(name.split("/", 2)[0]);
    if (hasRegistry) {
      prefixes.add(name + "/");
    }
    // docker.io/node is both a namespace and the short form of docker.io/library/node.
    if (!hasRegistry || name.contains("/")) {
      prefixes.add(ImageName.parse(name).repository() + "/");
    }
  }

  boolean contains(ImageName image) {
    String path = image.repository() + "/";
    return exact.contains(image) || (!RELATIVE_SEGMENT.matcher(path).find() && prefixes.stream().anyMatch(path::startsWith));
  }
}

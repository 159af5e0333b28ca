package dev.agwp.sdk.worker.check;

/**
 * A reference to an image, in the one spelling that Podman and Docker both understand. A tag is dropped, because a digest overrides it.
 *
 * @param repository with its registry, such as {@code docker.io/library/node}
 * @param digest {@code sha256:HEX}, or the empty string
 */
record ImageName(String repository, String digest) {
  private static final String DOCKER_HUB = "docker.io/";

  static ImageName parse(String reference) {
    String[] parts = reference.split("@", 2);
    String name = parts[0].replaceFirst(":[^/]*$", "").replaceFirst("^index\\.docker\\.io/", DOCKER_HUB);
    if (!name.contains("/") || !isRegistry(name.substring(0, name.indexOf('/')))) {
      name = DOCKER_HUB + name;
    }
    return new ImageName(name.replaceFirst("^docker\\.io/(?=[^/]+$)", DOCKER_HUB + "library/"), parts.length == 2 ? parts[1] : "");
  }

  /** Returns whether the first segment of a name is a host. Otherwise the name is on Docker Hub. */
  static boolean isRegistry(String segment) {
    return segment.matches("localhost|.*[.:A-Z].*");
  }

  String reference() {
    return repository + "@" + digest;
  }
}

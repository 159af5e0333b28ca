package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An image in the storage of Podman or else Docker.
 *
 * @param id stays the same when a tag moves
 * @param digests the references {@code NAME@sha256:HEX} under which the engine knows the image
 * @param variables the names of the variables that the image sets
 */
record ContainerImage(String engine, String id, List<String> digests, List<String> variables) {
  static final String NO_ENGINE = "neither podman nor docker is on the PATH";
  private static final String FORMAT = "{{.Id}}{{range .RepoDigests}} {{.}}{{end}}{{range .Config.Env}}{{println}}{{.}}{{end}}";

  static Optional<String> findEngine() {
    return Stream.of("podman", "docker").filter(name -> HostCommand.find(name).isPresent()).findFirst();
  }

  /** Returns the worker's own image, after pulling it if it is missing. */
  static ContainerImage obtain(String reference, Progress progress) throws IOException, InterruptedException {
    return obtain(reference, image -> true, progress);
  }

  /** Returns a check's image. Podman can find an image by its digest alone, with which an allowed name would select any image on the machine. */
  static ContainerImage obtain(ImageName name, Progress progress) throws IOException, InterruptedException {
    return obtain(name.reference(), image -> image.hasName(name), progress);
  }

  private static ContainerImage obtain(String reference, Predicate<ContainerImage> matches, Progress progress)
      throws IOException, InterruptedException {
    String engine = findEngine().orElseThrow(() -> new IOException(NO_ENGINE));
    try {
      return inspect(engine, reference, matches);
    } catch (IOException missing) {
      progress.during("Pulling " + reference, () -> HostCommand.run(engine, "pull", "--quiet", "--", reference));
      return inspect(engine, reference, matches);
    }
  }

  private static ContainerImage inspect(String engine, String reference, Predicate<ContainerImage> matches) throws IOException, InterruptedException {
    List<String> lines = List.of(HostCommand.run(engine, "image", "inspect", "--format", FORMAT, "--", reference).split("\n", -1));
    List<String> names = List.of(lines.get(0).split(" "));
    ContainerImage image = new ContainerImage(engine, "sha256:" + names.get(0).replace("sha256:", ""), names.subList(1, names.size()),
        lines.stream().skip(1).map(variable -> variable.split("=", 2)[0]).toList());
    return Optional.of(image).filter(matches).orElseThrow(() -> new IOException(engine + " knows the image only as " + image.digest()));
  }

  boolean hasName(ImageName name) {
    return digests.stream().map(ImageName::parse).anyMatch(name::equals);
  }

  /** Returns how a statement names the image if the check does not. */
  String digest() {
    return digests.isEmpty() ? id : digests.get(0);
  }
}

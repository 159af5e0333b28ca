package dev.agwp.sdk.worker.check;

import dev.agwp.checks.run.SetupFailure;
import dev.agwp.checks.verify.CheckStatement;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Selects the sandbox of each check: a container of the image that the check names, or else the worker's own. Thread-safe. */
final class CheckSandboxes {
  /**
   * Where a check runs.
   *
   * @param variables the operator's variables that apply there
   */
  record Selection(Sandbox sandbox, Map<String, String> variables) {}

  /**
   * What a worker needs to run checks that name an image.
   *
   * @param own the worker's {@code --image}
   * @param variables the operator's variables for containers
   */
  record Images(AllowedImages allowed, Optional<ContainerImage> own, SandboxFactory factory, Map<String, String> variables) {
    boolean allows(ImageName name) {
      return allowed.contains(name) || own.filter(image -> image.hasName(name)).isPresent();
    }
  }

  private final Selection own;
  private final Images images;
  private final Map<String, Sandbox> tested = new ConcurrentHashMap<>();

  CheckSandboxes(Selection own, Images images) {
    this.own = own;
    this.images = images;
  }

  /** Returns the selection for checks without an image. */
  Selection own() {
    return own;
  }

  /** Returns the statement's {@code sandbox}. A container proves no isolation if the worker's other checks can read the key. */
  String nameInStatement(Sandbox selected) {
    return selected.isolates() && !own.sandbox().isolates() ? CheckStatement.EXPOSED_CONTAINER : selected.name();
  }

  /** Selects the sandbox for a check's image, which is empty if the check names none. */
  Selection select(String reference, Progress progress) throws SetupException, InterruptedException {
    if (reference.isEmpty()) {
      return own;
    }
    ImageName name = ImageName.parse(reference);
    if (!images.allows(name)) {
      throw new SetupException(SetupFailure.IMAGE_NOT_ALLOWED,
          "the worker does not allow the image " + reference + "; start it with --allow-image " + name.repository());
    }
    if (ContainerImage.findEngine().isEmpty()) {
      throw new SetupException(SetupFailure.IMAGE_NOT_ALLOWED,
          "the check needs the image " + reference + ", but " + ContainerImage.NO_ENGINE + "; install one where the check runs");
    }
    ContainerImage image = obtain(name, progress);
    Map<String, String> variables = new LinkedHashMap<>(images.variables());
    // The operator's PATH or JAVA_HOME describes another toolchain.
    image.variables().forEach(variables::remove);
    return new Selection(sandbox(image, reference, progress), variables);
  }

  /** Every check looks its image up again, because the operator can remove images at any time. */
  private static ContainerImage obtain(ImageName name, Progress progress) throws SetupException, InterruptedException {
    try {
      return ContainerImage.obtain(name, progress);
    } catch (IOException failure) {
      throw new SetupException(SetupFailure.SANDBOX_FAILED, "cannot pull the image " + name.reference() + ": " + failure.getMessage());
    }
  }

  private Sandbox sandbox(ContainerImage image, String reference, Progress progress) throws SetupException, InterruptedException {
    String key = reference + " " + image.id();
    Sandbox sandbox = tested.get(key);
    if (sandbox == null) {
      try {
        sandbox = images.factory().container(image, reference, progress);
      } catch (IOException failure) {
        throw new SetupException(SetupFailure.SANDBOX_FAILED,
            "cannot start the image " + reference + ", which must have bash and sleep and fit the worker's CPU: " + failure.getMessage());
      }
      tested.put(key, sandbox);
    }
    return sandbox;
  }
}

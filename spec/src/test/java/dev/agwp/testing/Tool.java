package dev.agwp.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** Programs other than Java that tests call. */
public final class Tool {
  private static final Path LINT = Checkout.path("spec/lint");
  private static final Path INSTALLED = Checkout.path("spec/target/lint");

  private static final String PYTHON = "python3";
  private static final String PYTHON_SKIPPED = "The test of the audit vectors by Python is skipped: python3 is not on the PATH.";
  private static final String SKIPPED = "The tests of the contract by Spectral, redocly and buf are skipped: node and npm are not on the PATH.";

  private Tool() {}

  /** Says in the log of the build which tests {@link #ofNode}, {@link #python}, {@link Command#ofChromium} and {@link Command#ofDeployment} skip. */
  public static void main(String[] args) {
    if (!CiTier.ENABLED) {
      return;
    }
    if (!nodeIsInstalled() && !Command.inCi()) {
      System.out.println(SKIPPED);
    }
    if (!Command.isInstalled(PYTHON) && !Command.inCi()) {
      System.out.println(PYTHON_SKIPPED);
    }
    if (!Command.hasChromium() && !Command.inCi()) {
      System.out.println(Command.CHROMIUM_SKIPPED);
    }
    List<String> missing = Command.OF_DEPLOYMENT.stream().filter(program -> !Command.isInstalled(program)).toList();
    if (!missing.isEmpty() && !Command.inCi()) {
      System.out.println(Command.deploymentSkipped(missing));
    }
  }

  /** Python 3. Without it the test is skipped; in CI it fails. */
  public static String python() {
    if (!Command.isInstalled(PYTHON)) {
      if (Command.inCi()) {
        throw new AssertionError("python3 is missing, and in CI every check runs: install Python 3");
      }
      Assumptions.abort(PYTHON_SKIPPED);
    }
    return PYTHON;
  }

  /**
   * The program of a package pinned in {@code lint/package-lock.json}, installed on first use. Without Node the test is skipped; in CI it
   * fails.
   */
  public static synchronized Path ofNode(String program) {
    if (!nodeIsInstalled()) {
      if (Command.inCi()) {
        throw new AssertionError("node and npm are missing, and in CI every check runs: install Node.js 20 or later");
      }
      Assumptions.abort(SKIPPED);
    }
    Path installed = INSTALLED.resolve("node_modules/.bin").resolve(program);
    try {
      String lock = Files.readString(LINT.resolve("package-lock.json"));
      Path stamp = INSTALLED.resolve("installed-lock.json");
      if (!Files.exists(stamp) || !Files.readString(stamp).equals(lock)) {
        install();
        Files.writeString(stamp, lock);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return installed.toAbsolutePath();
  }

  private static void install() throws IOException {
    Files.createDirectories(INSTALLED);
    for (String file : List.of("package.json", "package-lock.json", ".npmrc")) {
      Files.write(INSTALLED.resolve(file), Files.readAllBytes(LINT.resolve(file)));
    }
    Command.Finished npm = Command.run(INSTALLED, List.of("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund"));
    if (npm.status() != 0) {
      throw new AssertionError("npm ci failed:\n" + npm.output());
    }
  }

  private static boolean nodeIsInstalled() {
    return Command.isInstalled("node") && Command.isInstalled("npm");
  }
}

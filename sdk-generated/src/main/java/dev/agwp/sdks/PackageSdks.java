package dev.agwp.sdks;

import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** Makes the installable packages of all languages in {@code target/dist}, and checks and describes them there: see {@code publishing.md}. */
public final class PackageSdks {
  /** Keys of {@code sdk.properties}, in the order they run. */
  private static final List<String> STEPS = List.of("package", "tools", "lint", "sbom", "reference");
  private static final String SBOM = "sbom.cdx.json";

  private final Path dist;
  private final Path ofJava;
  private final String version;
  private final Instant stamp;
  private final Extent extent;

  /** How much is made. */
  enum Extent {
    /** The packages alone, for those who want to use them. */
    PACKAGES,
    /** Also what checks and describes them, as far as that is quick. */
    DRY_RUN,
    /** All that a release hands out. */
    RELEASE;

    boolean runs(String step, Properties sdk) {
      return sdk.containsKey(step) && switch (this) {
        case PACKAGES -> step.equals("package");
        case DRY_RUN -> !step.equals("reference") && !sdk.containsKey(step + ".thorough");
        case RELEASE -> true;
      };
    }
  }

  private PackageSdks(Path module, String version, Instant stamp, Extent extent) {
    this.dist = module.resolve("target/dist");
    this.ofJava = module.resolveSibling("sdk-java/target");
    this.version = version;
    this.stamp = stamp;
    this.extent = extent;
  }

  /** @param args the folder of this module, the version, the time that files in archives bear, an {@link Extent} */
  public static void main(String[] args) throws IOException {
    Path module = Path.of(args[0]);
    PackageSdks packages = new PackageSdks(module, args[1], Instant.parse(args[2]), Extent.valueOf(args[3]));
    // Installers would otherwise select a package that was built before the version changed.
    Scratch.delete(packages.dist);
    Files.createDirectories(packages.dist);
    packages.sbomOfJava().ifPresent(sbom -> sbom.write(packages.ofJava, "agwp-java-" + args[1]));
    if (packages.extent != Extent.PACKAGES) {
      Path starter = module.resolveSibling("sdk-java/spring-boot-starter/target");
      Sbom.read(starter.resolve(SBOM)).write(starter, "agwp-spring-boot-starter-" + args[1]);
    }
    // At once: they mostly wait for registries.
    SdkFolder.all(module).parallelStream().forEach(sdk -> {
      if (sdk.toolchain().isThereFor("the SDK for " + sdk.language() + " and its tests")) {
        packages.make(sdk);
      }
    });
  }

  private void make(SdkFolder sdk) {
    sdk.copyToTarget();
    Map<String, String> environment = Map.of("AGWP_VERSION", sdk.version(version), "SOURCE_DATE_EPOCH", String.valueOf(stamp.getEpochSecond()));
    List<String> steps = STEPS.stream().filter(step -> extent.runs(step, sdk.toolchain().properties())).toList();
    for (String step : steps) {
      Finished finished = sdk.toolchain().run(step, environment);
      if (finished.status() != 0) {
        throw new IllegalStateException("the SDK for " + sdk.language() + " fails at " + step + "= of its sdk.properties:\n" + finished.output());
      }
    }
    if (steps.contains("sbom")) {
      Sbom sbom = Sbom.read(sdk.target().resolve(SBOM));
      sbomOfJava().ifPresent(sbom::takeOver);
      sbom.write(dist, "agwp-" + sdk.language() + "-" + sdk.version(version));
    }
  }

  /** The sdk-java module builds it for every extent except {@link Extent#PACKAGES}. */
  private Optional<Sbom> sbomOfJava() {
    return extent != Extent.PACKAGES ? Optional.of(Sbom.read(ofJava.resolve(SBOM))) : Optional.empty();
  }
}

package dev.agwp.sdks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.sdk.testing.PrivateAuthority;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Extended;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The packages as they were made, on a real server. */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class SdkPackagesTest {
  private static final Path MODULE = Path.of("").toAbsolutePath();
  private static final String VERSION = System.getProperty("agwp.version");

  @TempDir
  private Path folder;

  static List<SdkFolder> sdks() {
    return SdkFolder.all(MODULE);
  }

  @Test
  void there_is_an_sdk_for_each_language_promised() {
    assertThat(sdks()).extracting(SdkFolder::language).contains("go", "kotlin", "python", "rust", "typescript");
  }

  @ParameterizedTest
  @MethodSource("sdks")
  @Extended
  void a_package_passes_its_own_tests_on_a_real_server(SdkFolder sdk) throws IOException {
    assertPasses(sdk, "test");
  }

  static List<SdkFolder> sdksWithMore() {
    return sdks().stream().filter(sdk -> sdk.toolchain().properties().containsKey("thorough")).toList();
  }

  @Thorough
  @ParameterizedTest
  @MethodSource("sdksWithMore")
  void a_package_passes_them_on_every_runtime_that_it_promises(SdkFolder sdk) throws IOException {
    assertPasses(sdk, "thorough");
  }

  private void assertPasses(SdkFolder sdk, String command) throws IOException {
    assumeTool(sdk);
    PrivateAuthority authority = PrivateAuthority.in(folder);
    Path ofTls = Files.createDirectory(folder.resolve("tls"));
    try (HostedServer server = HostedServer.start(folder);
        ServerProcess tlsServer = ServerProcess.startWith(ofTls,
            "--tls-cert", authority.certificate().toString(), "--tls-key", authority.key().toString())) {
      Finished tests = sdk.toolchain().run(command, Map.of("AGWP_SERVER", server.uri().toString(),
          "AGWP_SERVER_JAR", MODULE.resolveSibling("server/app/target/agwp-server.jar").toString(),
          "AGWP_TLS_SERVER", tlsServer.uri().toString(), "AGWP_TLS_CA", authority.ca().toString(),
          "AGWP_TEST_CERT", authority.certificate().toString(), "AGWP_TEST_KEY", authority.key().toString(),
          "AGWP_TEST_ELAPSED_TIME", String.valueOf(Thorough.ASKED)));

      assertThat(tests.status()).as(tests.output()).isZero();
    }
  }

  @ParameterizedTest
  @MethodSource("sdks")
  void a_package_bears_the_version_of_the_contract_and_its_proto(SdkFolder sdk) {
    assumeTool(sdk);
    assertThat(sdk.target().resolve(sdk.toolchain().properties().getProperty("proto"))).content().contains("package agwp.v1;");
    assertThat(MODULE.resolve("target/dist").resolve(sdk.toolchain().properties().getProperty("artifact").replace("@VERSION@", sdk.version(VERSION))))
        .isRegularFile();
  }

  @Test
  void a_development_version_has_the_form_that_its_package_manager_orders_before_the_release() {
    List<SdkFolder> withProductVersion = sdks().stream().filter(sdk -> !sdk.language().equals("go")).toList();

    assertThat(withProductVersion).extracting(sdk -> sdk.language() + " " + sdk.version("3.4.0-SNAPSHOT"))
        .containsExactly("kotlin 3.4.0-SNAPSHOT", "python 3.4.0.dev0", "rust 3.4.0-dev.0", "typescript 3.4.0-dev.0");
    assertThat(withProductVersion).extracting(sdk -> sdk.version("3.4.0")).containsOnly("3.4.0");
  }

  @Test
  void go_module_has_a_version_1_of_its_own() {
    assertThat(sdks()).filteredOn(sdk -> sdk.language().equals("go")).extracting(sdk -> sdk.version(VERSION)).singleElement().asString()
        .matches("1\\.\\d+\\.\\d+(-dev\\.0)?");
  }

  private static void assumeTool(SdkFolder sdk) {
    assumeTrue(sdk.toolchain().isInstalled(), "skipped: " + sdk.toolchain().tool() + " is not on the PATH");
  }
}

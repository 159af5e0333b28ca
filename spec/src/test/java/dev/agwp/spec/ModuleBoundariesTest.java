package dev.agwp.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The compiler keeps each module within its dependencies. These tests limit the dependencies. */
final class ModuleBoundariesTest {
  private static final List<MavenModule> REACTOR = MavenModule.reactor(Set.of("kotlin-sdk"));

  @ParameterizedTest
  @ValueSource(strings = {"sdk-java", "sdk-java/spring-boot-starter", "sdk-generated/kotlin/package"})
  void sdk_users_receive_neither_the_check_runner_nor_contract_diff(String sdk) {
    List<String> received = withDependencies(sdk);

    assertThat(received).containsOnly(sdk, "sdk-java", "spec/attestation");
    assertThat(Repository.files(".java")).filteredOn(file -> received.stream().anyMatch(module -> file.startsWith(module + "/src/main")))
        .isNotEmpty().noneMatch(file -> file.toString().matches(".*/dev/agwp/(sdk/worker|checks|spec)/.*"));
  }

  @Test
  void service_depends_on_no_command() {
    assertThat(withDependencies("server")).containsOnly("server", "spec/checks", "spec", "spec/attestation");
  }

  @Test
  void command_line_does_not_depend_on_the_service() {
    assertThat(withDependencies("server/cli")).contains("sdk-java").doesNotContain("server");
  }

  private static List<String> withDependencies(String directory) {
    return MavenModule.withDependencies(REACTOR.stream().filter(module -> module.matches(directory)).toList(), REACTOR).stream()
        .map(MavenModule::directory).toList();
  }
}

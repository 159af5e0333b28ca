package dev.agwp.app.configuration;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.app.Main;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.OptionSpec;

/** Which unknown variables resemble a setting of serve. */
final class MisspeltVariablesTest {
  private static final List<OptionSpec> OPTIONS = Main.commandLine("serve").getSubcommands().get("serve").getCommandSpec().options().stream()
      .filter(option -> !option.usageHelp() && !option.versionHelp()).toList();

  @ParameterizedTest
  @CsvSource({"AGWP_DB_URL, DB", "AGWP_DBURL, DB", "AGWP_DATABASE, DB", "AGWP_DATABASE_URL, DB", "AGWP_POSTGRES_URL, DB", "AGWP_DB_PASSWORD, DB",
      "agwp_db, DB", "AGWP_DB_POOL, DB_POOL_SIZE", "AGWP_CONFIG_FILE, CONFIG", "AGWP_ARCHIVE_DIR, ARCHIVE", "AGWP_ARCHVE, ARCHIVE", "AGWP_PROT, PORT",
      "AGWP_REQUIRE_FENCE, REQUIRE_FENCING", "AGWP_JWT_PRINCIPAL, JWT_PRINCIPALS", "AGWP_JWT_REQUIRE_CLAIM_2, JWT_REQUIRE_CLAIM",
      "AGWP_TLS_CERT_FILE, TLS_CERT", "AGWP_JOB_LOG_BYTES, JOB_LOG_MAX_MIB"})
  void near_miss_is_rejected_with_the_intended_name(String name, String intended) {
    assertThatThrownBy(() -> check(Map.of(name, "value"))).hasMessageStartingWith(name + " is not a setting; did you mean AGWP_" + intended + "?");
  }

  @ParameterizedTest
  @ValueSource(strings = {"DB_FILE", "OTLP_HEADERS_FILE", "SERVER", "TOKEN", "CA_FILE", "RELAY_SOURCE", "OPTIONS", "REPO", "WORKER_LEASE", "JOB_ID",
      "JOB_NAME", "JOB_TYPE", "QUEUE", "ATTEMPTS", "PAYLOAD", "PAYLOAD_DB", "OMITTED_FIELDS", "COMMIT", "SUBJECT", "SUBJECT_DIGEST", "LEASE_ID",
      "FENCING_TOKENS", "PROCESS_TREE", "SERVER_JAR", "TEST_CERT", "TEST_ELAPSED_TIME", "TLS_CA", "TLS_SERVER", "PACKAGE", "RUNTIME_JDK", "URL",
      "VERSION", "HOME", "NO_COLOR"})
  void variable_with_another_use_is_accepted(String name) {
    assertThatNoException().isThrownBy(() -> check(Map.of("AGWP_" + name, "value")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"AGWP", "AGWP_DB", "AGWP_POSTGRESQL_HL", "AGWP_TLS"})
  void variables_of_a_kubernetes_service_are_accepted(String service) {
    assertThatNoException().isThrownBy(() -> check(Map.of(service + "_SERVICE_HOST", "127.0.0.1", service + "_SERVICE_PORT", "80",
        service + "_SERVICE_PORT_API", "80", service + "_PORT", "tcp://127.0.0.1:80", service + "_PORT_80_TCP", "tcp://127.0.0.1:80",
        service + "_PORT_80_TCP_PROTO", "tcp", service + "_PORT_80_TCP_PORT", "80", service + "_PORT_80_TCP_ADDR", "127.0.0.1")));
  }

  @Test
  void variables_that_a_setting_expands_are_accepted() {
    assertThatNoException().isThrownBy(() -> check(Map.of("AGWP_DB", "postgres://${env:AGWP_HOST_NAME:-localhost}/d?password=${AGWP_DB_PASSWORD}",
        "AGWP_HOST_NAME", "localhost", "AGWP_DB_PASSWORD", "tulip")));
  }

  private static void check(Map<String, String> environment) {
    MisspeltVariables.reject(environment, () -> OPTIONS, option -> true);
  }
}

package dev.agwp.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.RecordingClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class ConfigurationTest {
  record Person(String firstName, @JsonProperty("years") int age) {}

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(AgwpAutoConfiguration.class));
  private final ApplicationContextRunner recording = runner.withBean(RecordingClient.class);

  @Test
  void server_is_required_without_a_client_bean() {
    runner.run(context -> assertThat(context).getFailure()
        .hasRootCauseMessage("set agwp.server to the URL of the AGWP server, or define an AgwpClient bean"));
  }

  @Test
  void application_without_handlers_runs_no_worker() {
    recording.run(context -> assertThat(context.getBean(WorkerLifecycle.class).isRunning()).isFalse());
  }

  @Test
  void shutdown_has_no_cleanup_timeout_by_default() {
    recording.run(context -> assertThat(context.getBean(AgwpProperties.class).worker().cleanupTimeout()).isNull());
  }

  @Test
  void token_over_plain_http_is_opt_in() {
    ApplicationContextRunner remote = runner.withPropertyValues("agwp.server=http://agwp.example", "agwp.token=secret");

    remote.run(context -> assertThat(context).getFailure().rootCause().hasMessageStartingWith("the token would be sent unencrypted"));
    remote.withPropertyValues("agwp.allow-insecure-token=true").run(context -> assertThat(context).hasSingleBean(AgwpClient.class));
  }

  @Test
  void ca_file_is_read_at_startup() {
    runner.withPropertyValues("agwp.server=https://agwp.example", "agwp.ca-file=pom.xml")
        .run(context -> assertThat(context).getFailure().hasMessageContaining("cannot read certificates from"));
  }

  @Test
  void binds_the_environment_variables_of_the_commands() {
    Map<String, Object> variables =
        Map.of("AGWP_SERVER", "https://agwp.example", "AGWP_TOKEN", "secret", "AGWP_CA_FILE", "ca.pem", "AGWP_WORKER_LEASE", "90");
    recording.withInitializer(context -> context.getEnvironment().getPropertySources()
        .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables))).run(context -> {
          AgwpProperties properties = context.getBean(AgwpProperties.class);

          assertThat(properties.server()).isEqualTo(URI.create("https://agwp.example"));
          assertThat(properties.token()).isEqualTo("secret");
          assertThat(properties.caFile()).hasFileName("ca.pem");
          assertThat(properties.worker().lease()).isEqualTo(Duration.ofSeconds(90));
        });
  }

  @Test
  void health_jdbc_and_transactions_are_optional() {
    recording
        .withClassLoader(new FilteredClassLoader("org.springframework.boot.health", "org.springframework.jdbc", "org.springframework.transaction"))
        .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("agwpHealthIndicator").doesNotHaveBean("agwpOutbox")
            .doesNotHaveBean("agwpStepTransactionCheck"));
    recording.withPropertyValues("management.health.agwp.enabled=false").run(context -> assertThat(context).doesNotHaveBean("agwpHealthIndicator"));
  }

  @Test
  void payloads_ignore_the_settings_of_the_jackson_3_mapper() {
    recording.withConfiguration(AutoConfigurations.of(JacksonAutoConfiguration.class))
        .withPropertyValues("spring.jackson.property-naming-strategy=SNAKE_CASE").run(context -> {
          Person ada = new Person("Ada", 36);
          context.getBean(AgwpClient.class).enqueue(JobType.of("people", Person.class), ada);

          assertThat(context.getBean(JsonMapper.class).writeValueAsString(ada)).isEqualTo("{\"first_name\":\"Ada\",\"years\":36}");
          assertThat(context.getBean(RecordingClient.class).requests()).singleElement()
              .satisfies(request -> assertThat(request.getPayload()).isEqualTo(Map.of("firstName", "Ada", "years", 36)));
        });
  }

  @Test
  void every_property_has_metadata_and_is_in_the_readme() throws IOException {
    byte[] metadata = new ClassPathResource("META-INF/spring-configuration-metadata.json").getContentAsByteArray();
    List<JsonNode> properties = new JsonMapper().readTree(metadata).path("properties").valueStream().toList();
    String readme = Files.readString(Path.of("README.md"));

    assertThat(properties).extracting(property -> property.path("name").asString()).contains("agwp.server", "agwp.worker.grace")
        .allSatisfy(name -> assertThat(readme).contains("`" + name));
    assertThat(properties).allSatisfy(property -> assertThat(property.path("description").asString()).isNotBlank());
  }
}

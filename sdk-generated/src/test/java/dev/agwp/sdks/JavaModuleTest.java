package dev.agwp.sdks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** The jar of sdk-java on the module path. Here, since it gets its descriptor after its own tests. */
final class JavaModuleTest {
  private static final String JARS = Stream
      .of(AgwpClient.class, DsseEnvelope.class, ObjectMapper.class, JsonParser.class, JsonProperty.class, JavaTimeModule.class, Logger.class,
          Nullable.class)
      .map(type -> Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString())).toString())
      .collect(Collectors.joining(File.pathSeparator));

  @Test
  void a_module_that_requires_the_sdk_for_java_and_nothing_else_runs_a_job(@TempDir Path folder) {
    String classes = folder.resolve("classes").toString();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, "-proc:none", "--release", "17", "-d", classes, "-p", JARS,
        "src/test/resources/modular/module-info.java", "src/test/resources/modular/app/Main.java");
    assertThat(status).as(errors.toString()).isZero();

    try (HostedServer server = HostedServer.start(folder)) {
      Finished program = Command.run(new ProcessBuilder(Command.java("-Dslf4j.internal.verbosity=ERROR", "-p", classes + File.pathSeparator + JARS,
          "-m", "app/app.Main", server.uri().toString(), "modular")));

      assertThat(program.output().lines())
          .containsExactly("automatic, which jlink refuses: []", "listed: done", "raw: succeeded", "guard: true", "evidence: dev.agwp.attestation");
    }
  }
}

package dev.agwp.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.remote.Agwp;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.PromisedNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class PromisedNamesTest {
  private static final Pattern METRIC = Pattern.compile("(?m)^# TYPE (agwp_\\w+) ");
  private static final Pattern NAME_IN_SOURCE = Pattern.compile("\"((?:agwp|http|messaging)[._][a-z_.]+)\"");

  @Test
  void commands_and_options_keep_their_names() throws IOException {
    PromisedNames.assertListed("server-commands", PromisedNames.ofCommands(Main.commandLine(), new CommandLine(Agwp.class)));
  }

  @Test
  void metrics_keep_their_names() throws IOException {
    Set<String> metrics = new TreeSet<>();
    try (TestDatabase sqlite = TestDatabase.sqlite(); TestDatabase postgresql = TestDatabase.postgresql()) {
      for (TestDatabase database : List.of(sqlite, postgresql)) {
        Api api = database.serve();
        String jobId = api.aClaimedJob("w");
        api.call("heartbeat", jobId, "w").ok();
        api.call("complete", jobId, "w").ok();
        METRIC.matcher(api.get("/metrics").text()).results().forEach(type -> metrics.add(type.group(1)));
      }
    }
    metrics.removeAll(PromisedNames.read("conditional-metrics"));

    PromisedNames.assertListed("metrics", metrics);
  }

  /** These appear only with TLS or OTLP, or after a failure. Prometheus names have a unit or {@code _total} that the source lacks. */
  @Test
  void conditional_metrics_keep_their_names() throws IOException {
    Set<String> registered = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        NAME_IN_SOURCE.matcher(Files.readString(file)).results().forEach(name -> registered.add(name.group(1).replace('.', '_')));
      }
    }

    assertThat(PromisedNames.read("conditional-metrics")).isNotEmpty()
        .allSatisfy(metric -> assertThat(registered).containsAnyOf(metric.replace('.', '_'), metric.replaceFirst("_(total|seconds)$", "")));
  }
}

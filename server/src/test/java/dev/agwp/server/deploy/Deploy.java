package dev.agwp.server.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of server/deploy, as the programs that they are for read them. */
final class Deploy {
  static final Path FOLDER = Checkout.path("server/deploy");
  static final String PLAIN = "image=agwp:1,insecureBehindProxy=true";
  static final String TLS = "image=agwp:1,tlsSecretName=agwp-tls";

  private static final YAMLMapper YAML = new YAMLMapper();

  private Deploy() {}

  static Finished run(String program, String... args) {
    ProcessBuilder command = new ProcessBuilder(Stream.concat(Stream.of(Command.ofDeployment(program)), Stream.of(args)).toList());
    command.environment().put("AGWP_DB_PASSWORD", "secret");
    return Command.run(command.directory(FOLDER.toFile()));
  }

  static Finished chart(String values) {
    return run("helm", "template", "agwp", "chart", "--set", values);
  }

  /** The one resource of this kind. */
  static JsonNode resource(String manifests, String kind) throws IOException {
    List<JsonNode> all = YAML.readerFor(JsonNode.class).<JsonNode>readValues(manifests).readAll();
    return all.stream().filter(each -> each.path("kind").asText().equals(kind)).findFirst().orElseThrow();
  }

  /** Compose holds the file to its schema as it reads it. */
  static JsonNode composeServices() throws IOException {
    return YAML.readTree(run("docker-compose", "config").orThrow()).get("services");
  }

  /** What follows this beginning in a file whose lines go on after a backslash. */
  static String line(String file, String beginning) throws IOException {
    String text = Files.readString(FOLDER.resolve(file)).replaceAll("\\\\\n *", "");
    return Pattern.compile("(?m)^" + beginning + "(.*)").matcher(text).results().findFirst().orElseThrow().group(1);
  }

  static List<String> ofDockerfile(String instruction) throws IOException {
    return words(YAML.readTree(line("Dockerfile", instruction + " ")));
  }

  static List<String> words(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }
}

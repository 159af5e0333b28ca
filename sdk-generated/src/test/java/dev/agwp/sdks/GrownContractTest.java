package dev.agwp.sdks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openapitools.codegen.DefaultGenerator;
import org.openapitools.codegen.config.CodegenConfigurator;

/** The contract alone makes an SDK whole (ADR-0042): what it gains is there in each language, and nobody writes a line for it. */
@Thorough
final class GrownContractTest {
  private static final Path MODULE = Path.of("").toAbsolutePath();
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final List<String> TOLD = List.of("a b c", "top", "room_locked: The room is locked.");
  private static final String JOB = """
      {"job_id": "j1", "queue": "q", "state": "queued", "priority": 0, "attempts": 0, "max_attempts": 5, "shelf": "top",
       "run_at": "2026-12-01T10:00:00.000Z", "created_at": "2026-12-01T10:00:00.000Z", "updated_at": "2026-12-01T10:00:00.000Z"}""";

  @TempDir
  private Path folder;
  private HttpServer server;

  static List<SdkFolder> sdks() {
    return SdkFolder.all(MODULE).stream().filter(sdk -> sdk.toolchain().properties().containsKey("grown")).toList();
  }

  @BeforeEach
  void serveWhatIsNew() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", GrownContractTest::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @MethodSource("sdks")
  void an_operation_a_field_and_an_error_code_that_the_contract_gains_can_be_used_at_once(SdkFolder sdk) throws IOException {
    assumeTrue(sdk.toolchain().isInstalled(), "skipped: " + sdk.toolchain().tool() + " is not on the PATH");
    SdkFolder grown = sdk.at(folder.resolve(sdk.language()));
    generate(grown.folder(), grown.target(), aGrownContract());
    grown.putTogether();

    Finished program = grown.toolchain().run("grown",
        Map.of("AGWP_SERVER", address(), "AGWP_PACKAGE", sdk.target().toString()));

    assertThat(program.output().lines()).containsExactlyElementsOf(TOLD);
  }

  @Test
  void what_the_contract_gains_can_be_used_at_once_in_java() throws IOException {
    Path sdk = MODULE.resolveSibling("sdk-java");
    generate(sdk, folder.resolve("generated"), aGrownContract());
    String classes = folder.resolve("classes").toString();
    String libraries = System.getProperty("java.class.path");
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, "-proc:none", "-Xprefer:source", "-d", classes, "-cp", libraries,
        "-sourcepath", folder.resolve("generated/java") + File.pathSeparator + sdk.resolve("src/main/java"), "src/test/resources/Grown.java");
    assertThat(status).as(errors.toString()).isZero();

    // Among the libraries of these tests SLF4J finds none to log with, and would say so.
    Finished program = Command.run(new ProcessBuilder(
        Command.java("-Dslf4j.internal.verbosity=ERROR", "-cp", classes + File.pathSeparator + libraries, "Grown", address())));

    assertThat(program.output().lines()).containsExactlyElementsOf(TOLD);
  }

  private String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private Path aGrownContract() throws IOException {
    JsonNode contract = YAML.readTree(MODULE.resolve("../spec/openapi.yaml").toFile());
    Path grown = folder.resolve("openapi.yaml");
    YAML.writeValue(grown.toFile(), YAML.readerForUpdating(contract).readValue(GrownContractTest.class.getResource("/grown.yaml").openStream()));
    return grown;
  }

  /** As regenerate.py does. */
  private static void generate(Path sdk, Path target, Path contract) {
    CodegenConfigurator options = CodegenConfigurator.fromFile(sdk.resolve("generator.yaml").toString())
        .setInputSpec(contract.toString())
        .setTemplateDir(sdk.resolve("templates").toString())
        .setOutputDir(target.toString());
    new DefaultGenerator().opts(options.toClientOptInput()).generate();
  }

  private static void answer(HttpExchange call) throws IOException {
    // Languages differ in the order of the parameters.
    String asked = call.getRequestMethod() + " " + String.join(" ", Stream.of(call.getRequestURI().toString().split("[?&]")).sorted().toList());
    boolean locked = asked.contains("room=locked");
    String answer = switch (asked) {
      case "GET /v1/shelves page_size=2 room=r1" -> "{\"shelves\": [{\"name\": \"a\"}, {\"name\": \"b\"}], \"next_page_token\": \"t\"}";
      case "GET /v1/shelves page_size=2 page_token=t room=r1" -> "{\"shelves\": [{\"name\": \"c\"}]}";
      case "POST /v1/jobs" -> new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).contains("\"top\"") ? JOB : "{}";
      default -> "{\"code\": \"room_locked\", \"detail\": \"The room is locked.\"}";
    };
    byte[] body = answer.getBytes(StandardCharsets.UTF_8);
    call.getResponseHeaders().set("Content-Type", "application/json");
    call.sendResponseHeaders(locked ? 409 : 200, body.length);
    try (call) {
      call.getResponseBody().write(body);
    }
  }
}

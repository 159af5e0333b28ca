package dev.agwp.spec.diff.gate.ci;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.HttpServer;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The first step of each GitHub Action chooses between the release's jar and a build. A file server on loopback stands in for GitHub. */
@CiTier
final class ActionDownloadTest {
  enum Action {
    GATE("server/gate", "agwp.jar"), CONTRACT_DIFF("spec/contract-diff", "contract-diff.jar");

    private final String path;
    private final String jar;

    Action(String path, String jar) {
      this.path = path;
      this.jar = jar;
    }
  }

  private static final Path ROOT = Checkout.ROOT;

  @TempDir
  private Path directory;
  private Path sources;
  private Path assets;
  private HttpServer github;

  @BeforeEach
  void publishRelease() throws IOException {
    Command.installed("curl", "curl");
    sources = Files.createDirectory(directory.resolve("agwp sources"));
    assets = Files.createDirectories(directory.resolve("site/acme/agwp/releases/download/v7.1.0"));
    bash(sources, """
        tar -C "$0" -cf - .github server/gate spec/contract-diff/{action.yml,build.sh,pom.xml} | tar -xf -
        mkdir -p .mvn sdk-java/templates {spec{,/attestation,/checks,/contract-diff},sdk-java{,/worker},server/cli}/src/main
        touch {spec{,/attestation,/checks},sdk-java{,/worker},server/cli}/pom.xml spec/openapi.yaml sdk-java/generator.yaml
        echo '  <version>7.1.0</version>' > pom.xml
        git init -q -b main && git config user.name test && git config user.email test@agwp.example
        git commit -q --allow-empty -m release && git tag -a -m release v7.1.0 && git commit -q --allow-empty -m later
        git clone -q --bare . ../site/acme/agwp.git && git -C ../site/acme/agwp.git update-server-info
        """);
    bash(assets, "for jar in agwp.jar agwp-server.jar contract-diff.jar; do echo \"released $jar\" > $jar; done; sha256sum -- *.jar > SHA256SUMS");
    github = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    github.createContext("/", exchange -> {
      String path = exchange.getRequestURI().getPath();
      Path file = directory.resolve("site" + path.replaceFirst("^/storage", ""));
      if (path.startsWith("/acme/agwp/releases/")) {
        // GitHub redirects every download to its storage.
        exchange.getResponseHeaders().set("Location", "/storage" + path);
        exchange.sendResponseHeaders(302, -1);
      } else if (Files.isRegularFile(file)) {
        exchange.sendResponseHeaders(200, Files.size(file));
        Files.copy(file, exchange.getResponseBody());
      } else {
        exchange.sendResponseHeaders(404, -1);
      }
      exchange.close();
    });
    github.start();
  }

  @AfterEach
  void stopServer() {
    github.stop(0);
  }

  @ParameterizedTest
  @EnumSource(Action.class)
  void tag_or_commit_of_a_release_downloads_its_jar(Action action) throws IOException {
    for (String ref : List.of("v7.1.0", bash(sources, "git rev-parse HEAD~").strip())) {
      Step step = locate(action, ref);

      assertThat(step.outputs()).as(step.log()).doesNotContainKey("cache-key");
      assertThat(Path.of(step.outputs().get("jar"))).hasContent("released " + action.jar);
    }
    assertThat(ROOT.resolve(".github/release-assets")).as("the release attaches it").content().contains("/" + action.jar + " ", "> SHA256SUMS");
  }

  @ParameterizedTest
  @EnumSource(Action.class)
  void other_refs_build_their_own_sources(Action action) throws IOException {
    for (String ref : List.of("main", bash(sources, "git rev-parse HEAD").strip(), "")) {
      assertThat(assertBuilds(locate(action, ref))).doesNotContain("::warning");
    }
  }

  @ParameterizedTest
  @EnumSource(Action.class)
  void jar_without_a_matching_checksum_is_not_used(Action action) throws IOException {
    Files.writeString(assets.resolve(action.jar), "damaged");
    assertThat(assertBuilds(locate(action, "v7.1.0"))).contains("::warning::", "checksum");

    Files.writeString(assets.resolve("SHA256SUMS"), "");
    assertThat(assertBuilds(locate(action, "v7.1.0"))).contains("::warning::", "checksum");
  }

  @ParameterizedTest
  @EnumSource(Action.class)
  void missing_asset_falls_back_to_a_build(Action action) throws IOException {
    Files.delete(assets.resolve(action.jar));

    assertThat(assertBuilds(locate(action, "v7.1.0"))).contains("::warning::", "Cannot download");
  }

  private record Step(Map<String, String> outputs, String log) {}

  /** Returns the log. The later steps build the jar if there is a cache key and no file. */
  private static String assertBuilds(Step step) {
    assertThat(step.outputs()).as(step.log()).containsKey("cache-key");
    assertThat(Path.of(step.outputs().get("jar"))).doesNotExist();
    return step.log();
  }

  private Step locate(Action action, String ref) throws IOException {
    Path actionPath = sources.resolve(action.path);
    JsonNode step = new YAMLMapper().readTree(actionPath.resolve("action.yml").toFile()).at("/runs/steps/0");
    Path temporary = Files.createTempDirectory(directory, "runner");
    Path outputFile = Files.createFile(temporary.resolve("outputs"));
    ProcessBuilder shell = new ProcessBuilder("bash", "-eo", "pipefail", "-c", step.get("run").asText()).directory(directory.toFile());
    shell.environment().putAll(Map.of("GITHUB_ACTION_PATH", actionPath.toString(), "GITHUB_OUTPUT", outputFile.toString(),
        "GITHUB_SERVER_URL", "http://127.0.0.1:" + github.getAddress().getPort(), "RUNNER_TEMP", temporary.toString(),
        "XDG_CACHE_HOME", temporary.toString(), "no_proxy", "127.0.0.1"));
    Map<String, String> context = Map.of("${{ github.action_repository }}", "acme/agwp", "${{ github.action_ref }}", ref);
    step.get("env").forEachEntry((name, expression) -> shell.environment().put(name, context.getOrDefault(expression.asText(), "")));
    String log = Command.run(shell).orThrow();
    Map<String, String> outputs = new HashMap<>();
    Files.readAllLines(outputFile).stream().map(line -> line.split("=", 2)).forEach(output -> outputs.put(output[0], output[1]));
    return new Step(outputs, log);
  }

  private static String bash(Path workingDirectory, String script) {
    return Command.run(workingDirectory, List.of("bash", "-eo", "pipefail", "-c", script, ROOT.toString())).orThrow();
  }
}

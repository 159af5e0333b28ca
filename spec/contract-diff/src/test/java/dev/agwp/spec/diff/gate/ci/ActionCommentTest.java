package dev.agwp.spec.diff.gate.ci;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The step of the GitHub Action that writes the pull request comment, against a mock of GitHub's API on loopback. */
@CiTier
final class ActionCommentTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ISSUES = "/repos/acme/shop/issues/";
  private static final User BOT = new User("github-actions[bot]", "Bot");
  private static final User ADA = new User("ada", "User");
  private static final Map<String, User> TOKENS = Map.of("Bearer job", BOT, "Bearer read-only", BOT, "Bearer personal", ADA);

  record User(String login, String type) {}

  record Comment(int id, User user, String body) {}

  private final Path directory;
  private final HttpServer github;
  private final List<Comment> comments = new CopyOnWriteArrayList<>();
  private final Map<String, String> context = new HashMap<>(Map.of("inputs.token", "job", "github.event.pull_request.number", "7"));

  ActionCommentTest(@TempDir Path directory) throws IOException {
    Stream.of("curl", "jq").forEach(program -> Command.installed(program, program));
    this.directory = directory;
    github = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    github.createContext("/", this::serve);
    github.start();
  }

  @AfterEach
  void stopServer() {
    github.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "personal"})
  void edits_its_own_comment_on_a_later_page(String token) throws IOException {
    context.put("inputs.token", token);
    while (comments.size() < 200) {
      add(ADA, "Looks good.");
    }
    comment("First");
    String report = "\"Größe\" `a\\b` $HOME\n\n| x |\n";

    assertThat(comment(report)).isEmpty();

    assertThat(comments).hasSize(201);
    assertThat(comments.get(200).body()).startsWith("<!-- contract-diff ").endsWith(" -->\n" + report);
  }

  @Test
  void leaves_copies_of_its_marker_alone() throws IOException {
    comment("First");
    String body = comments.remove(0).body();
    add(ADA, body);
    add(BOT, "> " + body);

    comment("Second");

    assertThat(reports()).containsExactly("First", "First", "Second");
  }

  @ParameterizedTest
  @ValueSource(strings = {"inputs.documents", "inputs.document", "inputs.base", "inputs.breaks", "inputs.comment-key", "job", "workflow"})
  void two_uses_keep_separate_comments(String difference) throws IOException {
    for (String run : List.of("1", "2")) {
      for (String use : List.of("a", "b")) {
        context.put(difference, use);
        comment(use + run);
      }
    }

    assertThat(reports()).containsExactly("a2", "b2");
  }

  @Test
  void a_new_base_commit_keeps_the_comment() throws IOException {
    for (String digit : List.of("a", "b")) {
      context.put("inputs.base", digit.repeat(40));
      comment(digit);
    }

    assertThat(reports()).containsExactly("b");
  }

  @Test
  void a_run_without_changes_adds_no_comment_but_updates_one() throws IOException {
    context.put("steps.compare.outputs.unchanged", "true");
    comment("No difference");
    assertThat(comments).isEmpty();

    context.remove("steps.compare.outputs.unchanged");
    comment("A break");
    context.put("steps.compare.outputs.unchanged", "true");
    comment("No difference");
    assertThat(reports()).containsExactly("No difference");
  }

  @Test
  void a_run_without_a_report_replaces_the_stale_one() throws IOException {
    comment("Passed");
    context.remove("steps.compare.outputs.report");

    runStep();

    assertThat(reports()).singleElement().asString().contains("could not compare", "/acme/shop/actions/runs/42");
  }

  @ParameterizedTest
  @ValueSource(strings = {"read-only", "expired"})
  void a_token_that_cannot_comment_is_a_warning(String token) throws IOException {
    context.put("inputs.token", token);

    assertThat(comment("A break")).contains("::warning::Cannot comment", "pull-requests");
    assertThat(comments).isEmpty();
  }

  static JsonNode step() throws IOException {
    return new YAMLMapper().readTree(Path.of("action.yml").toFile()).at("/runs/steps").valueStream()
        .filter(step -> step.path("name").asText().equals("Comment")).findFirst().orElseThrow();
  }

  private String comment(String report) throws IOException {
    context.put("steps.compare.outputs.report", Files.writeString(directory.resolve("report.md"), report).toString());
    return runStep();
  }

  /** Returns the log of the step, which must succeed. */
  private String runStep() throws IOException {
    JsonNode step = step();
    String url = "http://127.0.0.1:" + github.getAddress().getPort();
    ProcessBuilder shell = new ProcessBuilder("bash", "-eo", "pipefail", "-c", step.get("run").asText()).directory(directory.toFile());
    shell.environment().putAll(Map.of("GITHUB_API_URL", url, "GITHUB_SERVER_URL", url, "GITHUB_REPOSITORY", "acme/shop", "GITHUB_RUN_ID", "42",
        "GITHUB_WORKFLOW", context.getOrDefault("workflow", "contract"), "GITHUB_JOB", context.getOrDefault("job", "diff"), "no_proxy", "127.0.0.1"));
    step.get("env").forEachEntry((name, value) -> shell.environment().put(name, context.getOrDefault(value.asText().replaceAll("[${} ]", ""), "")));
    return Command.run(shell).orThrow();
  }

  private List<String> reports() {
    return comments.stream().map(comment -> comment.body().split("\n", 2)[1]).toList();
  }

  private void add(User user, String body) {
    comments.add(new Comment(comments.size(), user, body));
  }

  private void serve(HttpExchange exchange) throws IOException {
    String token = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
    String body = JSON.readTree(exchange.getRequestBody().readAllBytes()).path("body").asText();
    User user = TOKENS.get(token);
    if (user == null) {
      respond(exchange, 401, Map.of("message", "Bad credentials"));
    } else if (request.equals("GET /user") && !user.equals(BOT)) {
      respond(exchange, 200, user);
    } else if (request.equals("GET " + ISSUES + "7/comments")) {
      Map<String, Long> query = Stream.of(exchange.getRequestURI().getQuery().split("&")).map(pair -> pair.split("=", 2))
          .collect(Collectors.toMap(pair -> pair[0], pair -> Long.valueOf(pair[1])));
      long size = Math.min(query.getOrDefault("per_page", 30L), 100);
      respond(exchange, 200, comments.stream().skip((query.getOrDefault("page", 1L) - 1) * size).limit(size).toList());
    } else if (request.equals("GET /user") || token.equals("Bearer read-only")) {
      respond(exchange, 403, Map.of("message", "Resource not accessible by integration"));
    } else if (request.equals("POST " + ISSUES + "7/comments")) {
      add(user, body);
      respond(exchange, 201, comments.get(comments.size() - 1));
    } else if (request.startsWith("PATCH " + ISSUES + "comments/")) {
      int id = Integer.parseInt(request.substring(request.lastIndexOf('/') + 1));
      comments.set(id, new Comment(id, comments.get(id).user(), body));
      respond(exchange, 200, comments.get(id));
    } else {
      respond(exchange, 404, Map.of("message", "Not Found"));
    }
  }

  private static void respond(HttpExchange exchange, int status, Object value) throws IOException {
    try (exchange) {
      byte[] body = JSON.writeValueAsBytes(value);
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}

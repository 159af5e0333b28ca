package dev.agwp.server.access;

import static dev.agwp.server.access.LoopbackIssuer.DISCOVERY;
import static dev.agwp.server.access.LoopbackIssuer.discoveryDocument;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.util.JSONObjectUtils;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code serve} commands of oidc.md, with a loopback issuer in place of the platform's. Tokens have the claims that each platform documents,
 * and the audience that the page's client configuration requests.
 */
@CiTier
final class OidcRecipesTest {
  private static final TestIssuer SIGNER = new TestIssuer();
  private static final Pattern SHELL_WORD = Pattern.compile("'([^']*)'|[^\\s\\\\]+");
  private static final String GITHUB = """
      {"jti": "example-id", "sub": "repo:acme/site:environment:Production EU", "environment": "Production EU", "ref": "refs/heads/main",
       "sha": "example-sha", "repository": "acme/site", "repository_owner": "acme", "repository_id": "74", "repository_owner_id": "65",
       "repository_visibility": "private", "actor": "octocat", "actor_id": "12", "run_id": "1", "run_number": "10", "run_attempt": "2",
       "runner_environment": "github-hosted", "workflow": "deploy", "head_ref": "", "base_ref": "", "event_name": "push", "ref_type": "branch",
       "job_workflow_ref": "acme/site/.github/workflows/deploy.yml@refs/heads/main"}""";
  private static final String GITLAB = """
      {"jti": "example-id", "sub": "project_path:acme/site:ref_type:branch:ref:main", "namespace_id": "72", "namespace_path": "acme",
       "project_id": "20", "project_path": "acme/site", "user_id": "1", "user_login": "sample-user", "pipeline_id": "574", "pipeline_source": "push",
       "job_id": "302", "ref": "main", "ref_type": "branch", "ref_protected": "true", "runner_id": 1, "runner_environment": "self-hosted"}""";
  private static final String KUBERNETES = """
      {"jti": "example-id", "sub": "system:serviceaccount:build:worker",
       "kubernetes.io": {"namespace": "build", "node": {"name": "node-1", "uid": "1"}, "pod": {"name": "worker-0", "uid": "2"},
                         "serviceaccount": {"name": "worker", "uid": "3"}}}""";

  @TempDir
  private Path directory;
  private LoopbackIssuer issuer;

  @BeforeEach
  void startIssuer() throws IOException {
    issuer = new LoopbackIssuer();
  }

  @AfterEach
  void stopIssuer() {
    issuer.close();
  }

  @Test
  void github_actions_recipe_accepts_main_and_release_tags_of_one_owner() throws IOException, ParseException {
    String recipe = section("GitHub Actions");
    issuer.publish(DISCOVERY, discoveryDocument(issuer.url(), issuer.publish("/.well-known/jwks", SIGNER.jwks())));
    Map<String, Object> claims = claims(GITHUB, find(recipe, "--github-oidc-audience (\\w+)"), 300);
    try (Running server = serve(recipe, "https://token.actions.githubusercontent.com")) {
      Api workflow = call(server, claims, Map.of());
      workflow.job(workflow.aQueuedJob());
      workflow.post("/v1/jobs/claim", "{\"worker\": \"w\", \"queues\": [\"q\"]}").refused(403, "permission_denied");
      call(server, claims, Map.of("sub", "repo:acme@65/site@74:ref:refs/tags/v1.2.3+build.5", "ref", "refs/tags/v1.2.3+build.5")).aQueuedJob();

      assertRejected(call(server, claims, Map.of("sub", "repo:acme/site:pull_request", "ref", "refs/pull/7/merge")));
      assertRejected(call(server, claims, Map.of("sub", "repo:other/site:ref:refs/heads/main", "repository_owner", "other")));
      assertRejected(call(server, claims, Map.of("aud", "https://github.com/acme")));
      assertThat(Files.readString(server.log())).contains(find(section("Rejected tokens"), "WARN .* (a JWT was rejected: .*) \\(iss"))
          .doesNotContain("eyJ");
    }
  }

  @Test
  void gitlab_recipe_accepts_protected_refs_of_one_group() throws IOException, ParseException {
    String recipe = section("GitLab CI");
    issuer.publish(DISCOVERY, discoveryDocument(issuer.url(), issuer.publish("/oauth/discovery/keys", SIGNER.jwks())));
    Map<String, Object> claims = claims(GITLAB, find(recipe, "aud: (\\w+)"), 3_600);
    try (Running server = serve(recipe, "https://gitlab.com")) {
      Api job = call(server, claims, Map.of());
      job.job(job.aQueuedJob());
      call(server, claims, Map.of("sub", "project_path:acme/web/site:ref_type:branch:ref:fix/#123", "project_path", "acme/web/site")).aQueuedJob();

      assertRejected(call(server, claims, Map.of("ref_protected", "false")));
      assertRejected(call(server, claims, Map.of("sub", "project_path:acme2/site:ref_type:branch:ref:main", "project_path", "acme2/site")));
    }
  }

  @Test
  void kubernetes_recipe_accepts_workers_of_one_namespace_without_contacting_the_issuer() throws IOException, ParseException {
    String recipe = section("Kubernetes");
    Files.writeString(directory.resolve(find(recipe, "kubectl get --raw /openid/v1/jwks > (\\S+)")), SIGNER.jwks());
    Map<String, Object> claims = claims(KUBERNETES, List.of(find(recipe, "audience: (\\w+)")),
        Long.parseLong(find(recipe, "expirationSeconds: (\\d+)")));
    try (Running server = serve(recipe, "https://kubernetes.default.svc.cluster.local")) {
      Api pod = call(server, claims, Map.of());
      assertThat(pod.claim("w")).isEmpty();
      pod.post("/v1/jobs", "{\"queue\": \"q\"}").refused(403, "permission_denied");

      assertRejected(call(server, claims, Map.of("sub", "system:serviceaccount:web:worker", "kubernetes.io", Map.of("namespace", "web"))));
      assertRejected(call(server, claims, Map.of("aud", List.of("https://kubernetes.default.svc.cluster.local"))));
      assertThat(issuer.requests()).isEmpty();
    }
  }

  private static String section(String heading) throws IOException {
    return find(Files.readString(Checkout.path("server/docs/oidc.md")), "(?s)\n## " + heading + "\n(.*?)(?:\n## |\\z)");
  }

  private static String find(String text, String regex) {
    Matcher matcher = Pattern.compile(regex).matcher(text);
    assertThat(matcher.find()).as("oidc.md contains " + regex).isTrue();
    return matcher.group(1);
  }

  private Running serve(String recipe, String platformIssuer) throws IOException {
    List<String> arguments = new ArrayList<>(SHELL_WORD.matcher(find(recipe, "(?s)\nagwp-server (serve .*?)\n```")).results()
        .map(word -> word.group(1) == null ? word.group() : word.group(1)).toList());
    // The server must never contact a real issuer.
    assertThat(arguments).containsOnlyOnce("--jwt-issuer");
    assertThat(arguments.set(arguments.indexOf("--jwt-issuer") + 1, issuer.url())).isEqualTo(platformIssuer);
    assertThat(arguments).noneMatch(argument -> argument.contains("https://"));
    arguments.addAll(List.of("--port", "0"));
    return new AgwpCommand(directory).start(arguments.toArray(String[]::new));
  }

  private Map<String, Object> claims(String json, Object audience, long lifetimeSeconds) throws ParseException {
    Map<String, Object> claims = new LinkedHashMap<>(JSONObjectUtils.parse(json));
    long now = TestIssuer.nowSeconds();
    claims.putAll(Map.of("iss", issuer.url(), "aud", audience, "iat", now, "nbf", now, "exp", now + lifetimeSeconds));
    return claims;
  }

  private static Api call(Running server, Map<String, Object> claims, Map<String, Object> overrides) {
    Map<String, Object> merged = new LinkedHashMap<>(claims);
    merged.putAll(overrides);
    return Api.at(server.address()).as(SIGNER.signedBy("RS256", Map.of("typ", "JWT", "alg", "RS256", "kid", "rsa"), merged));
  }

  private static void assertRejected(Api caller) {
    caller.get("/v1/queues").refused(401, "unauthenticated");
  }
}

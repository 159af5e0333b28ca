package dev.agwp.checks.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.AttestationDocument;
import dev.agwp.attestation.CanonicalJson;
import dev.agwp.attestation.Statement;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.CommitInputs;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.RunSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A statement counts for a check with an image only if it records that image. */
final class StatementImageTest {
  private static final GitCommit COMMIT = new GitCommit("c".repeat(40));
  private static final String IMAGE = "registry.test/node@sha256:" + "1".repeat(64);
  private static final String OTHER = "registry.test/node@sha256:" + "2".repeat(64);

  @Test
  void the_checks_image_is_accepted() {
    assertThat(differences(IMAGE, "container", IMAGE)).isEmpty();
  }

  @Test
  void another_image_or_sandbox_is_rejected() {
    assertThat(differences(IMAGE, "container", OTHER)).containsExactly("image is " + OTHER + ", expected " + IMAGE);
    assertThat(differences(IMAGE, "container", "")).containsExactly("image is missing, expected " + IMAGE);
    assertThat(differences(IMAGE, "none", IMAGE)).containsExactly("sandbox is none, expected container");
  }

  @Test
  void a_check_without_an_image_accepts_the_workers() {
    assertThat(differences("", "container", OTHER)).isEmpty();
  }

  @Test
  void an_exposed_container_matches_but_is_not_sandboxed() {
    assertThat(differences(IMAGE, "exposed_container", IMAGE)).isEmpty();
    assertThat(differences(IMAGE, "exposed_container", OTHER)).hasSize(1);
    assertThat(statement(check(IMAGE), "exposed_container", IMAGE).isSandboxed()).isFalse();
  }

  private static List<String> differences(String wanted, String sandbox, String recorded) {
    Check check = check(wanted);
    return statement(check, sandbox, recorded).differences(check, COMMIT, new CommitInputs(COMMIT), Map.of());
  }

  private static Check check(String wanted) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode().put("queue", "checks");
    fields.set("payload", new RunSpec("true", Map.of(), List.of(), false, List.of(), 0, 60, RunSpec.Files.NONE, wanted, List.of()).toPayload());
    return new Check("unit", fields, false);
  }

  private static CheckStatement statement(Check check, String sandbox, String recorded) {
    String statement = """
        {"_type": "%s", "subject": [{"digest": {"gitCommit": "%s"}}], "predicateType": "%s",
         "predicate": {"job_id": "1", "fencing_token": 1, "check": "unit", "queue": "checks", "result": "PASSED", "payload_digest": "%s",
           "execution": {"commit": "%s", "sandbox": "%s", "image": "%s"}}}
        """.formatted(Statement.TYPE, COMMIT.id(), Statement.JOB_PREDICATE, CanonicalJson.digest(check.payload()), COMMIT.id(), sandbox, recorded);
    return CheckStatement.of(AttestationDocument.parse(statement.getBytes(UTF_8)));
  }
}

package dev.agwp.checks.decision;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.InputDigests;
import dev.agwp.checks.git.GitCommit;
import java.util.List;

/**
 * What a gate decides about.
 *
 * @param checks in dependency order. Of a check's fields, only {@code queue}, {@code type}, {@code after}, {@code payload},
 *     {@code subject_digest} and {@code on_dependency_failure} matter for the decision.
 * @param requireStatements whether checks without {@code run} need a matching statement too
 * @param inputs consulted only for reused results
 */
public record GateDefinition(GitCommit commit, List<Check> checks, boolean requireStatements, InputDigests inputs) {
  /** Returns whether a job that has the gate's label runs this check. The label alone proves nothing, because any producer can set it. */
  public boolean isJobOf(Check check, JsonNode job) {
    return job.path("name").asText().equals(check.name()) && job.path("subject").asText().equals(commit.subject())
        && job.path("queue").asText().equals(check.queue()) && job.path("subject_digest").equals(check.fields().path("subject_digest"))
        && job.path("type").asText().equals(check.type()) && check.hasPayloadOf(job);
  }

  public boolean needsStatement(Check check) {
    return requireStatements || check.isRun();
  }
}

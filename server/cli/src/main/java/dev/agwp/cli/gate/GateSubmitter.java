package dev.agwp.cli.gate;

import com.fasterxml.jackson.databind.JsonMappingException;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.git.CommitContext;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Requests;
import dev.agwp.cli.client.Server;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.model.CreateGateRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.GateCheckDefinition;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.ReusableResult;
import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.spec.text.DisplayText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Creates a gate and enqueues its checks. A rejected field is reported with its line in the checks file. */
final class GateSubmitter {
  /** The path of a field error in either request, such as {@code jobs[3].queue}. */
  private static final Pattern CHECK_FIELD = Pattern.compile("((?:jobs|checks)\\[(\\d+)])\\.(\\w+)");
  /** The server's limit for the strings that describe the commit. */
  private static final int MAX_CONTEXT_LENGTH = 1024;

  private final Server server;
  private final GateRequest request;
  private final String id;
  private final Optional<String> conditionsLabel;
  private @Nullable Map<String, ReusableResult> storedReuse;

  GateSubmitter(Server server, GateRequest request, String id, Optional<String> conditionsLabel) {
    this.server = server;
    this.request = request;
    this.id = id;
    this.conditionsLabel = conditionsLabel;
  }

  /** Creates the gate, or updates it if it reuses other results than at the last call. A partial run stores no gate, which could pass. */
  void createGate(Map<String, ReusableResult> reused) {
    if (request.isPartial() || reused.equals(storedReuse)) {
      return;
    }
    CommitContext context = request.context();
    List<Check> checks = request.gate().checks();
    try {
      server.api().createGate(new CreateGateRequest().gateId(id).commit(request.commit().id()).requireStatements(request.requireStatements())
          .repository(shorten(context.repository())).branch(shorten(context.branch())).subjectLine(shorten(context.subjectLine()))
          .author(shorten(context.author())).checks(checks.stream().map(check -> definition(check, reused.get(check.name()))).toList()));
    } catch (AgwpException rejected) {
      throw locate(rejected, checks);
    }
    storedReuse = Map.copyOf(reused);
  }

  private static @Nullable String shorten(String text) {
    return text.isBlank() ? null : DisplayText.printable(text).replaceFirst("(.{" + MAX_CONTEXT_LENGTH + "}).+", "$1");
  }

  private GateCheckDefinition definition(Check check, @Nullable ReusableResult reused) {
    EnqueueJobRequest job = fields(check);
    GateCheckDefinition definition = new GateCheckDefinition().name(check.name()).optional(check.optional()).queue(job.getQueue())
        .type(job.getType()).after(job.getAfter()).payload(job.getPayload()).subjectDigest(job.getSubjectDigest())
        .onDependencyFailure(job.getOnDependencyFailure());
    return reused == null ? definition : definition.reusedJobId(reused.getJob().getJobId()).inputDigest(reused.getInputDigest());
  }

  /**
   * Enqueues as many of the first checks as fit in one call. Unique keys merge the calls of concurrent gates.
   *
   * @param references how {@code after} names each dependency: by its job's ID, by its name in this batch, or not at all
   */
  List<Job> enqueue(List<Check> checks, Map<String, List<String>> references) {
    try {
      return server.api().enqueueJobs(RequestSizes.firstBatch(checks, check -> job(check, references)));
    } catch (AgwpException rejected) {
      throw "superseded".equals(rejected.reason()) ? rejected : locate(rejected, checks);
    }
  }

  private EnqueueJobRequest job(Check check, Map<String, List<String>> references) {
    EnqueueJobRequest job = fields(check).name(check.name()).subject(request.commit().subject()).uniqueKey(request.label(id) + ":" + check.name())
        .after(check.after().stream().flatMap(dependency -> references.getOrDefault(dependency, List.of()).stream()).toList());
    List.of("commit=" + request.commit().id(), request.label(id), "source=gate").forEach(job::addLabelsItem);
    conditionsLabel.ifPresent(job::addLabelsItem);
    request.supersede().addTo(job, check.name());
    return job;
  }

  private EnqueueJobRequest fields(Check check) {
    try {
      return Requests.from(check.fields(), EnqueueJobRequest.class);
    } catch (IllegalArgumentException invalid) {
      String field = invalid.getCause() instanceof JsonMappingException cause ? cause.getPath().get(0).getFieldName() : "";
      throw new CallFailed(400, request.file().location(check, field) + ": " + check.name() + "." + invalid.getMessage() + ".");
    }
  }

  private CallFailed locate(AgwpException rejected, List<Check> checks) {
    CallFailed failed = server.explain(rejected);
    String message = String.valueOf(failed.getMessage());
    String location = "";
    for (AgwpException.FieldError error : rejected.fieldErrors()) {
      Matcher field = CHECK_FIELD.matcher(error.field());
      if (field.lookingAt()) {
        Check check = checks.get(Integer.parseInt(field.group(2)));
        location = location.isEmpty() ? request.file().location(check, field.group(3)) + ": " : location;
        message = message.replace(field.group(1), check.name());
      }
    }
    return failed.withMessage(location + message);
  }
}

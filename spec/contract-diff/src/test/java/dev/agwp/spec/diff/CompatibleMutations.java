package dev.agwp.spec.diff;

import static dev.agwp.spec.diff.Mutation.aParameter;
import static dev.agwp.spec.diff.Mutation.anOptionalField;
import static dev.agwp.spec.diff.Mutation.answers;
import static dev.agwp.spec.diff.Mutation.callback;
import static dev.agwp.spec.diff.Mutation.content;
import static dev.agwp.spec.diff.Mutation.deprecate;
import static dev.agwp.spec.diff.Mutation.header;
import static dev.agwp.spec.diff.Mutation.link;
import static dev.agwp.spec.diff.Mutation.operation;
import static dev.agwp.spec.diff.Mutation.parameters;
import static dev.agwp.spec.diff.Mutation.properties;
import static dev.agwp.spec.diff.Mutation.property;
import static dev.agwp.spec.diff.Mutation.rename;
import static dev.agwp.spec.diff.Mutation.required;
import static dev.agwp.spec.diff.Mutation.schema;
import static dev.agwp.spec.diff.Mutation.scopes;
import static dev.agwp.spec.diff.Mutation.unrequire;
import static dev.agwp.spec.diff.Mutation.variants;
import static dev.agwp.spec.diff.Mutation.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Consumer;

/** Changes that break nobody: the gate must let every one pass. */
public final class CompatibleMutations extends Mutations {
  private CompatibleMutations() {}

  public static List<Mutation> all() {
    CompatibleMutations mutations = new CompatibleMutations();
    mutations.ofRequests();
    mutations.ofAnswers();
    mutations.ofOperations();
    mutations.ofLifetimes();
    return mutations.all;
  }

  private void ofRequests() {
    add("an optional field is added", Rule.REQUEST_PROPERTY_ADDED, d -> anOptionalField(d, "HeartbeatJobRequest", "extra", 9));
    add("a required field becomes optional", Rule.REQUEST_PROPERTY_OPTIONAL, d -> unrequire(d, "ClaimJobRequest", "worker"));
    add("a maximum is loosened", Rule.REQUEST_LIMIT_LOOSENED, d -> property(d, "ClaimJobRequest", "max_jobs").put("maximum", 1000));
    add("a minimum is lowered", Rule.REQUEST_LIMIT_LOOSENED, d -> property(d, "ClaimJobRequest", "lease_seconds").put("minimum", 0));
    add("a pattern is removed", Rule.REQUEST_LIMIT_LOOSENED, d -> property(d, "ClaimJobRequest", "worker").remove("pattern"));
    add("an enum gets a value", Rule.REQUEST_ENUM_VALUE_ADDED, d -> schema(d, "JobOutcome").withArray("enum").add("skipped"));
    add("another type may be sent too", Rule.REQUEST_TYPE_WIDENED,
        d -> property(d, "FailJobRequest", "message").putArray("type").add("string").add("integer"));
    add("one more variant may be sent", Rule.REQUEST_VARIANT_ADDED, d -> variants(property(d, "FailJobRequest", "message"), "^a", "^b"),
        d -> variants(property(d, "FailJobRequest", "message"), "^a", "^b", "^c"));
    add("variants of what is sent disappear", Rule.VARIANTS_HARMLESS, d -> variants(property(d, "FailJobRequest", "message"), "^a", "^b"),
        d -> property(d, "FailJobRequest", "message").remove("oneOf"));
    add("a request schema is opened", Rule.REQUEST_OPENED, d -> schema(d, "ClaimJobRequest").put("additionalProperties", false),
        d -> schema(d, "ClaimJobRequest").put("additionalProperties", true));
    add("a number gets the wider format", Rule.REQUEST_FORMAT_WIDENED, d -> property(d, "ClaimJobRequest", "max_jobs").remove("format"),
        d -> property(d, "ClaimJobRequest", "max_jobs").put("format", "int64"));
    add("a format that nobody defined is put on a text", Rule.DESCRIPTION_CHANGED,
        d -> property(d, "FailJobRequest", "reason").put("format", "phone"));
    add("a format is widened", Rule.REQUEST_FORMAT_WIDENED, d -> property(d, "ClaimJobRequest", "max_jobs").put("format", "int64"));
    add("null is allowed", Rule.REQUEST_NULL_ALLOWED, d -> property(d, "FailJobRequest", "message").put("nullable", true));
    add("a default is stated", Rule.DEFAULT_ADDED, d -> property(d, "FailJobRequest", "message").put("x-server-default", "none"));
    add("JSON is no longer the first format of the request", Rule.REQUEST_MEDIA_TYPE_ORDER_CHANGED,
        d -> content(d, "claimJob").set("application/json", content(d, "claimJob").remove("application/json")));
    add("a request body becomes optional", Rule.REQUEST_BODY_OPTIONAL,
        d -> ((ObjectNode) operation(d, "releaseJob").get("requestBody")).put("required", false));
    add("a request body may be sent", Rule.REQUEST_BODY_ADDED, d -> {
      ObjectNode body = operation(d, "releaseJob").get("requestBody").deepCopy();
      operation(d, "cancelJob").set("requestBody", body.put("required", false));
    });
    add("a format of the request is added", Rule.REQUEST_MEDIA_TYPE_ADDED,
        d -> content(d, "claimJob").set("application/cbor", content(d, "claimJob").get("application/json")));
  }

  private void ofAnswers() {
    add("an optional field is added to an answer", Rule.RESPONSE_PROPERTY_ADDED, d -> anOptionalField(d, "Job", "extra", 99));
    add("an answer is always one of its types", Rule.RESPONSE_TYPE_NARROWED,
        d -> property(d, "Job", "summary").putArray("type").add("string").add("integer"),
        d -> property(d, "Job", "summary").put("type", "string"));
    add("a field that is only answered is added to what is sent", null, d -> {
      anOptionalField(d, "HeartbeatJobRequest", "extra", 9).put("readOnly", true);
      required(d, "HeartbeatJobRequest").add("extra");
    });
    add("a required field is added to an answer", Rule.RESPONSE_PROPERTY_ADDED, d -> {
      anOptionalField(d, "Job", "extra", 99);
      required(d, "Job").add("extra");
    });
    add("an optional field of an answer becomes required", Rule.RESPONSE_PROPERTY_REQUIRED, d -> required(d, "Job").add("payload"));
    add("an open set of an answer gets a value", Rule.RESPONSE_KNOWN_VALUE_ADDED,
        d -> property(d, "Job", "state").withArray("x-extensible-enum").add("paused"));
    add("an enum of an answer loses a value", Rule.RESPONSE_ENUM_VALUE_REMOVED,
        d -> property(d, "Job", "state").putArray("enum").add("queued").add("claimed"),
        d -> property(d, "Job", "state").withArray("enum").remove(1));
    add("an answer gets a limit", Rule.RESPONSE_LIMIT_TIGHTENED, d -> property(d, "Job", "summary").put("maxLength", 10));
    add("an answer is never null any more", Rule.RESPONSE_NULL_REFUSED, d -> property(d, "Job", "summary").put("nullable", true),
        d -> property(d, "Job", "summary").remove("nullable"));
    add("an answer is never one of its variants any more", Rule.RESPONSE_VARIANT_REMOVED,
        d -> variants(property(d, "Job", "summary"), "^a", "^b", "^c"), d -> variants(property(d, "Job", "summary"), "^a", "^b"));
    add("an answer is opened", Rule.RESPONSE_OPENED, d -> schema(d, "Job").remove("additionalProperties"),
        d -> schema(d, "Job").put("additionalProperties", true));
    add("an error status is told apart", Rule.RESPONSE_STATUS_ADDED,
        d -> answers(d, "claimJob").set("429", answers(d, "claimJob").get("default")));
    add("an error status is told by its range", Rule.RESPONSE_STATUS_REGROUPED,
        d -> answers(d, "claimJob").set("429", answers(d, "claimJob").get("default")), d -> answers(d, "claimJob").remove("429"));
    add("a header of the answer is always there", Rule.RESPONSE_HEADER_REQUIRED, d -> header(d, "X-Request-Id").put("required", false),
        d -> header(d, "X-Request-Id").put("required", true));
    add("a link is added", Rule.LINK_ADDED, d -> link(d, "getJob"));
    add("a format of the answer is added", Rule.RESPONSE_MEDIA_TYPE_ADDED,
        d -> ((ObjectNode) answers(d, "claimJob").at("/200/content")).putObject("application/cbor"));
    add("a header is added to the answer", Rule.RESPONSE_HEADER_ADDED,
        d -> ((ObjectNode) answers(d, "claimJob").at("/200/headers")).putObject("X-New").putObject("schema").put("type", "string"));
    add("an error code is added", Rule.ERROR_CODE_ADDED,
        d -> ((ObjectNode) operation(d, "getJob").get("x-error-codes")).put("permission_denied", "Not yours."));
  }

  private void ofOperations() {
    add("an operation is added", Rule.OPERATION_ADDED, d -> {
      ObjectNode copy = operation(d, "cancelJob").deepCopy();
      ((ObjectNode) d.get("paths")).putObject("/v1/jobs/{job_id}/pause").set("post", copy.put("operationId", "pauseJob"));
    });
    add("a webhook is added", Rule.WEBHOOK_ADDED, d -> webhook(d, "jobDone"));
    add("a callback is added", Rule.CALLBACK_ADDED, d -> callback(d, "onDone"));
    add("a webhook takes one more answer", Rule.RECEIVER_STATUS_ADDED, d -> webhook(d, "jobDone"), d -> webhook(d, "jobDone").putObject("202"));
    add("the release that brought a field is told otherwise", Rule.SINCE_CHANGED, d -> property(d, "Job", "summary").put("x-since", "1.2.0"),
        d -> property(d, "Job", "summary").put("x-since", "1.1.0"));
    add("the release that brought a parameter is told no longer", Rule.SINCE_CHANGED,
        d -> ((ObjectNode) parameters(d, "listJobs").get(0)).put("x-since", "1.2.0"),
        d -> ((ObjectNode) parameters(d, "listJobs").get(0)).remove("x-since"));
    add("an operation is deprecated", Rule.OPERATION_DEPRECATED, d -> operation(d, "retryJob").put("deprecated", true));
    add("an operation needs a scope less", Rule.SCOPES_LOOSENED, d -> scopes(d, "listJobs", "read", "operate"), d -> scopes(d, "listJobs", "read"));
    add("the words of an error code are changed", Rule.DESCRIPTION_CHANGED,
        d -> ((ObjectNode) operation(d, "getJob").get("x-error-codes")).put("not_found", "Other words."));
    add("a schema that was in JSON only gets a message", Rule.PROTOBUF_MESSAGE_ADDED, d -> schema(d, "JobError").put("x-json-only", true),
        d -> schema(d, "JobError").remove("x-json-only"));
    add("an optional parameter is added after the others", Rule.PARAMETER_ADDED, d -> parameters(d, "listJobs").add(aParameter("worker")));
    add("a parameter becomes optional", Rule.PARAMETER_OPTIONAL, d -> ((ObjectNode) parameters(d, "listJobs").get(0)).put("required", true),
        d -> ((ObjectNode) parameters(d, "listJobs").get(0)).put("required", false));
    add("a path parameter is renamed", Rule.PATH_PARAMETER_RENAMED, d -> {
      rename((ObjectNode) d.get("paths"), "/v1/queues/{queue}", "/v1/queues/{name}");
      ((ObjectNode) d.at("/components/parameters/QueueName")).put("name", "name");
    });
    add("credentials are no longer required", Rule.SECURITY_LOOSENED, d -> d.putArray("security").addObject().putArray("bearer"),
        d -> d.remove("security"));
    add("credentials may be sent", Rule.SECURITY_HARMLESS, d -> d.remove("security"),
        d -> d.putArray("security").add(d.objectNode()).addObject().putArray("bearer"));
    add("a server is added", Rule.SERVER_URL_ADDED, d -> d.withArray("servers").addObject().put("url", "https://agwp.example"));
    add("a schema is added", Rule.SCHEMA_ADDED,
        d -> ((ObjectNode) d.at("/components/schemas")).putObject("Extra").put("type", "object"));
    add("a schema that no call leads to is changed", Rule.UNUSED_SCHEMA_CHANGED,
        d -> ((ObjectNode) d.at("/components/schemas")).putObject("Extra").put("type", "string"), d -> schema(d, "Extra").put("type", "integer"));
    add("a description is changed", Rule.DESCRIPTION_CHANGED, d -> property(d, "Job", "summary").put("description", "Other words."));
    add("nothing is changed", null, d -> properties(d, "Job"));
  }

  private void ofLifetimes() {
    Consumer<ObjectNode> deprecated = d -> deprecate(operation(d, "retryJob"), "2027-02-01", "2029-01-01");
    add("a parameter is deprecated", Rule.PARAMETER_DEPRECATED, d -> ((ObjectNode) parameters(d, "listJobs").get(0)).put("deprecated", true));
    add("a field is deprecated", Rule.PROPERTY_DEPRECATED, d -> property(d, "FailJobRequest", "reason").put("deprecated", true));
    add("a schema is deprecated", Rule.SCHEMA_DEPRECATED, d -> schema(d, "JobError").put("deprecated", true));
    add("a deprecation is taken back", Rule.DEPRECATION_TAKEN_BACK, d -> operation(d, "retryJob").put("deprecated", true),
        d -> operation(d, "retryJob").remove("deprecated"));
    add("a deprecation is dated", Rule.DEPRECATION_DATED, d -> operation(d, "retryJob").put("deprecated", true),
        d -> operation(d, "retryJob").put("x-deprecated-since", "2027-02-01"));
    add("a deprecated operation gets a sunset a year later", Rule.SUNSET_ADDED,
        d -> operation(d, "retryJob").put("deprecated", true).put("x-deprecated-since", "2027-02-01"),
        d -> operation(d, "retryJob").put("x-sunset", "2028-02-01"));
    add("a sunset is postponed", Rule.SUNSET_POSTPONED, deprecated, d -> operation(d, "retryJob").put("x-sunset", "2029-01-02"));
    add("a sunset is withdrawn", Rule.SUNSET_POSTPONED, deprecated, d -> operation(d, "retryJob").remove("x-sunset"));
    add("the page on a deprecation is another", Rule.DESCRIPTION_CHANGED, deprecated,
        d -> operation(d, "retryJob").put("x-deprecation-page", "https://agwp.example/retry"));
    add("it is said since when a field is there", Rule.SINCE_ADDED, d -> property(d, "Job", "summary").put("x-since", "1.2.0"));
  }
}

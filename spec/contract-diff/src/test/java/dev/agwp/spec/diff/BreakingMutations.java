package dev.agwp.spec.diff;

import static dev.agwp.spec.diff.Mutation.aParameter;
import static dev.agwp.spec.diff.Mutation.anOptionalField;
import static dev.agwp.spec.diff.Mutation.answers;
import static dev.agwp.spec.diff.Mutation.callback;
import static dev.agwp.spec.diff.Mutation.content;
import static dev.agwp.spec.diff.Mutation.deprecate;
import static dev.agwp.spec.diff.Mutation.encoding;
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

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Consumer;

/** Changes that break somebody: what is sent, what is answered, operations, then what only Protobuf and generated code see. */
final class BreakingMutations extends Mutations {
  private static final String JSON = "application/json";
  private static final String PROTOBUF = "application/x-protobuf";

  private BreakingMutations() {}

  static List<Mutation> all() {
    BreakingMutations mutations = new BreakingMutations();
    mutations.ofRequests();
    mutations.ofLimits();
    mutations.ofAnswers();
    mutations.ofAnsweredValues();
    mutations.ofOperations();
    mutations.ofCallsToClients();
    mutations.ofScopes();
    mutations.ofLifetimes();
    mutations.ofParameters();
    mutations.ofNames();
    mutations.ofNumbers();
    return mutations.all;
  }

  private void ofRequests() {
    add("a required field is added", Rule.REQUEST_REQUIRED_PROPERTY_ADDED, d -> {
      anOptionalField(d, "HeartbeatJobRequest", "extra", 9);
      required(d, "HeartbeatJobRequest").add("extra");
    });
    add("an optional field becomes required", Rule.REQUEST_PROPERTY_REQUIRED, d -> required(d, "ClaimJobRequest").add("lease_seconds"));
    add("a field is removed", Rule.REQUEST_PROPERTY_REMOVED, d -> properties(d, "HeartbeatJobRequest").remove("progress"));
    add("a field is renamed", Rule.REQUEST_PROPERTY_REMOVED, d -> rename(properties(d, "FailJobRequest"), "terminal", "final"));
    add("an enum value is removed", Rule.REQUEST_ENUM_VALUE_REMOVED, d -> schema(d, "JobOutcome").putArray("enum").add("passed"));
    add("an enum is put on a free string", Rule.REQUEST_ENUM_CLOSED,
        d -> property(d, "FailJobRequest", "reason").putArray("enum").add("crashed"));
    add("an open set is put on a free string that is sent", Rule.REQUEST_ENUM_CLOSED,
        d -> property(d, "FailJobRequest", "reason").putArray("x-extensible-enum").add("crashed"));
    add("an open set is put on a parameter", Rule.REQUEST_ENUM_CLOSED,
        d -> ((ObjectNode) parameters(d, "listJobs").get(0).get("schema")).putArray("x-extensible-enum").add("q"));
    add("a value of an open set that is sent is removed", Rule.REQUEST_ENUM_VALUE_REMOVED,
        d -> ((ObjectNode) parameters(d, "listJobs").get(1).get("schema")).withArray("x-extensible-enum").remove(0));
    add("an open set that is sent is opened wholly", Rule.REQUEST_ENUM_OPENED,
        d -> ((ObjectNode) parameters(d, "listJobs").get(1).get("schema")).remove("x-extensible-enum"));
    add("an enum is opened", Rule.REQUEST_ENUM_OPENED, d -> schema(d, "JobOutcome").remove("enum"));
    add("a type is changed", Rule.REQUEST_TYPE_CHANGED, d -> property(d, "ClaimJobRequest", "max_jobs").put("type", "string"));
    add("an array becomes a single value", Rule.REQUEST_TYPE_CHANGED, d -> {
      property(d, "ClaimJobRequest", "queues").put("type", "string");
      property(d, "ClaimJobRequest", "queues").remove(List.of("items", "minItems", "maxItems"));
    });
    add("a format is narrowed", Rule.REQUEST_FORMAT_CHANGED, d -> property(d, "EnqueueJobRequest", "max_attempts").put("format", "int32"));
    add("null is no longer allowed", Rule.REQUEST_NULL_REFUSED, d -> property(d, "FailJobRequest", "message").put("nullable", true),
        d -> property(d, "FailJobRequest", "message").remove("nullable"));
    add("a request schema is closed", Rule.REQUEST_CLOSED, d -> schema(d, "ClaimJobRequest").put("additionalProperties", false));
    add("readOnly is put on a request field", Rule.REQUEST_READ_ONLY,
        d -> property(d, "HeartbeatJobRequest", "status_message").put("readOnly", true));
    add("a default is changed", Rule.DEFAULT_CHANGED, d -> property(d, "ClaimJobRequest", "lease_seconds").put("x-server-default", 30));
    add("a default is removed", Rule.DEFAULT_REMOVED, d -> property(d, "ClaimJobRequest", "max_jobs").remove("x-server-default"));
    add("the default of a parameter is changed", Rule.DEFAULT_CHANGED,
        d -> ((ObjectNode) parameters(d, "listJobs").get(2)).put("x-server-default", 10));
    add("a constant is changed", Rule.REQUEST_ENUM_VALUE_REMOVED, d -> property(d, "FailJobRequest", "reason").put("const", "a"),
        d -> property(d, "FailJobRequest", "reason").put("const", "b"));
    add("a name that is declared nowhere becomes required", Rule.REQUEST_PROPERTY_REQUIRED, d -> required(d, "ClaimJobRequest").add("secret"));
    add("the values of a list get a type", Rule.REQUEST_LIMIT_TIGHTENED, d -> property(d, "ClaimJobRequest", "queues").remove("items"),
        d -> property(d, "ClaimJobRequest", "queues").putObject("items").put("type", "string"));
    add("a schema that two variants share is changed", Rule.REQUEST_TYPE_CHANGED,
        d -> property(d, "FailJobRequest", "message").putArray("oneOf").addObject().put("$ref", "#/components/schemas/JobError"),
        d -> property(d, "JobError", "message").put("type", "integer"));
    add("a variant of what is sent is removed", Rule.REQUEST_VARIANT_REMOVED,
        d -> variants(property(d, "FailJobRequest", "message"), "^a", "^b", "^c"),
        d -> property(d, "FailJobRequest", "message").withArray("oneOf").remove(0));
    add("a variant of what is sent overlaps another", Rule.VARIANTS_MAY_OVERLAP,
        d -> variants(property(d, "FailJobRequest", "message"), "^a", "^b"),
        d -> variants(property(d, "FailJobRequest", "message"), "^a", "^b", "^ab"));
    add("what stands beside a reference is changed", Rule.RESPONSE_NULL_ALLOWED,
        d -> properties(d, "Job").putObject("first_error").putArray("allOf").addObject().put("$ref", "#/components/schemas/JobError"),
        d -> property(d, "Job", "first_error").put("nullable", true));
    add("variants appear beside a limit", Rule.VARIANTS_CHANGED, d -> variants(property(d, "FailJobRequest", "message"), "^a", "^b"));
    add("a part of the request is written otherwise", Rule.ENCODING_CHANGED, d -> encoding(d, "text/csv"), d -> encoding(d, "text/plain"));
  }

  private void ofLimits() {
    add("a maximum is tightened", Rule.REQUEST_LIMIT_TIGHTENED, d -> property(d, "ClaimJobRequest", "max_jobs").put("maximum", 10));
    add("a minimum is raised", Rule.REQUEST_LIMIT_TIGHTENED, d -> property(d, "ClaimJobRequest", "lease_seconds").put("minimum", 5));
    add("a maxLength is tightened", Rule.REQUEST_LIMIT_TIGHTENED, d -> property(d, "FailJobRequest", "message").put("maxLength", 100));
    add("a pattern is added", Rule.REQUEST_LIMIT_TIGHTENED, d -> property(d, "FailJobRequest", "reason").put("pattern", "^[a-z]+$"));
    add("a pattern is changed", Rule.REQUEST_LIMIT_TIGHTENED, d -> property(d, "ClaimJobRequest", "worker").put("pattern", "^[a-z]+$"));
    add("a maxItems is tightened", Rule.REQUEST_LIMIT_TIGHTENED, d -> property(d, "ClaimJobRequest", "queues").put("maxItems", 4));
    add("uniqueItems is added", Rule.REQUEST_LIMIT_TIGHTENED, d -> property(d, "ClaimJobRequest", "queues").put("uniqueItems", true));
    add("a limit of the items of a list is tightened", Rule.REQUEST_LIMIT_TIGHTENED,
        d -> ((ObjectNode) property(d, "ClaimJobRequest", "queues").get("items")).put("maxLength", 10));
    add("a limit of a parameter is tightened", Rule.REQUEST_LIMIT_TIGHTENED,
        d -> ((ObjectNode) parameters(d, "listJobs").get(2).get("schema")).put("maximum", 10));
    add("the limit of an answer is loosened", Rule.RESPONSE_LIMIT_LOOSENED, d -> property(d, "Job", "progress").put("maximum", 100),
        d -> property(d, "Job", "progress").put("maximum", 200));
    add("a maximum becomes exclusive", Rule.REQUEST_LIMIT_TIGHTENED,
        d -> property(d, "ClaimJobRequest", "wait_seconds").put("exclusiveMaximum", true));
  }

  private void ofAnswers() {
    add("an optional field of an answer is removed", Rule.RESPONSE_PROPERTY_REMOVED, d -> properties(d, "Job").remove("summary"));
    add("a field of an answer is renamed", Rule.RESPONSE_PROPERTY_REMOVED, d -> rename(properties(d, "Job"), "progress", "percent"));
    add("a required field of an answer becomes optional", Rule.RESPONSE_PROPERTY_OPTIONAL, d -> unrequire(d, "Job", "state"));
    add("a type in an answer is changed", Rule.RESPONSE_TYPE_CHANGED, d -> property(d, "Job", "attempts").put("type", "string"));
    add("a format in an answer is narrowed", Rule.RESPONSE_FORMAT_CHANGED, d -> property(d, "Job", "attempts").put("format", "int32"));
    add("a text in an answer gets a format", Rule.RESPONSE_FORMAT_NARROWED, d -> property(d, "Job", "summary").put("format", "uri"));
    add("a format in an answer is dropped", Rule.RESPONSE_FORMAT_CHANGED, d -> property(d, "Job", "created_at").remove("format"));
    add("an answer may be null", Rule.RESPONSE_NULL_ALLOWED, d -> property(d, "Job", "summary").put("nullable", true));
    add("an answer is closed", Rule.RESPONSE_CLOSED, d -> schema(d, "Job").put("additionalProperties", false));
    add("an answer says no longer that it is open", Rule.RESPONSE_CLOSED, d -> schema(d, "Job").remove("additionalProperties"));
    add("the values of a map in an answer get another type", Rule.RESPONSE_TYPE_CHANGED,
        d -> anOptionalField(d, "Job", "labels", 30).put("type", "object").putObject("additionalProperties").put("type", "string"),
        d -> ((ObjectNode) property(d, "Job", "labels").get("additionalProperties")).put("type", "integer"));
    add("writeOnly is put on an answered field", Rule.RESPONSE_WRITE_ONLY, d -> property(d, "Job", "summary").put("writeOnly", true));
    add("a status is changed", Rule.RESPONSE_STATUS_REMOVED, d -> rename(answers(d, "claimJob"), "200", "201"));
    add("a second status of success comes", Rule.RESPONSE_SUCCESS_STATUS_ADDED,
        d -> answers(d, "claimJob").putObject("202").put("description", "Later."));
    add("a format of the answer is removed", Rule.RESPONSE_MEDIA_TYPE_REMOVED,
        d -> ((ObjectNode) answers(d, "claimJob").at("/200/content")).remove(PROTOBUF));
    add("JSON is no longer the first format of the answer", Rule.RESPONSE_MEDIA_TYPE_ORDER_CHANGED, d -> {
      ObjectNode content = (ObjectNode) answers(d, "claimJob").at("/200/content");
      content.set(JSON, content.remove(JSON));
    });
    add("a header of the answer is removed", Rule.RESPONSE_HEADER_REMOVED,
        d -> ((ObjectNode) answers(d, "claimJob").at("/200/headers")).remove("X-Request-Id"));
    add("a header of the answer is not always there", Rule.RESPONSE_HEADER_OPTIONAL, d -> header(d, "X-Request-Id").put("required", true),
        d -> header(d, "X-Request-Id").put("required", false));
    add("a link is removed", Rule.LINK_REMOVED, d -> link(d, "getJob"), d -> ((ObjectNode) answers(d, "claimJob").get("200")).remove("links"));
    add("a link leads elsewhere", Rule.LINK_CHANGED, d -> link(d, "getJob"), d -> link(d, "cancelJob"));
    add("a header of the answer gets another type", Rule.RESPONSE_TYPE_CHANGED,
        d -> ((ObjectNode) d.at("/components/headers/Retry-After/schema")).put("type", "string"));
  }

  private void ofAnsweredValues() {
    add("an answer may be one more variant", Rule.RESPONSE_VARIANT_ADDED, d -> variants(property(d, "Job", "summary"), "^a", "^b"),
        d -> variants(property(d, "Job", "summary"), "^a", "^b", "^c"));
    add("a known value of an open set is removed", Rule.RESPONSE_KNOWN_VALUE_REMOVED,
        d -> property(d, "Job", "state").putArray("x-extensible-enum").add("queued"));
    add("an enum of an answer gets a value", Rule.RESPONSE_ENUM_VALUE_ADDED,
        d -> property(d, "Job", "state").putArray("enum").add("queued"),
        d -> property(d, "Job", "state").withArray("enum").add("paused"));
    add("a named enum of an answer gets a value", Rule.RESPONSE_ENUM_VALUE_ADDED,
        d -> properties(d, "Job").putObject("verdict").put("$ref", "#/components/schemas/JobOutcome"),
        d -> schema(d, "JobOutcome").withArray("enum").add("skipped"));
    add("an enum of an answer is opened", Rule.RESPONSE_ENUM_OPENED, d -> property(d, "Job", "state").putArray("enum").add("queued"),
        d -> property(d, "Job", "state").remove("enum"));
    add("an open set of an answer is closed", Rule.RESPONSE_ENUM_CLOSED,
        d -> property(d, "Job", "state").putArray("enum").add("queued").add("claimed"));
    add("an error code is removed", Rule.ERROR_CODE_REMOVED,
        d -> ((ObjectNode) operation(d, "completeJob").get("x-error-codes")).remove("not_found"));
    add("an error code is gone from the list of all", Rule.RESPONSE_KNOWN_VALUE_REMOVED,
        d -> property(d, "Problem", "code").withArray("x-extensible-enum").remove(0));
  }

  private void ofOperations() {
    add("an operation is removed", Rule.OPERATION_REMOVED, d -> ((ObjectNode) d.get("paths")).remove("/v1/jobs/{job_id}/release"));
    add("a path is renamed", Rule.OPERATION_REMOVED, d -> rename((ObjectNode) d.get("paths"), "/v1/jobs/claim", "/v1/jobs/acquire"));
    add("an operationId is changed", Rule.OPERATION_ID_CHANGED, d -> operation(d, "claimJob").put("operationId", "claimJobs"));
    add("a tag is changed", Rule.OPERATION_TAG_CHANGED, d -> operation(d, "claimJob").putArray("tags").add("Claims"));
    add("credentials are required", Rule.SECURITY_TIGHTENED, d -> d.putArray("security").addObject().putArray("bearer"));
    add("credentials are sent elsewhere", Rule.SECURITY_TIGHTENED,
        d -> ((ObjectNode) d.get("components")).putObject("securitySchemes").putObject("key").put("in", "header"),
        d -> ((ObjectNode) d.at("/components/securitySchemes/key")).put("in", "query"));
    add("an operation gets a server of its own", Rule.SERVER_URL_REMOVED,
        d -> operation(d, "getJob").putArray("servers").addObject().put("url", "https://other.example"));
    add("the URL of the server is changed", Rule.SERVER_URL_REMOVED, d -> ((ObjectNode) d.at("/servers/0")).put("url", "http://127.0.0.1:9090"));
    add("a format of the request is removed", Rule.REQUEST_MEDIA_TYPE_REMOVED, d -> content(d, "claimJob").remove(PROTOBUF));
    add("scopes come to a contract that knew none", Rule.SCOPES_INTRODUCED, d -> {
      scopes(d, "listJobs", "read");
      scopes(d, "retryJob", "operate");
    });
    add("a request body is removed", Rule.REQUEST_BODY_REMOVED, d -> operation(d, "releaseJob").remove("requestBody"));
    add("a request body becomes required", Rule.REQUEST_BODY_REQUIRED,
        d -> operation(d, "cancelJob").set("requestBody", operation(d, "releaseJob").get("requestBody").deepCopy()));
  }

  private void ofCallsToClients() {
    add("a webhook is removed", Rule.WEBHOOK_REMOVED, d -> webhook(d, "jobDone"), d -> d.remove("webhooks"));
    add("a callback is removed", Rule.CALLBACK_REMOVED, d -> callback(d, "onDone"), d -> operation(d, "enqueueJob").remove("callbacks"));
    add("a webhook takes an answer for failed that it took before", Rule.RECEIVER_STATUS_REMOVED, d -> webhook(d, "jobDone").putObject("202"),
        d -> webhook(d, "jobDone"));
    add("a webhook sends a field no longer", Rule.RESPONSE_PROPERTY_REMOVED, d -> webhook(d, "jobDone"),
        d -> ((ObjectNode) d.at("/webhooks/jobDone/post/requestBody/content/application~1json/schema/properties")).remove("job_id"));
  }

  private void ofScopes() {
    add("an operation needs another scope", Rule.SCOPES_TIGHTENED, d -> scopes(d, "listJobs", "read"), d -> scopes(d, "listJobs", "operate"));
    add("an operation needs one more scope", Rule.SCOPES_TIGHTENED, d -> scopes(d, "listJobs", "read"),
        d -> scopes(d, "listJobs", "read", "operate"));
    add("an operation that needed no scope needs one where others do", Rule.SCOPES_TIGHTENED, d -> scopes(d, "listJobs", "read"),
        d -> scopes(d, "getJob", "read"));
  }

  private void ofLifetimes() {
    Consumer<ObjectNode> deprecated = d -> deprecate(operation(d, "retryJob"), "2027-02-01", "2029-01-01");
    add("a sunset is brought forward", Rule.SUNSET_BROUGHT_FORWARD, deprecated, d -> operation(d, "retryJob").put("x-sunset", "2028-12-31"));
    add("a sunset comes a day too soon after the deprecation", Rule.SUNSET_TOO_SOON,
        d -> deprecate(operation(d, "retryJob"), "2027-02-01", "2028-01-31"));
    add("the deprecation is dated back to get a sunset sooner", Rule.DEPRECATION_BACKDATED, deprecated,
        d -> operation(d, "retryJob").put("x-deprecated-since", "2026-02-01"));
    add("the deprecation is dated so late that the sunset is too soon", Rule.SUNSET_TOO_SOON, deprecated,
        d -> operation(d, "retryJob").put("x-deprecated-since", "2028-02-01"));
    add("an operation has a sunset and is not deprecated", Rule.SUNSET_WITHOUT_DEPRECATION,
        d -> operation(d, "retryJob").put("x-sunset", "2028-01-01"));
    add("a deprecation is taken back and its sunset left", Rule.SUNSET_WITHOUT_DEPRECATION, deprecated,
        d -> operation(d, "retryJob").remove("deprecated"));
    add("an operation comes with a sunset alone", Rule.SUNSET_WITHOUT_DEPRECATION, d -> {
      ObjectNode copy = operation(d, "cancelJob").deepCopy();
      ((ObjectNode) d.get("paths")).putObject("/v1/jobs/{job_id}/pause").set("post",
          copy.put("operationId", "pauseJob").put("x-sunset", "2028-01-01"));
    });
    add("a parameter ends too soon", Rule.SUNSET_TOO_SOON,
        d -> deprecate((ObjectNode) parameters(d, "listJobs").get(0), "2027-02-01", "2027-03-01"));
    add("a field ends too soon", Rule.SUNSET_TOO_SOON, d -> deprecate(property(d, "FailJobRequest", "reason"), "2027-02-01", "2027-03-01"));
    add("the sunset of a field is brought forward", Rule.SUNSET_BROUGHT_FORWARD,
        d -> deprecate(property(d, "Job", "summary"), "2027-02-01", "2029-01-01"), d -> property(d, "Job", "summary").put("x-sunset", "2028-06-01"));
    add("an operation is removed though its sunset has come", Rule.OPERATION_RETIRED,
        d -> deprecate(operation(d, "releaseJob"), "2020-01-01", "2021-01-01"),
        d -> ((ObjectNode) d.get("paths")).remove("/v1/jobs/{job_id}/release"));
    add("a field is removed though its sunset has come", Rule.REQUEST_PROPERTY_REMOVED,
        d -> deprecate(property(d, "FailJobRequest", "reason"), "2020-01-01", "2021-01-01"),
        d -> properties(d, "FailJobRequest").remove("reason"));
  }

  private void ofParameters() {
    add("a required header is added", Rule.PARAMETER_REQUIRED,
        d -> parameters(d, "getJob").add(aParameter("X-Tenant").put("in", "header").put("required", true)));
    add("a parameter becomes required", Rule.PARAMETER_REQUIRED, d -> ((ObjectNode) parameters(d, "listJobs").get(0)).put("required", true));
    add("a parameter is removed", Rule.PARAMETER_REMOVED, d -> parameters(d, "listJobs").remove(1));
    add("an optional parameter is added before others", Rule.PARAMETER_ADDED_BEFORE_OTHERS,
        d -> parameters(d, "listJobs").insert(1, aParameter("worker")));
    add("parameters change places", Rule.PARAMETER_ORDER_CHANGED, d -> {
      JsonNode first = parameters(d, "listJobs").remove(0);
      parameters(d, "listJobs").add(first);
    });
    add("a parameter that was a number is any text", Rule.PARAMETER_TYPE_WIDENED,
        d -> ((ObjectNode) parameters(d, "listJobs").get(2)).putObject("schema").put("type", "string"));
    add("a parameter is written otherwise", Rule.PARAMETER_STYLE_CHANGED,
        d -> ((ObjectNode) parameters(d, "listJobs").get(0)).put("style", "deepObject"));
  }

  private void ofNames() {
    add("a schema is renamed", Rule.SCHEMA_RENAMED, d -> {
      ObjectNode renamed = renamedReferences(d, "JobError", "AttemptError");
      rename((ObjectNode) renamed.at("/components/schemas"), "JobError", "AttemptError");
      d.setAll(renamed);
    });
    add("a schema is removed", Rule.SCHEMA_REMOVED, d -> {
      properties(d, "Job").remove("last_error");
      ((ObjectNode) d.at("/components/schemas")).remove("JobError");
    });
    add("a named enum is made inline", Rule.SCHEMA_INLINED, d -> {
      ObjectNode outcome = property(d, "CompleteJobRequest", "outcome");
      outcome.remove("allOf");
      outcome.put("type", "string").putArray("enum").add("passed").add("failed");
    });
  }

  private static ObjectNode renamedReferences(ObjectNode document, String from, String to) {
    return dev.agwp.spec.Contract.parse(document.toString().replace("schemas/" + from + "\"", "schemas/" + to + "\"")).document();
  }

  private void ofNumbers() {
    add("a field number is changed", Rule.FIELD_NUMBER_MOVED, d -> property(d, "Job", "summary").put("x-protobuf-index", 99));
    add("two field numbers are swapped", Rule.FIELD_NUMBER_MOVED, d -> {
      property(d, "FailJobRequest", "reason").put("x-protobuf-index", 3);
      property(d, "FailJobRequest", "message").put("x-protobuf-index", 2);
    });
    add("a field number is removed", Rule.FIELD_NUMBER_MISSING, d -> property(d, "Job", "summary").remove("x-protobuf-index"));
    add("a new field has no number", Rule.FIELD_NUMBER_MISSING, d -> anOptionalField(d, "Job", "extra", 99).remove("x-protobuf-index"));
    add("the number of a removed field is used again", Rule.FIELD_NUMBER_REUSED, d -> {
      properties(d, "HeartbeatJobRequest").remove("progress");
      anOptionalField(d, "HeartbeatJobRequest", "extra", 3);
    });
    add("the Protobuf type of a field is changed", Rule.FIELD_TYPE_CHANGED,
        d -> property(d, "ClaimJobRequest", "lease_seconds").put("x-protobuf-data-type", "uint64"));
    add("the Protobuf type of the items of a list is changed", Rule.FIELD_TYPE_CHANGED,
        d -> ((ObjectNode) property(d, "ClaimJobRequest", "queues").get("items")).put("x-protobuf-data-type", "bytes"));
    add("a message is in JSON only", Rule.PROTOBUF_MESSAGE_REMOVED, d -> schema(d, "Error").put("x-json-only", true));
    add("the number of an enum value is changed", Rule.ENUM_NUMBER_MOVED,
        d -> ((ObjectNode) property(d, "Job", "state").get("x-protobuf-enum")).put("dead", 9));
    add("the number of an enum value is given to another", Rule.ENUM_NUMBER_MOVED,
        d -> ((ObjectNode) property(d, "Job", "state").get("x-protobuf-enum")).put("paused", 5));
    add("a reserved number is freed", Rule.RESERVED_NUMBER_FREED, d -> schema(d, "Job").putArray("x-protobuf-reserved").add(50),
        d -> schema(d, "Job").remove("x-protobuf-reserved"));
    add("a reserved number is used", Rule.FIELD_NUMBER_REUSED, d -> schema(d, "Job").putArray("x-protobuf-reserved").add(50),
        d -> anOptionalField(d, "Job", "extra", 50));
    add("the name of an enum is changed", Rule.PROTOBUF_NAME_CHANGED, d -> property(d, "Job", "state").put("x-protobuf-enum-name", "State"));
    add("the package is changed", Rule.PROTOBUF_NAME_CHANGED, d -> d.put("x-protobuf-package", "agwp.v2"));
  }
}

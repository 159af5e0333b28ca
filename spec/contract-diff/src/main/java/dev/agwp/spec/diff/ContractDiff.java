package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.ServerDiff.Match;
import dev.agwp.spec.diff.document.Alike;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import dev.agwp.spec.diff.document.JsonValues;
import dev.agwp.spec.diff.document.SchemaForm;
import dev.agwp.spec.diff.generated.GeneratedClientDiff;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What changed from one contract to another, each change with the rule that judges it. Knows OpenAPI 3.0 to 3.2, and the Protobuf
 * extensions of this project where a document has them.
 */
public final class ContractDiff {
  private final Document before;
  private final Document after;
  private final Changes changes;
  private final Alike alike;
  private final SchemaDiff schemas;
  private final MessageDiff messages;
  private final ParameterDiff parameters;
  private final CallbackDiff callbacks;
  private final ServerDiff servers;
  private final AccessDiff access;
  private final Lifetimes lifetimes;
  private final ExtensionDiff extensions;
  private final SdkExtensionDiff sdkExtensions;
  private final GeneratedClientDiff client;
  private final List<String> stabilityExtensions;

  private ContractDiff(Contract before, Contract after, Policy policy, boolean readsBeside, Changes changes) {
    this.before = new Document(before, readsBeside);
    this.after = new Document(after, readsBeside);
    this.changes = changes;
    stabilityExtensions = policy.stabilityExtensions();
    lifetimes = new Lifetimes(changes, policy.deprecationDays());
    extensions = new ExtensionDiff(this.before, this.after, changes, policy.extensions());
    sdkExtensions = new SdkExtensionDiff(changes, policy);
    alike = new Alike(this.before, this.after);
    schemas = new SchemaDiff(this.before, this.after, changes, policy, alike);
    messages = new MessageDiff(this.before, this.after, changes, schemas);
    parameters = new ParameterDiff(this.before, this.after, changes, schemas, messages, policy);
    callbacks = new CallbackDiff(this.before, this.after, changes, messages, lifetimes);
    servers = new ServerDiff(this.before, this.after, changes);
    access = new AccessDiff(this.before, this.after, changes);
    client = new GeneratedClientDiff(this.before, this.after);
  }

  /**
   * Breaking changes come first.
   *
   * @throws IllegalArgumentException when a reference cannot be followed, or a document has nothing that could be compared
   */
  public static List<Change> between(Contract before, Contract after) {
    return between(before, after, Policy.DEFAULT);
  }

  /** As {@link #between(Contract, Contract)}, with what a team promises beyond OpenAPI. */
  public static List<Change> between(Contract before, Contract after, Policy policy) {
    Changes changes = new Changes();
    ContractDiff diff = new ContractDiff(before, after, policy, false, changes);
    diff.compare();
    // Some read what stands beside the reference of a path, and some do not. A break for either is one.
    if (diff.before.hasBeside() || diff.after.hasBeside()) {
      new ContractDiff(before, after, policy, true, changes).compare();
    }
    return changes.list();
  }

  private void compare() {
    before.requireContent();
    after.requireContent();
    operations();
    webhooks();
    extensions.outsideOfOperations();
    components();
    schemasThatNothingUses();
    new FieldNumbers(before, after, changes).compare(alike);
    client.changesBeyond(changes.list()).forEach(changes::add);
  }

  private void operations() {
    Set<String> twins = before.twins();
    twins.addAll(after.twins());
    Map<String, Operation> was = before.operations(twins);
    Map<String, Operation> is = after.operations(twins);
    Map<String, Match> matches = servers.match(was, is);
    servers.ofAll(matches.values());
    access.schemes();
    Set<Operation> kept = Collections.newSetFromMap(new IdentityHashMap<>());
    was.forEach((key, old) -> {
      Match match = matches.get(key);
      if (match == null) {
        changes.add(lifetimes.isOver(old.node()) ? Rule.OPERATION_RETIRED : Rule.OPERATION_REMOVED, old.name(), old.method() + " " + old.path(), "",
            deprecation(old.node()));
      } else {
        if (match.hasMoved() && !old.node().has("operationId")) {
          changes.add(Rule.GENERATED_METHOD_RENAMED, old.name(), old.method() + " " + old.path(), "",
              "The new path is `" + match.now().path() + "`.");
        }
        kept.add(match.now());
        operation(old, match.now());
      }
    });
    is.forEach((key, now) -> {
      if (!kept.contains(now)) {
        changes.added(Rule.OPERATION_ADDED, now.name(), now.method() + " " + now.path());
        lifetimes.added(now.name(), now.node());
      }
    });
  }

  /** The notice that the clients of a removed operation had. */
  private static String deprecation(JsonNode operation) {
    if (!operation.path("deprecated").asBoolean()) {
      return "It was not deprecated.";
    }
    String since = Change.text(operation.path("x-deprecated-since"));
    String sunset = Change.text(operation.path("x-sunset"));
    return "It was deprecated" + (since.isEmpty() ? "" : " on " + since) + (sunset.isEmpty() ? "" : ", with a sunset on " + sunset) + ".";
  }

  private void operation(Operation old, Operation now) {
    String place = now.name();
    changes.changed(Rule.OPERATION_ID_CHANGED, place, old.node().path("operationId"), now.node().path("operationId"));
    changes.changed(Rule.OPERATION_TAG_CHANGED, place, old.node().path("tags"), now.node().path("tags"));
    changes.words(place, old.node(), now.node());
    servers.of(place, old, now);
    lifetimes.compare(Rule.OPERATION_DEPRECATED, place, old.node(), now.node());
    stability(place, old, now);
    access.compare(place, old, now);
    extensions.operation(place, old, now);
    sdkExtensions.compare(place, old.node(), now.node());
    errorCodes(place, old.node().path("x-error-codes"), now.node().path("x-error-codes"));
    if (!old.path().equals(now.path()) || !alike.are(old.item(), now.item())) {
      parameters.compare(place, old, now);
    }
    messages.request(place, old.node().path("requestBody"), now.node().path("requestBody"));
    messages.responses(place, old.node().path("responses"), now.node().path("responses"));
    callbacks.compare(place + " callback ", before.callbacks(old), after.callbacks(now), Rule.CALLBACK_ADDED, Rule.CALLBACK_REMOVED);
    client.operation(old, now);
  }

  private void webhooks() {
    Map<String, Operation> was = before.webhooks();
    Map<String, Operation> is = after.webhooks();
    callbacks.compare("webhook ", was, is, Rule.WEBHOOK_ADDED, Rule.WEBHOOK_REMOVED);
    was.keySet().stream().filter(is::containsKey).forEach(key -> stability("webhook " + key, was.get(key), is.get(key)));
  }

  private void stability(String place, Operation old, Operation now) {
    Stability.of(before, old, stabilityExtensions).compare(Stability.of(after, now, stabilityExtensions), place, changes);
  }

  private void errorCodes(String place, JsonNode old, JsonNode now) {
    old.fieldNames().forEachRemaining(code -> {
      if (now.has(code)) {
        changes.changed(Rule.DESCRIPTION_CHANGED, place + " " + code, old.get(code), now.get(code));
      } else {
        changes.removed(Rule.ERROR_CODE_REMOVED, place, code);
      }
    });
    now.fieldNames().forEachRemaining(code -> {
      if (!old.has(code)) {
        changes.added(Rule.ERROR_CODE_ADDED, place, code);
      }
    });
  }

  /** A schema that is gone while one like it has come was renamed: same bytes, another generated type. */
  private void components() {
    Map<String, JsonNode> came = new LinkedHashMap<>(after.schemas());
    came.keySet().removeAll(before.schemas().keySet());
    came.keySet().removeIf(before::hasSchemaInFile);
    came.replaceAll((name, schema) -> after.withoutLayout(schema));
    before.schemas().forEach((name, schema) -> {
      if (after.schemas().containsKey(name)) {
        lifetimes.compare(Rule.SCHEMA_DEPRECATED, name, schema, after.schemas().get(name));
        return;
      }
      if (after.hasSchemaInFile(name)) {
        return;
      }
      JsonNode old = before.withoutLayout(schema);
      String renamed =
          came.entrySet().stream().filter(entry -> JsonValues.areEqual(entry.getValue(), old)).map(Map.Entry::getKey).findFirst().orElse(null);
      came.remove(renamed);
      changes.add(renamed == null ? Rule.SCHEMA_REMOVED : Rule.SCHEMA_RENAMED, name, name, renamed == null ? "" : renamed);
    });
    came.keySet().forEach(name -> changes.added(Rule.SCHEMA_ADDED, name, name));
  }

  /** A document without calls is a collection for others, which send and read its schemas; else they only are generated types. */
  private void schemasThatNothingUses() {
    if (before.isCollection() && after.isCollection()) {
      new CollectionDiff(before, after, changes, schemas, messages, parameters).compare();
      return;
    }
    Set<String> used = before.schemasInUse();
    used.addAll(after.schemasInUse());
    before.schemas().forEach((name, old) -> {
      JsonNode now = after.schemas().get(name);
      if (now == null || used.contains(name)) {
        return;
      }
      if (!SchemaForm.areEquivalent(before.withoutLayout(old), after.withoutLayout(now))) {
        changes.add(Rule.UNUSED_SCHEMA_CHANGED, name, name, name);
      }
    });
  }
}

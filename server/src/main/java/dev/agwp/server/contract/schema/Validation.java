package dev.agwp.server.contract.schema;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.path.NodePath;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.message.FieldError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The validation of one value, which ends early when it has enough errors or has used its budget. */
final class Validation extends ExecutionContext {
  static final String UNREADABLE = "must be well-formed JSON within the limits on depth and numbers";

  private static final int MAX_ERRORS = 10;
  /** A step is roughly the work on one character. Ordinary schemas need a small part of this budget. */
  private static final long BASE_STEPS = 5_000_000;
  private static final long STEPS_PER_CHAR = 200;
  private static final int ERROR_STEPS = 50;
  /** The request's parser has already rejected duplicate keys. */
  private static final ObjectReader READER = Json.MAPPER.readerFor(JsonNode.class).without(StreamReadFeature.STRICT_DUPLICATE_DETECTION);
  private static final ThreadLocal<Budget> CURRENT_BUDGET = new ThreadLocal<>();

  private final Budget budget;
  /** The errors of the whole value. While a branch is tried, the library collects that branch's errors in another list. */
  private final List<Error> found = new ArrayList<>();

  private Validation(int chars) {
    budget = new Budget(BASE_STEPS + STEPS_PER_CHAR * chars);
    setErrors(found);
  }

  /** Returns at most one error for each position. */
  static List<FieldError> run(String field, String json, Schema schema, DeclaredFields declared) {
    JsonNode value;
    try {
      value = READER.readValue(json);
    } catch (JsonProcessingException | NumberFormatException unreadable) {
      return List.of(new FieldError().field(field).message(UNREADABLE));
    }
    if (!value.isObject()) {
      return List.of(new FieldError().field(field).message("must be an object"));
    }
    List<Error> errors = new Validation(json.length()).check(value, schema, declared);
    if (errors.isEmpty()) {
      return List.of();
    }
    Map<String, FieldError> byField = new LinkedHashMap<>();
    // The fields of a subschema that fails count as unevaluated, although they are declared.
    List<Error> causes = errors.stream().filter(error -> !error.getKeyword().startsWith("unevaluated")).toList();
    for (Error error : causes.isEmpty() ? errors : causes) {
      byField.computeIfAbsent(Wording.field(field, Violations.location(error)), name -> new FieldError().field(name).message(Violations.rule(error)));
    }
    return List.copyOf(byField.values());
  }

  /** Returns the budget of this thread's validation, for the library's one callback that receives no context. */
  static Budget currentBudget() {
    return CURRENT_BUDGET.get();
  }

  Budget budget() {
    return budget;
  }

  void report(String keyword, NodePath location, Supplier<String> rule) {
    addError(Violations.of(keyword, location, rule));
  }

  /** Returns the errors of a value against a subschema, without reporting them. */
  List<Error> attempt(Schema schema, JsonNode value, NodePath location) {
    List<Error> outer = getErrors();
    List<Error> errors = new ArrayList<>();
    setErrors(errors);
    schema.validate(this, value, value, location);
    setErrors(outer);
    return errors;
  }

  @Override
  public void addError(Error error) {
    if (getErrors().size() < MAX_ERRORS) {
      getErrors().add(error);
    }
    if (found.size() == MAX_ERRORS) {
      throw new Budget.ExhaustedException();
    }
    budget.spend(ERROR_STEPS);
  }

  private List<Error> check(JsonNode value, Schema schema, DeclaredFields declared) {
    CURRENT_BUDGET.set(budget);
    try {
      // A misspelt field comes first, because it explains why a required field is missing.
      declared.check(value, Wording.ROOT, this);
      schema.validate(this, value);
      return found;
    } catch (Budget.ExhaustedException stopped) {
      return found.isEmpty() ? List.of(Violations.of("", Wording.ROOT, () -> "is too complex to validate against this schema")) : found;
    }
  }
}

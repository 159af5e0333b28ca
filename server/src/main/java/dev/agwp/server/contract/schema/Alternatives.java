package dev.agwp.server.contract.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.path.NodePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Validates {@code anyOf} and {@code oneOf}. If no alternative fits, only the errors of the one that was most likely meant are reported. */
record Alternatives(List<Schema> schemas, boolean isExclusive) implements ContractDialect.Check {
  private static final String MUST_BE = "must be ";
  private static final int COMPARISON_STEPS = 100;

  /** How far an alternative is from the value, the nearest first. */
  private enum Distance {
    DETAILS, OTHER_TAG, OTHER_VALUE, OTHER_TYPE, ONLY_NULL
  }

  /** An alternative that does not fit, with the error that determines its distance. */
  private record Miss(List<Error> errors, Error decisive, Distance distance) {}

  /** Whether an enclosing {@code unevaluated} keyword needs to know every alternative that fits. */
  static boolean collectsAnnotations(Validation validation) {
    return validation.isUnevaluatedPropertiesPresent() || validation.isUnevaluatedItemsPresent();
  }

  @Override
  public void apply(JsonNode value, NodePath location, Validation validation) {
    List<List<Error>> attempts = new ArrayList<>();
    int fitting = 0;
    for (Schema schema : schemas) {
      validation.evaluationPathAddLast(attempts.size());
      List<Error> errors = validation.attempt(schema, value, location);
      validation.evaluationPathRemoveLast();
      attempts.add(errors);
      fitting += errors.isEmpty() ? 1 : 0;
      if (fitting > 0 && !isExclusive && !collectsAnnotations(validation)) {
        return;
      }
    }
    if (fitting == 0) {
      validation.budget().spend((long) COMPARISON_STEPS * schemas.size());
      explain(attempts, location).forEach(validation::addError);
    } else if (fitting > 1 && isExclusive) {
      validation.report("oneOf", location, () -> "must fit exactly one alternative of oneOf, but fits several");
    }
  }

  private List<Error> explain(List<List<Error>> attempts, NodePath location) {
    List<Miss> misses = new ArrayList<>();
    for (List<Error> errors : attempts) {
      Error decisive = errors.stream().max(Comparator.comparing(error -> distance(error, location))).orElseThrow();
      boolean isNull = schemas.get(misses.size()).getSchemaNode().path("type").asText().equals("null");
      misses.add(new Miss(errors, decisive, isNull ? Distance.ONLY_NULL : distance(decisive, location)));
    }
    misses.sort(Comparator.comparing(Miss::distance).thenComparingInt(miss -> miss.errors().size()));
    Miss best = misses.get(0);
    NodePath where = best.decisive().getInstanceLocation();
    List<Error> tied = misses.stream().filter(miss -> miss.distance() == best.distance()).map(Miss::decisive)
        .filter(error -> error.getInstanceLocation().equals(where)).toList();
    if (best.distance() == Distance.DETAILS || tied.size() == 1) {
      return best.errors();
    }
    return List.of(Violations.of(best.decisive().getKeyword(), where, () -> MUST_BE + allowed(tied)));
  }

  private static Distance distance(Error error, NodePath location) {
    boolean isHere = location.equals(error.getInstanceLocation());
    boolean isField = location.equals(error.getInstanceLocation().getParent());
    return switch (error.getKeyword()) {
      case "type" -> isHere ? Distance.OTHER_TYPE : Distance.DETAILS;
      case "enum" -> isHere ? Distance.OTHER_VALUE : Distance.DETAILS;
      case "const" -> isHere ? Distance.OTHER_VALUE : isField ? Distance.OTHER_TAG : Distance.DETAILS;
      default -> Distance.DETAILS;
    };
  }

  /** Merges rules such as "must be a string" and "must be an integer". */
  private static String allowed(List<Error> errors) {
    return Wording.list(errors.stream().map(error -> Wording.shown(Violations.rule(error).replaceFirst(MUST_BE, ""))).distinct().toList(), " or ");
  }
}

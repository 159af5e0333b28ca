package dev.agwp.server.contract;

import static java.util.stream.Collectors.joining;

import dev.agwp.server.message.FieldError;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.problem.Reason;
import java.util.List;

/** Builds the errors with the reason {@code contract_violation}. */
final class Violations {
  private static final int MAX_IN_DETAIL = 5;
  private static final int MAX_ERRORS = 5_000;

  private Violations() {}

  /** Returns an error whose detail starts with the subject, such as "the job". */
  static ApiException of(ErrorCode code, String subject, String queue, List<FieldError> errors) {
    String detail = subject + " does not fit the contract of the queue " + queue + ": " + describe(errors);
    return new ApiException(code, detail, errors.stream().limit(MAX_ERRORS).toList()).because(Reason.CONTRACT_VIOLATION);
  }

  static String describe(List<FieldError> errors) {
    return errors.stream().limit(MAX_IN_DETAIL).map(error -> error.getField() + " " + error.getMessage()).collect(joining("; "))
        + (errors.size() > MAX_IN_DETAIL ? "; and " + (errors.size() - MAX_IN_DETAIL) + " more" : "");
  }

  /** Returns the errors with the path of their job in the request, such as {@code jobs[3].}. */
  static List<FieldError> prefixed(String prefix, List<FieldError> errors) {
    return errors.stream().map(error -> new FieldError().field(prefix + error.getField()).message(error.getMessage())).toList();
  }
}

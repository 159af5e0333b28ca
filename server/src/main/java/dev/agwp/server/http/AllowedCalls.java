package dev.agwp.server.http;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import dev.agwp.server.http.message.FieldRules;
import dev.agwp.server.http.message.ValueRules;
import dev.agwp.server.message.FieldError;
import dev.agwp.server.problem.ApiException;
import dev.agwp.spec.Contract;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.glassfish.jersey.server.internal.process.MappableException;
import org.glassfish.jersey.server.spi.ValidationInterceptor;
import org.glassfish.jersey.server.spi.ValidationInterceptorContext;

/**
 * Lets pass what the contract allows, as nearly every call is. Hibernate Validator looks at the others, and finds all that is wrong (ADR-0031),
 * unless that is too much.
 */
final class AllowedCalls implements ValidationInterceptor {
  /** A batch can have a hundred thousand, and Hibernate Validator would keep a kilobyte for each. */
  private static final int FAULTS_MAX = 5_000;

  private final Contract contract;
  private final FieldRules rules;
  private final Map<Method, List<ValueRules>> byOperation = new ConcurrentHashMap<>();

  AllowedCalls(Contract contract, FieldRules rules) {
    this.contract = contract;
    this.rules = rules;
  }

  @Override
  public void onValidate(ValidationInterceptorContext call) {
    List<ValueRules> ofArguments = byOperation.computeIfAbsent(call.getInvocable().getDefinitionMethod(), this::ofArguments);
    for (int i = 0; i < ofArguments.size(); i++) {
      if (!ofArguments.get(i).allow(call.getArgs()[i + 1])) {
        refuseWithTooManyFaults(ofArguments, call.getArgs());
        call.proceed();
        return;
      }
    }
  }

  private static void refuseWithTooManyFaults(List<ValueRules> ofArguments, Object[] arguments) {
    for (int i = 0; i < ofArguments.size(); i++) {
      List<FieldError> faults = ofArguments.get(i).faults("", arguments[i + 1]).limit(FAULTS_MAX + 1).toList();
      if (faults.size() > FAULTS_MAX) {
        // Jersey asks no mapper about another exception from here.
        throw new MappableException(new ApiException(INVALID_ARGUMENT, faults.get(0).getField() + " " + faults.get(0).getMessage()
            + " (and more; errors lists only the first " + FAULTS_MAX + ")", faults.subList(0, FAULTS_MAX)));
      }
    }
  }

  /** None for what stands beside the contract. Omits the first parameter, which is the request context. */
  private List<ValueRules> ofArguments(Method operation) {
    String id = operation.getName();
    return contract.operations().stream().noneMatch(known -> known.id().equals(id)) ? List.of()
        : Stream.of(operation.getParameters()).skip(1).map(parameter -> rules.of(id, parameter)).toList();
  }
}

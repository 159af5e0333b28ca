package dev.agwp.server.http;

import dev.agwp.server.http.message.FieldRules;
import dev.agwp.server.message.FieldError;
import dev.agwp.spec.Contract;
import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.glassfish.jersey.server.ExtendedUriInfo;

/** Refuses a known query parameter that comes twice: of two values the first would count, silently. */
@Priority(Priorities.USER)
final class RepeatedParameters implements ContainerRequestFilter {
  private final Map<String, List<String>> namesByOperation;

  RepeatedParameters(Contract contract) {
    FieldRules rules = new FieldRules(contract);
    namesByOperation = contract.operations().stream()
        .collect(Collectors.toMap(Contract.Operation::id, operation -> rules.queryParameters(operation.id())));
  }

  @Override
  public void filter(ContainerRequestContext request) {
    ExtendedUriInfo uri = (ExtendedUriInfo) request.getUriInfo();
    String operation = uri.getMatchedResourceMethod().getInvocable().getDefinitionMethod().getName();
    List<String> names = namesByOperation.getOrDefault(operation, List.of());
    if (names.isEmpty()) {
      return;
    }
    MultivaluedMap<String, String> query = uri.getQueryParameters();
    List<FieldError> errors = new ArrayList<>();
    for (String name : names) {
      int times = query.getOrDefault(name, List.of()).size();
      if (times > 1) {
        errors.add(new FieldError().field(name).message("must appear only once, but appeared " + times + " times"));
      }
    }
    if (!errors.isEmpty()) {
      throw FieldRules.refusal(errors);
    }
  }
}

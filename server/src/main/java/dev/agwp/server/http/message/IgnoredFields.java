package dev.agwp.server.http.message;

import dev.agwp.spec.Contract;
import jakarta.annotation.Nullable;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.InterceptorContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.glassfish.jersey.server.ExtendedUriInfo;
import org.glassfish.jersey.server.model.ResourceMethod;

/** Names the unknown fields and query parameters of a request in a response header, so that a misspelled name does not go unnoticed. */
public final class IgnoredFields implements ContainerResponseFilter {
  static final String HEADER = "Agwp-Ignored-Fields";

  private static final String PROPERTY = "agwp.ignoredFields";
  private static final int MAX_NAMES = 20;
  private static final int MAX_NAME_CHARS = 64;
  /** Proxies commonly allow 4 KiB for all response headers together. */
  private static final int MAX_HEADER_CHARS = 1024;
  private static final String SEPARATOR = ", ";
  private static final String MORE = "...";

  private final Map<String, List<String>> parametersByOperation;

  public IgnoredFields(Contract contract, FieldRules rules) {
    parametersByOperation = contract.operations().stream()
        .collect(Collectors.toMap(Contract.Operation::id, operation -> rules.queryParameters(operation.id())));
  }

  /** Receives the unknown fields of a request body. */
  interface Listener {
    Listener NONE = (parent, name) -> {};

    /** Reports a field of the message at the path {@code parent}, which is empty for the body itself. */
    void ignored(String parent, String name);
  }

  /** Returns a listener that keeps the names for the response to this request. */
  static Listener listener(InterceptorContext request) {
    return (parent, name) -> {
      Names names = orEmpty(request.getProperty(PROPERTY));
      names.add(parent, name);
      request.setProperty(PROPERTY, names);
    };
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    Object inBody = request.getProperty(PROPERTY);
    List<String> inQuery = unknownParameters((ExtendedUriInfo) request.getUriInfo());
    if (inBody != null || !inQuery.isEmpty()) {
      Names names = orEmpty(inBody);
      inQuery.forEach(name -> names.add("", name));
      response.getHeaders().putSingle(HEADER, names.header());
    }
  }

  private List<String> unknownParameters(ExtendedUriInfo uri) {
    ResourceMethod method = uri.getMatchedResourceMethod();
    if (method == null || uri.getRequestUri().getRawQuery() == null) {
      return List.of();
    }
    List<String> known = parametersByOperation.get(method.getInvocable().getDefinitionMethod().getName());
    return known == null ? List.of() : uri.getQueryParameters().keySet().stream().filter(name -> !known.contains(name)).sorted().toList();
  }

  private static Names orEmpty(@Nullable Object property) {
    return property instanceof Names names ? names : new Names();
  }

  /** The first names that fit the header. */
  private static final class Names {
    private final Set<String> names = new LinkedHashSet<>();
    private int chars = MORE.length();
    private boolean truncated;

    void add(String parent, String name) {
      if (truncated) {
        return;
      }
      String path = parent.isEmpty() ? encode(name) : parent + "." + encode(name);
      if (names.contains(path)) {
        return;
      }
      chars += path.length() + SEPARATOR.length();
      truncated = names.size() == MAX_NAMES || chars > MAX_HEADER_CHARS;
      names.add(truncated ? MORE : path);
    }

    String header() {
      return String.join(SEPARATOR, names);
    }

    private static String encode(String name) {
      if (name.isEmpty()) {
        return "\"\"";
      }
      boolean tooLong = TextLength.of(name) > MAX_NAME_CHARS;
      String start = tooLong ? name.substring(0, name.offsetByCodePoints(0, MAX_NAME_CHARS)) + MORE : name;
      return URLEncoder.encode(start, StandardCharsets.UTF_8).replace("+", "%20");
    }
  }
}

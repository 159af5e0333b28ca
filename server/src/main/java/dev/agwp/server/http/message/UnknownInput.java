package dev.agwp.server.http.message;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.spec.Contract;
import dev.agwp.spec.text.Suggestions;
import jakarta.annotation.Nullable;
import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.InterceptorContext;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.glassfish.jersey.server.ExtendedUriInfo;

/**
 * Rejects unknown fields and query parameters, because ignoring a misspelled name gives a wrong result. Input that a newer contract may define is
 * ignored and reported instead (ADR-0012): unknown Protobuf fields, and unknown names from a client that declares a newer contract.
 */
@Priority(Priorities.USER)
public final class UnknownInput implements ContainerRequestFilter {
  private static final String CONTRACT_HEADER = "Agwp-Contract";
  private static final Pattern VERSION = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})\\.(\\d{1,9})(?:[-+].*)?");
  /** Ignores nothing for any client, because an ignored filter would change more jobs than intended. */
  private static final String BULK_OPERATION = "changeJobs";
  /** Bounds the cost of finding the nearest name. */
  private static final int MAX_COMPARED_CHARS = 64;

  private final int[] serverVersion;
  private final Map<String, KnownNames> namesByOperation;

  public UnknownInput(Contract contract, FieldRules rules) {
    serverVersion = parseVersion(contract.version());
    namesByOperation = contract.operations().stream().collect(Collectors.toMap(Contract.Operation::id,
        operation -> new KnownNames(rules.queryParameters(operation.id()), rules.bodyFields(operation.id()), operation.node().has("requestBody"))));
  }

  private record KnownNames(List<String> parameters, List<String> bodyFields, boolean hasBody) {}

  /** Receives the unknown fields of a request body. The path {@code parent} is empty for a field of the body itself. */
  interface Listener {
    Listener NONE = new Listener() {};

    default void unknownJsonField(String parent, String name, boolean isNull, Collection<String> known) {}

    default void unknownProtobufField(String parent, int number) {}
  }

  /** Returns the listener for the body of a request that has passed this filter. */
  static Listener listener(InterceptorContext request) {
    return (Listener) request.getProperty(Policy.PROPERTY);
  }

  @Override
  public void filter(ContainerRequestContext request) throws IOException {
    ExtendedUriInfo uri = (ExtendedUriInfo) request.getUriInfo();
    String operation = uri.getMatchedResourceMethod().getInvocable().getDefinitionMethod().getName();
    KnownNames known = namesByOperation.get(operation);
    if (known == null) {
      return;
    }
    Policy policy = new Policy(request, operation.equals(BULK_OPERATION));
    request.setProperty(Policy.PROPERTY, policy);
    if (uri.getRequestUri().getRawQuery() != null) {
      uri.getQueryParameters().keySet().stream().filter(name -> !known.parameters().contains(name)).sorted()
          .forEach(name -> policy.unknownParameter(name, known));
    }
    if (!known.hasBody() && request.hasEntity()) {
      checkUnexpectedBody(request, policy);
    }
  }

  /** Jersey does not read the body of an operation that has none. Every field of such a body is unknown. */
  private static void checkUnexpectedBody(ContainerRequestContext request, Listener listener) throws IOException {
    byte[] body = request.getEntityStream().readAllBytes();
    RequestContext.of(request).memory().requireToParse(body, 0);
    if (!Format.PROTOBUF.is(request.getMediaType())) {
      Json.read(new CheckedParser(Json.parser(body), ValueRules.NONE, listener), NoFields.class);
      return;
    }
    try {
      UnknownProtobufFields.report(Empty.getDescriptor(), body, listener);
    } catch (InvalidProtocolBufferException malformed) {
      throw new ApiException(INVALID_ARGUMENT, "the body is not a Protobuf message; this operation needs no body");
    }
  }

  private static final class NoFields {}

  /** Returns major, minor and patch, or an empty array, which is older than any version, if the string is not a version. */
  private static int[] parseVersion(@Nullable String version) {
    Matcher parts = VERSION.matcher(version == null ? "" : version);
    return parts.matches() ? IntStream.rangeClosed(1, parts.groupCount()).map(part -> Integer.parseInt(parts.group(part))).toArray() : new int[0];
  }

  private static String nearest(String name, Collection<String> known) {
    return Suggestions.nearest(name.substring(0, Math.min(name.length(), MAX_COMPARED_CHARS)), known);
  }

  /** Decides about the unknown input of one request. */
  private final class Policy implements Listener {
    static final String PROPERTY = "agwp.unknownInput";

    private final ContainerRequestContext request;
    private final boolean isBulk;

    Policy(ContainerRequestContext request, boolean isBulk) {
      this.request = request;
      this.isBulk = isBulk;
    }

    void unknownParameter(String name, KnownNames known) {
      if (ignoresUnknownNames()) {
        IgnoredFields.add(request, "", name);
        return;
      }
      List<String> candidates = Stream.concat(known.parameters().stream(), known.bodyFields().stream()).toList();
      String advice = "this operation has no query parameters";
      if (!candidates.isEmpty()) {
        String nearest = nearest(name, candidates);
        advice = "did you mean " + (known.parameters().contains(nearest) ? "" : "the body field ") + nearest + "?";
      }
      throw FieldRules.refusal(CheckedParser.path("", name), "is not a known query parameter; " + advice);
    }

    @Override
    public void unknownJsonField(String parent, String name, boolean isNull, Collection<String> known) {
      if (!ignoresUnknownNames()) {
        throw FieldRules.refusal(CheckedParser.path(parent, name),
            "is not a known field; " + (known.isEmpty() ? "this operation has no request body" : "did you mean " + nearest(name, known) + "?"));
      }
      // Null is the same as omitting the field, so nothing is lost.
      if (!isNull) {
        IgnoredFields.add(request, parent, name);
      }
    }

    @Override
    public void unknownProtobufField(String parent, int number) {
      if (isBulk) {
        throw FieldRules.refusal(CheckedParser.path(parent, Integer.toString(number)),
            "is not a known field number, and a bulk operation ignores no field; omit the field or upgrade the server");
      }
      IgnoredFields.add(request, parent, Integer.toString(number));
    }

    private boolean ignoresUnknownNames() {
      return !isBulk && Arrays.compare(parseVersion(request.getHeaderString(CONTRACT_HEADER)), serverVersion) > 0;
    }
  }
}

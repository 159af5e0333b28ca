package dev.agwp.server.access;

import static dev.agwp.server.problem.ErrorCode.PERMISSION_DENIED;
import static dev.agwp.server.problem.ErrorCode.RESOURCE_EXHAUSTED;
import static dev.agwp.server.problem.ErrorCode.UNAUTHENTICATED;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.OpenToEveryone;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.RequestSource;
import dev.agwp.server.http.TraceContext;
import dev.agwp.server.http.message.RequestId;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.spec.Contract;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.glassfish.jersey.server.ExtendedUriInfo;
import org.glassfish.jersey.server.model.Invocable;

/** Decides for each request who calls, by its credential alone, and whether it may; what nothing lets pass is refused (ADR-0017). */
@Priority(Priorities.AUTHENTICATION)
public final class Authentication implements ContainerRequestFilter {
  private static final Pattern BEARER = Pattern.compile("(?i:bearer) +([A-Za-z0-9._~+/-]++=*+)");
  /** Beside the contract: the metrics, which name queues, principals and workers. */
  private static final Set<Scope> OF_OTHER_RESOURCES = Set.of(Scope.READ);

  private final AccessOptions options;
  private final OperationScopes scopes;
  private final BearerTokens tokens;
  private final JwtIdentities jwts;
  private final RateLimit requests;
  private final BadCredentials badCredentials;
  private final MeterRegistry metrics;
  private final CallCounts calls;
  private final Map<String, Counter> anonymousCalls = new ConcurrentHashMap<>();

  /** @throws BadAccessOptions when others can reach the server and it would let in everybody, or an issuer's keys are in no file */
  public Authentication(AccessOptions options, Contract contract, Database database, MeterRegistry metrics) {
    this.options = options;
    this.metrics = metrics;
    calls = new CallCounts(metrics);
    scopes = new OperationScopes(contract);
    tokens = new BearerTokens(database);
    jwts = new JwtIdentities(options.issuers());
    requests = new RateLimit(options.requestsPerSecond(), Duration.ofSeconds(1));
    badCredentials = new BadCredentials(options.badCredentialsPerMinute());
    if (options.exposed() && !asksForCredentials(Deadline.NONE)) {
      throw new BadAccessOptions("authentication is not configured, so anyone who can reach this server could complete or cancel any job: "
          + "first create a token with `agwp-server token create`, or specify an issuer with --jwt-issuer, or client CAs with --tls-client-ca");
    }
  }

  private boolean asksForCredentials(Deadline deadline) {
    return !options.issuers().isEmpty() || !options.ofCertificates().isEmpty() || tokens.anyEver(deadline);
  }

  @Override
  public void filter(ContainerRequestContext request) {
    Invocable method = ((ExtendedUriInfo) request.getUriInfo()).getMatchedResourceMethod().getInvocable();
    if (method.getHandler().getHandlerClass().isAnnotationPresent(OpenToEveryone.class)) {
      return;
    }
    String name = method.getDefinitionMethod().getName();
    Set<Scope> ofOperation = scopes.of(name);
    if (ofOperation == null) {
      checkOtherResource(request);
      return;
    }
    RequestContext context = RequestContext.of(request);
    List<String> credentials = credentials(request);
    Caller certified = certified(context);
    Caller caller = callerFrom(context, credentials, certified);
    if (caller == Caller.LOCAL) {
      requireLocalRequest(request);
      anonymousCalls.computeIfAbsent(name, this::anonymousCalls).increment();
    }
    calls.count(caller.principal(), name);
    countRequest(caller.principal());
    checkScopes(caller, ofOperation);
    context.authenticate(caller.inRequest(RequestId.of(request), TraceContext.of(request)),
        () -> isRefused(context.deadline(), credentials, certified));
  }

  /** A credential for some queues only is not enough: these resources tell of all. */
  private void checkOtherResource(ContainerRequestContext request) {
    if (!options.exposed() && RequestSource.whyNotLocal(request).isEmpty()) {
      return;
    }
    RequestContext context = RequestContext.of(request);
    Caller caller = callerFrom(context, credentials(request), certified(context));
    if (caller == Caller.LOCAL) {
      requireLocalRequest(request);
    }
    checkScopes(caller, OF_OTHER_RESOURCES);
    if (!caller.queues().areAll()) {
      throw new ApiException(PERMISSION_DENIED, "this credential is for " + caller.queues() + " only, but this endpoint covers all queues");
    }
  }

  /** A server without credentials trusts its own machine, but not whoever reaches it through a proxy or a browser. */
  private void requireLocalRequest(ContainerRequestContext request) {
    if (options.allowAnonymous()) {
      return;
    }
    RequestSource.whyNotLocal(request).ifPresent(reason -> {
      throw new ApiException(PERMISSION_DENIED, "this server has no credentials and serves only local requests, but " + reason
          + "; create a token with `agwp-server token create`, or start the server with --allow-anonymous");
    });
  }

  private void countRequest(String principal) {
    int waitSeconds = requests.count(principal);
    if (waitSeconds > 0) {
      throw new ApiException(RESOURCE_EXHAUSTED, "the principal " + principal + " makes more than " + options.requestsPerSecond()
          + " requests per second; retry after the delay in Retry-After").retryAfter(waitSeconds);
    }
  }

  private static void checkScopes(Caller caller, Set<Scope> needed) {
    if (needed.isEmpty() && caller.scopes().isEmpty()) {
      throw new ApiException(PERMISSION_DENIED, "this credential of " + caller.principal() + " has no scope");
    }
    for (Scope scope : needed) {
      if (!caller.scopes().contains(scope)) {
        throw new ApiException(PERMISSION_DENIED, "this credential of " + caller.principal() + " lacks the scope " + scope.word());
      }
    }
  }

  private static List<String> credentials(ContainerRequestContext request) {
    return request.getHeaders().getOrDefault(HttpHeaders.AUTHORIZATION, List.of());
  }

  /** Null for a client that has shown no certificate. */
  private Caller certified(RequestContext context) {
    String principal = context.client().certificatePrincipal();
    return principal == null ? null : new Caller(principal, options.ofCertificates(), NamePatterns.ALL);
  }

  private Caller callerFrom(RequestContext context, List<String> credentials, Caller certified) {
    // Who sends none is refused without a look at anything.
    return credentials.isEmpty() ? caller(context.deadline(), credentials, certified)
        : badCredentials.checked(context.client().address(), credentials.get(0), () -> caller(context.deadline(), credentials, certified));
  }

  private Caller caller(Deadline deadline, List<String> credentials, Caller certified) {
    if (credentials.isEmpty() && certified != null) {
      return certified;
    }
    // What was sent twice matches no more than what is no token.
    Matcher bearer = BEARER.matcher(String.join(", ", credentials));
    boolean isOurs = bearer.matches() && bearer.group(1).startsWith(TokenText.PREFIX);
    if (!isOurs && !asksForCredentials(deadline)) {
      // A proxy or a .netrc adds credentials of its own, which were no business of a server that asks for none, and are not now (ADR-0025).
      return Caller.LOCAL;
    }
    if (credentials.isEmpty()) {
      if (!options.allowAnonymous()) {
        throw unauthenticated("a credential is required: send the header Authorization: Bearer TOKEN");
      }
      return Caller.LOCAL;
    }
    if (!bearer.matches()) {
      throw unauthenticated("Authorization must be sent once, in the form Bearer TOKEN");
    }
    return isOurs ? tokens.caller(deadline, bearer.group(1)) : jwts.caller(bearer.group(1));
  }

  private boolean isRefused(Deadline deadline, List<String> credentials, Caller certified) {
    try {
      caller(deadline, credentials, certified);
      return false;
    } catch (ApiException refusal) {
      // Without keys nobody would see a JWT expire.
      return refusal.code() == UNAUTHENTICATED || refusal == JwtIdentities.NO_KEYS;
    }
  }

  private Counter anonymousCalls(String operation) {
    return Counter.builder("agwp.anonymous.calls")
        .description("Calls without a credential, which would be rejected if authentication were required")
        .tag("operation", operation)
        .register(metrics);
  }

  /** The one answer to every credential that does not prove anything, so that it tells nothing either. */
  static ApiException notValid() {
    return unauthenticated("the credential is not valid");
  }

  static ApiException unauthenticated(String detail) {
    return new ApiException(UNAUTHENTICATED, detail);
  }
}

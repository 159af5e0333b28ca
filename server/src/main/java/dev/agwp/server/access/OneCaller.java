package dev.agwp.server.access;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.TraceContext;
import dev.agwp.server.http.message.RequestId;
import dev.agwp.server.request.RequestContext;
import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Set;

/** In the place of {@link Authentication}: lets in who has a token that is in the memory of this process alone, and nobody else anywhere. */
@Priority(Priorities.AUTHENTICATION)
public final class OneCaller implements ContainerRequestFilter {
  private final String token = TokenText.random().text();
  private final Caller caller;

  /** @param account of the operating system, which the audit log names */
  public OneCaller(String account) {
    caller = callerOf(account);
  }

  /** Returns the caller for an account of the operating system that uses the database directly. */
  public static Caller callerOf(String account) {
    String principal = "db:" + account;
    return new Caller(Names.isPrincipal(principal) ? principal : "db:unknown", Set.of(Scope.values()), NamePatterns.ALL);
  }

  public String token() {
    return token;
  }

  @Override
  public void filter(ContainerRequestContext request) {
    String sent = String.valueOf(request.getHeaderString(HttpHeaders.AUTHORIZATION));
    if (!MessageDigest.isEqual(("Bearer " + token).getBytes(StandardCharsets.UTF_8), sent.getBytes(StandardCharsets.UTF_8))) {
      throw Authentication.notValid();
    }
    RequestContext.of(request).authenticate(caller.inRequest(RequestId.of(request), TraceContext.of(request)), () -> false);
  }
}

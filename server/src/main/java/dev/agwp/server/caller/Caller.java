package dev.agwp.server.caller;

import static dev.agwp.server.problem.ErrorCode.PERMISSION_DENIED;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import java.util.List;
import java.util.Set;

/**
 * Who calls, and what it may do: as its credential says, and nothing else of the request (ADR-0017).
 *
 * @param queues the queues it may name; jobs of others are unknown to it
 * @param requestId the X-Request-Id of the call; null for a caller that no call was made of yet
 * @param traceparent the trace that the call belongs to; null for none
 */
public record Caller(String principal, Set<Scope> scopes, NamePatterns queues, String requestId, String traceparent) {
  /** Who calls without a credential, where none is asked for. */
  public static final Caller LOCAL = new Caller("local", Set.of(Scope.values()), NamePatterns.ALL);

  public Caller(String principal, Set<Scope> scopes, NamePatterns queues) {
    this(principal, scopes, queues, null, null);
  }

  /** Returns this caller with the IDs of one request. */
  public Caller inRequest(String requestId, String traceparent) {
    return new Caller(principal, scopes, queues, requestId, traceparent);
  }

  /** @throws ApiException {@code permission_denied} when what the field asks for needs a scope beside the operation's, which is missing */
  public void checkScope(String field, Scope needed) {
    if (!scopes.contains(needed)) {
      throw new ApiException(PERMISSION_DENIED,
          field + " needs the scope " + needed.word() + ", which this credential of " + principal + " lacks").at(field);
    }
  }

  /** @throws ApiException {@code permission_denied} when this caller has nothing to do with the queue that the field names */
  public void checkQueue(String field, String queue) {
    if (!queues.allow(queue)) {
      throw new ApiException(PERMISSION_DENIED, field + " is not allowed: this credential is for " + queues + ", got " + Quoted.text(queue))
          .at(field);
    }
  }

  /** As {@link #checkQueue}, where null stands for all queues. */
  public void checkQueueOrAll(String field, String queue) {
    if (queue != null) {
      checkQueue(field, queue);
    } else if (!queues.areAll()) {
      throw new ApiException(PERMISSION_DENIED, field + " is required: this credential is for " + queues + " only").at(field);
    }
  }

  /** As {@link #checkQueue}, for a list of names. */
  public void checkQueues(String field, List<String> names) {
    for (int i = 0; i < names.size(); i++) {
      checkQueue(field + "[" + i + "]", names.get(i));
    }
  }
}

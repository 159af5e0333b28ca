package dev.agwp.server.queue;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.message.Queue;
import dev.agwp.server.message.UpdateQueueRequest;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.fair.FairSettings;
import dev.agwp.server.queue.fair.KeyIndex;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** updateQueue: pauses or resumes a queue, says what calls for its jobs must carry, and how long they are kept once they ended. */
public final class UpdateQueue {
  /** The attestation policy that accepts only results signed with a registered key. */
  public static final String SIGNED = "signed";
  private static final Logger LOG = LoggerFactory.getLogger(UpdateQueue.class);

  private final Database database;
  private final QueueSignals signals;
  private final LimitedQueues limited;
  private final KeyIndex keyIndex;
  private final ClaimsUnderWay claims;

  public UpdateQueue(Database database, QueueSignals signals, LimitedQueues limited, KeyIndex keyIndex) {
    this.database = database;
    this.signals = signals;
    this.limited = limited;
    this.keyIndex = keyIndex;
    this.claims = new ClaimsUnderWay(database);
  }

  Queue run(RequestContext context, String name, UpdateQueueRequest request) {
    Caller caller = context.caller();
    caller.checkQueue("queue", name);
    checkDeadLetterQueue(caller, name, request.getDeadLetterQueue());
    String attestation = request.getAttestation() == null ? null : request.getAttestation().toString();
    boolean limits = isAnySaid(request.getConcurrencyLimit(), request.getConcurrencyLimitPerKey(), request.getRateLimit(),
        request.getRateLimitPeriodSeconds()) || Boolean.TRUE.equals(request.getFair());
    boolean ofLater = limits || FairSettings.areIn(request) || isAnySaid(request.getRequireFencing(), attestation,
        request.getRetainSucceededSeconds(), request.getRetainDeadSeconds(), request.getRetainCancelledSeconds(),
        request.getRetainAttestationsSeconds(),
        request.getRetryDelaySeconds(), request.getRetryDelayMaxSeconds(), request.getNonRetryableReasons(), request.getMaxAttempts(),
        request.getDeadLetterQueue(), request.getRetryJitterPercent(), request.getTimeoutSeconds(), request.getKeepKeyAfterCancel());
    if (Boolean.TRUE.equals(request.getFair())) {
      keyIndex.ensure(context.deadline());
    }
    Queue queue = database.inTransaction(context.deadline(), tx -> {
      if (ofLater) {
        // What holds from the first job on can be said before that.
        QueueMapper.of(tx).ensure(Set.of(name));
      }
      if (limits) {
        limited.add(tx, Set.of(name));
      }
      if (QueueMapper.of(tx).change(name, request, attestation) == 0) {
        throw ReadQueues.unknown(name);
      }
      if (FairSettings.areIn(request)) {
        FairSettings.change(tx, name, request);
      }
      return audited(tx, caller, name);
    });
    if (!queue.getPaused()) {
      signals.mayBeClaimable(name);
    }
    boolean holdsBack = limits || Boolean.TRUE.equals(request.getPaused());
    return holdsBack && database.hasReplicas() ? countedAfterClaims(context, queue) : queue;
  }

  /** Creates the queue if necessary, and requires signed attestations, in the caller's transaction. Other settings stay as they are. */
  public static void requireSigned(Transaction tx, Caller caller, String name) {
    QueueMapper.of(tx).ensure(Set.of(name));
    QueueMapper.of(tx).change(name, new UpdateQueueRequest(), SIGNED);
    audited(tx, caller, name);
  }

  private static Queue audited(Transaction tx, Caller caller, String name) {
    Queue changed = ReadQueues.one(tx, name);
    AuditLog.add(tx, Event.of(EventKind.QUEUE_UPDATED, AuditMapper.of(tx).now())
        .with(Field.PRINCIPAL, caller.principal())
        .with(Field.QUEUE, name)
        .with(Field.DETAIL, "paused=" + changed.getPaused() + " require_fencing=" + changed.getRequireFencing()
            + " attestation=" + changed.getAttestation() + others(changed))
        .with(Field.REQUEST_ID, caller.requestId()));
    return changed;
  }

  private Queue countedAfterClaims(RequestContext context, Queue queue) {
    try {
      claims.await(context.deadline(), queue.getQueue());
      return database.browse(context.deadline(), tx -> QueueDemand.of(tx, List.of(queue.getQueue()))).get(0).addTo(queue);
    } catch (ApiException | PersistenceException databaseFailed) {
      // The change is stored, which a refusal would deny.
      LOG.warn("queue {} was changed, but waiting for claims in progress failed: {}", queue.getQueue(), databaseFailed.getMessage());
      return queue;
    }
  }

  private static void checkDeadLetterQueue(Caller caller, String name, String other) {
    if (other == null || other.isEmpty()) {
      return;
    }
    if (other.equals(name)) {
      throw new ApiException(INVALID_ARGUMENT, "dead_letter_queue must be a queue other than " + name).at("dead_letter_queue");
    }
    caller.checkScope("dead_letter_queue", Scope.ENQUEUE);
    caller.checkQueue("dead_letter_queue", other);
  }

  private static boolean isAnySaid(Object... settings) {
    return Stream.of(settings).anyMatch(Objects::nonNull);
  }

  /** Those that it has. */
  private static String others(Queue queue) {
    return said("retain_succeeded_seconds", queue.getRetainSucceededSeconds())
        + said("retain_dead_seconds", queue.getRetainDeadSeconds())
        + said("retain_cancelled_seconds", queue.getRetainCancelledSeconds())
        + said("retain_attestations_seconds", queue.getRetainAttestationsSeconds())
        + said("concurrency_limit", queue.getConcurrencyLimit())
        + said("concurrency_limit_per_key", queue.getConcurrencyLimitPerKey())
        + said("rate_limit", queue.getRateLimit())
        + said("rate_limit_period_seconds", queue.getRateLimitPeriodSeconds())
        + said("retry_delay_seconds", queue.getRetryDelaySeconds())
        + said("retry_delay_max_seconds", queue.getRetryDelayMaxSeconds())
        + said("retry_jitter_percent", queue.getRetryJitterPercent())
        + said("non_retryable_reasons", queue.getNonRetryableReasons())
        + said("max_attempts", queue.getMaxAttempts())
        + said("dead_letter_queue", queue.getDeadLetterQueue())
        + said("timeout_seconds", queue.getTimeoutSeconds())
        + (queue.getKeepKeyAfterCancel() ? "" : " keep_key_after_cancel=false")
        + said("fair", queue.getFair())
        + said("rate_limit_per_key", queue.getRateLimitPerKey())
        + said("rate_limit_per_key_period_seconds", queue.getRateLimitPerKeyPeriodSeconds());
  }

  private static String said(String name, Object value) {
    return value == null ? "" : " " + name + "=" + value;
  }
}

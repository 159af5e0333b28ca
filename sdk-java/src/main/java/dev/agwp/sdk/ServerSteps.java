package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.agwp.sdk.AgwpException.Refusal;
import dev.agwp.sdk.internal.DecodingRules;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.FindStepRequest;
import dev.agwp.sdk.model.FindStepResponse;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.SaveStepRequest;
import dev.agwp.sdk.model.SaveStepResponse;
import dev.agwp.sdk.model.Step;
import dev.agwp.sdk.model.WaitInStepRequest;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The steps of a claimed job on the server. Every call is idempotent, and is retried for as long as the claim lasts. */
@NullMarked
final class ServerSteps implements StepStore {
  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;
  private static final long FIRST_BACKOFF_MS = 100;
  private static final long BACKOFF_MS_MAX = 5_000;

  private final AgwpClient client;
  private final Claim claim;
  private final String jobId;
  /** The step that released the claim. */
  private volatile @Nullable Step waitingStep;

  ServerSteps(AgwpClient client, Claim claim) {
    this.client = client.strict();
    this.claim = claim;
    this.jobId = claim.job().getJobId();
  }

  @Override
  public @Nullable Step find(String name) {
    return findPage(name, null).getStep();
  }

  @Override
  public Step save(String name, Map<String, @Nullable Object> value) {
    return whileHeld(() -> client.withTriesMax(1).saveStep(jobId, saveRequest(name).value(value))).getStep();
  }

  @Override
  public Optional<List<Job>> children(String name, List<EnqueueJobRequest> jobs) {
    try {
      release(() -> client.withTriesMax(1).saveStep(jobId, saveRequest(name).jobs(jobs).wait(true)));
    } catch (AgwpException rejected) {
      Step stored = rejected.status() == BAD_REQUEST ? find(name) : null;
      if (stored != null && stored.getWakeAt() != null) {
        return Optional.empty();
      }
      throw rejected;
    }
    List<Job> children = new ArrayList<>();
    String pageToken = null;
    do {
      FindStepResponse page = findPage(name, pageToken);
      if (page.getStep() != null && !page.getStep().getWait()) {
        return Optional.empty();
      }
      children.addAll(page.getChildren());
      pageToken = page.getNextPageToken();
    } while (pageToken != null);
    return Optional.of(children);
  }

  @Override
  public Step waitIn(WaitInStepRequest request) {
    return release(() -> client.withTriesMax(1).waitInStep(jobId, request.worker(claim.label()).fencingToken(claim.fencingToken())));
  }

  /** Makes a call that may release the claim. Throws a {@link WaitingException} if it has, and otherwise returns the stored step. */
  private Step release(Supplier<SaveStepResponse> call) {
    // The server rejects log uploads once the claim is released.
    claim.log().uploadPending();
    SaveStepResponse response = null;
    claim.beginWait();
    try {
      response = whileHeld(call);
    } catch (IgnoredFieldsException applied) {
      response = applied.result() instanceof SaveStepResponse saved ? saved : null;
      throw applied;
    } finally {
      boolean released = false;
      if (response != null && response.getWaiting()) {
        released = true;
        waitingStep = response.getStep();
      }
      claim.endWait(released);
    }
    if (response.getWaiting()) {
      requireHeld();
      throw waiting();
    }
    return response.getStep();
  }

  private WaitingException waiting() {
    Step step = waitingStep;
    return step == null || step.getWakeAt() == null ? new WaitingForChildrenException(jobId)
        : new WaitingException("job " + jobId + " is waiting in step " + step.getName() + "; the handler runs again when the wait has ended");
  }

  private SaveStepRequest saveRequest(String name) {
    return new SaveStepRequest().worker(claim.label()).fencingToken(claim.fencingToken()).name(name);
  }

  private FindStepResponse findPage(String name, @Nullable String pageToken) {
    FindStepRequest request = new FindStepRequest().worker(claim.label()).fencingToken(claim.fencingToken()).name(name).pageToken(pageToken);
    return whileHeld(() -> client.withTriesMax(1).findStep(jobId, request));
  }

  private <T> T whileHeld(Supplier<T> call) {
    for (long backoffMs = FIRST_BACKOFF_MS;; backoffMs = Math.min(2 * backoffMs, BACKOFF_MS_MAX)) {
      requireHeld();
      try {
        return call.get();
      } catch (IgnoredFieldsException applied) {
        // The request may have released the claim, so that a concurrent heartbeat was rejected.
        throw applied;
      } catch (AgwpException failed) {
        requireHeld();
        throwUnlessTransient(failed);
        long pauseMs = Transport.retryAfterMs(failed) + ThreadLocalRandom.current().nextLong(backoffMs + 1);
        if (!client.transport.rest(TimeUnit.MILLISECONDS.toNanos(pauseMs))) {
          requireHeld();
          throw failed;
        }
      }
    }
  }

  private void requireHeld() {
    if (claim.isWaiting()) {
      throw waiting();
    }
    if (claim.isLost()) {
      throw new LostClaimException(
          new Refusal(NOT_FOUND, "not_found", null, "the claim of job " + jobId + " is lost: " + claim.whyLost(), List.of(), null), null);
    }
  }

  private void throwUnlessTransient(AgwpException failed) {
    if (Transport.isPageOfProxy(failed)) {
      return;
    }
    if (failed instanceof LostClaimException) {
      claim.loseByRejection(failed.reason(), String.valueOf(failed.getMessage()));
      throw failed;
    }
    if (failed.getCause() instanceof JsonProcessingException unwritable) {
      throw new IllegalArgumentException(DecodingRules.describeUnwritable("request", unwritable));
    }
    if (!failed.mayPass()) {
      throw failed;
    }
  }
}

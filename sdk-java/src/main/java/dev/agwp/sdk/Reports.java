package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.sdk.internal.ApiClient;
import dev.agwp.sdk.model.ClaimNext;
import dev.agwp.sdk.model.CompleteJobRequest;
import dev.agwp.sdk.model.CompleteJobsRequest;
import dev.agwp.sdk.model.FailJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobCompletion;
import dev.agwp.sdk.model.JobFailure;
import dev.agwp.sdk.model.JobResult;
import dev.agwp.sdk.model.ReleaseJobRequest;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the server how a claim ended. When no answer comes it looks the job up: the report may have been taken, and reporting it
 * again would then be refused; or it was not, and is sent again.
 */
final class Reports {
  private static final Logger LOG = LoggerFactory.getLogger(Reports.class);
  private static final long TRY_FOR_SECONDS_MIN = 60;
  /** No new try begins after so long, since whoever stops a worker loses patience. One that is under way is waited for: it may bring a next job. */
  private static final long CLOSING_SECONDS = 5;
  private static final long PAUSE_MS_MAX = 2_000;
  private static final Duration FREE_KEY_TIMEOUT = Duration.ofSeconds(5);
  /** A report with more evidence than this makes no others wait for it. */
  private static final int SHARED_BYTES_MAX = 16 * 1024;
  private static final int CONCURRENT_RETRIES = 256;
  private static final int UTF8_BYTES_PER_CHAR_MAX = 3;
  private static final ObjectMapper JSON = ApiClient.createDefaultObjectMapper();

  enum Result { TAKEN, LOST, UNKNOWN }

  /**
   * What came of a report.
   *
   * @param outcome the one that was reported: not the handler's when the server refused that
   * @param answer null when none was heard, or it was a refusal; what became of the report was found out by reading the job. It may also be
   *     null for a report that claimed no next job
   */
  record Report(Result result, Outcome outcome, Job answer) {}

  private record Known(Result result, Job answer) {}

  /**
   * A completion or a failure report whose first try has started.
   *
   * @param share starts a try, as {@link SharedCalls#submit} does
   * @param wasTaken whether the job's state shows that the server has applied the report
   */
  private record Delivery(
      CompletableFuture<JobResult> firstTry, Supplier<CompletableFuture<JobResult>> share, Supplier<Job> sendAlone, Predicate<Job> wasTaken) {
    static Delivery start(Supplier<CompletableFuture<JobResult>> share, Supplier<Job> sendAlone, Predicate<Job> wasTaken) {
      return new Delivery(share.get(), share, sendAlone, wasTaken);
    }

    /** Returns a function that waits for the first try, and makes another try at each further call. */
    Supplier<Job> tries() {
      AtomicBoolean isFirst = new AtomicBoolean(true);
      return () -> {
        try {
          JobResult result = (isFirst.getAndSet(false) ? firstTry : share.get()).join();
          return result == null ? sendAlone.get() : result.getJob();
        } catch (CompletionException failed) {
          throw (AgwpException) failed.getCause();
        }
      };
    }
  }

  private final AgwpClient client;
  private final int leaseSeconds;
  private final SharedCalls<JobCompletion> completions;
  private final SharedCalls<JobFailure> failures;
  private final Executor reporters = Threads.upTo(CONCURRENT_RETRIES, "agwp-report-retry");

  Reports(AgwpClient client, int leaseSeconds) {
    this.client = client;
    this.leaseSeconds = leaseSeconds;
    completions = new SharedCalls<>(each -> client.completeJob(each.getJobId(), each.getCompletion()),
        all -> client.completeJobs(new CompleteJobsRequest().completions(all).omitJobs(true)).getResults(), leaseSeconds);
    failures = new SharedCalls<>(each -> client.failJob(each.getJobId(), each.getFailure()), client::failJobs, leaseSeconds);
  }

  /** @param next what the worker is ready to do next; null for nothing */
  Report report(Claim claim, Outcome outcome, ClaimNext next) {
    return finish(claim, outcome, next, start(claim, outcome, next));
  }

  private Report finish(Claim claim, Outcome outcome, ClaimNext next, Delivery delivery) {
    try {
      return await(claim, outcome, delivery);
    } catch (AgwpException refused) {
      // The outcome itself was refused, for example a summary that is too long. Silence would leave the job to its lease.
      return reportRefusal(claim, outcome.refused(refused), next);
    } finally {
      claim.end();
    }
  }

  /** Like {@link #report} without a next job, and without blocking. A small report that is accepted at the first try needs no thread of its own. */
  CompletableFuture<Report> reportAsync(Claim claim, Outcome outcome) {
    // The next handler may reuse the result map before this report is sent.
    Delivery delivery = start(claim, outcome.snapshot(), null);
    return delivery.firstTry().exceptionally(failed -> null).thenCompose(accepted -> {
      if (accepted == null) {
        return CompletableFuture.supplyAsync(() -> finish(claim, outcome, null, delivery), reporters);
      }
      claim.end();
      return CompletableFuture.completedFuture(new Report(Result.TAKEN, outcome, accepted.getJob()));
    });
  }

  private Report reportRefusal(Claim claim, Outcome refusal, ClaimNext next) {
    try {
      return await(claim, refusal, start(claim, refusal, next));
    } catch (AgwpException refusedToo) {
      LOG.warn("job {}: {}; the lease will expire: {}", claim.job().getJobId(), refusal.text(), refusedToo.getMessage());
      return new Report(Result.UNKNOWN, refusal, null);
    }
  }

  private Report await(Claim claim, Outcome outcome, Delivery delivery) {
    Known known = outcomeKnown(claim, delivery.tries(), delivery.wasTaken());
    return new Report(known.result(), outcome, known.answer());
  }

  private Delivery start(Claim claim, Outcome outcome, ClaimNext next) {
    CompleteJobRequest completion = outcome.completion();
    return completion == null ? fail(claim, outcome.failure().claimNext(next)) : complete(claim, completion.claimNext(next));
  }

  private Delivery complete(Claim claim, CompleteJobRequest request) {
    request.worker(claim.label()).fencingToken(claim.fencingToken());
    JobCompletion completion = new JobCompletion().jobId(claim.job().getJobId()).completion(request);
    int evidence = evidenceBytes(request);
    return Delivery.start(
        () -> evidence > SHARED_BYTES_MAX ? CompletableFuture.completedFuture(null)
            : completions.submit(completion, evidence + textBytes(request), request.getClaimNext() != null, claim.isLastAttempt()),
        () -> client.completeJob(completion.getJobId(), request),
        now -> JobState.SUCCEEDED.equals(now.getState()) && isOfHolder(claim, now)
            && request.getOutcome().getValue().equals(now.getOutcome()) && Objects.equals(attestationDigest(request), now.getAttestationDigest()));
  }

  private static String attestationDigest(CompleteJobRequest request) {
    return request.getAttestation() == null ? null : "sha256:" + sha256(request.getAttestation().getBody());
  }

  private static int textBytes(CompleteJobRequest request) {
    return textBytes(request.getSummary()) + textBytes(request.getLogUrl());
  }

  private static int textBytes(String text) {
    return text == null ? 0 : UTF8_BYTES_PER_CHAR_MAX * text.length();
  }

  private static int evidenceBytes(CompleteJobRequest request) {
    int attestation = request.getAttestation() == null ? 0 : request.getAttestation().getBody().length;
    try {
      return attestation + (request.getResult() == null ? 0 : JSON.writeValueAsBytes(request.getResult()).length);
    } catch (JsonProcessingException unwritable) {
      // The others could not be written with it either.
      return Integer.MAX_VALUE;
    }
  }

  private Delivery fail(Claim claim, FailJobRequest request) {
    request.worker(claim.label()).fencingToken(claim.fencingToken());
    JobFailure failure = new JobFailure().jobId(claim.job().getJobId()).failure(request);
    int bytes = textBytes(request.getReason()) + textBytes(request.getMessage());
    return Delivery.start(() -> failures.submit(failure, bytes, request.getClaimNext() != null, claim.isLastAttempt()),
        () -> client.failJob(failure.getJobId(), request),
        now -> !JobState.CLAIMED.equals(now.getState()) && now.getAttempts().equals(claim.job().getAttempts())
            && now.getLastError() != null && request.getReason().equals(now.getLastError().getReason()));
  }

  /** Sends one release for a cancelled job. The server rejects it, but frees the job's concurrency key if the queue has kept that. */
  void freeConcurrencyKey(Claim claim) {
    if (!claim.mayKeepConcurrencyKey()) {
      return;
    }
    try {
      client.once(FREE_KEY_TIMEOUT).releaseJob(claim.job().getJobId(), releaseRequest(claim));
    } catch (AgwpException expected) {
      LOG.debug("job {}: the release after its cancellation returned: {}", claim.job().getJobId(), expected.getMessage());
    }
  }

  private static ReleaseJobRequest releaseRequest(Claim claim) {
    return new ReleaseJobRequest().worker(claim.label()).fencingToken(claim.fencingToken());
  }

  Result release(Claim claim, Duration delay) {
    ReleaseJobRequest request = releaseRequest(claim).delaySeconds(delay.isZero() ? null : Math.toIntExact(delay.toSeconds()));
    try {
      return untilKnown(claim, tryForSeconds(), () -> client.releaseJob(claim.job().getJobId(), request),
          now -> JobState.QUEUED.equals(now.getState()) && now.getAttempts().equals(claim.job().getAttempts())).result();
    } catch (AgwpException refused) {
      LOG.warn("job {}: the release was rejected: {}", claim.job().getJobId(), refused.getMessage());
      return Result.UNKNOWN;
    } finally {
      claim.end();
    }
  }

  private long tryForSeconds() {
    return Math.max(TRY_FOR_SECONDS_MIN, leaseSeconds);
  }

  private Known outcomeKnown(Claim claim, Supplier<Job> report, Predicate<Job> wasTaken) {
    Known known = untilKnown(claim, tryForSeconds(), report, wasTaken);
    // close() interrupts the threads of handlers once, whatever they do, and then waits for them.
    return known.result() == Result.UNKNOWN && Thread.interrupted() ? untilKnown(claim, CLOSING_SECONDS, report, wasTaken) : known;
  }

  private Known untilKnown(Claim claim, long seconds, Supplier<Job> report, Predicate<Job> wasTaken) {
    long giveUpNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (true) {
      try {
        return new Known(Result.TAKEN, report.get());
      } catch (LostClaimException lost) {
        claim.rejected(lost.reason());
        // An earlier try may have been taken, and a server of 1.0.0 refuses the repeat.
        return new Known(Boolean.TRUE.equals(lookUp(claim, wasTaken)) ? Result.TAKEN : Result.LOST, null);
      } catch (AccessRefusedException refused) {
        // It says nothing of the outcome: to report another one in its place would make a failure of a success.
        LOG.warn("job {}: the server denied this worker access, so the lease will expire: {}", claim.job().getJobId(), refused.getMessage());
        return new Known(Result.UNKNOWN, null);
      } catch (AgwpException failed) {
        if (!failed.mayPass() && !Transport.isPageOfProxy(failed)) {
          throw failed;
        }
        Boolean taken = lookUp(claim, wasTaken);
        if (taken != null) {
          return new Known(taken ? Result.TAKEN : Result.LOST, null);
        }
        if (System.nanoTime() - giveUpNanos > 0 || !pause(Transport.retryAfterMs(failed))) {
          return new Known(Result.UNKNOWN, null);
        }
      }
    }
  }

  /** True or false when the job tells; null when it is held as before or cannot be read. */
  private Boolean lookUp(Claim claim, Predicate<Job> wasTaken) {
    Job now;
    try {
      now = client.getJob(claim.job().getJobId());
    } catch (AgwpException unreadable) {
      return null;
    }
    if (JobState.CLAIMED.equals(now.getState()) && isOfHolder(claim, now)) {
      return null;
    }
    return wasTaken.test(now);
  }

  private static boolean isOfHolder(Claim claim, Job now) {
    // A label holds no bar, so what follows the last one is the label.
    return now.getAttempts().equals(claim.job().getAttempts()) && now.getClaimedBy() != null
        && now.getClaimedBy().endsWith("|" + claim.label());
  }

  private static boolean pause(long askedMs) {
    try {
      new CountDownLatch(1).await(askedMs + ThreadLocalRandom.current().nextLong(PAUSE_MS_MAX), TimeUnit.MILLISECONDS);
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static String sha256(byte[] body) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body));
    } catch (NoSuchAlgorithmException everyJdkHasIt) {
      throw new IllegalStateException(everyJdkHasIt);
    }
  }
}

package dev.agwp.server.job.write;

import dev.agwp.server.request.Deadline;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies calls that wait at the same moment together. Whoever finds nobody at work applies its own call at once; those that come
 * meanwhile wait, and one of them applies them all as soon as the first is done. There is no timer and no thread of its own, so a lone
 * call is not delayed.
 *
 * @param <C> a call
 * @param <A> the answer to one
 */
final class Coalescer<C, A> {
  private static final Logger LOG = LoggerFactory.getLogger(Coalescer.class);

  private final int weightMax;
  private final ToIntFunction<C> weight;
  private final Function<C, Object> subject;
  private final BiFunction<Deadline, List<C>, List<A>> work;
  private final Set<Waiting<C, A>> waiting = new LinkedHashSet<>();
  private boolean busy;
  /** Whose turn it is next; null while calls are being applied. */
  private Waiting<C, A> next;
  private int inWork;

  /**
   * @param weightMax a batch is full when its calls weigh this much
   * @param subject what a call is about: two calls about the same are never applied together, and keep their order
   * @param work applies the calls and answers each, in their order, within the deadline of the thread that runs it
   */
  Coalescer(int weightMax, ToIntFunction<C> weight, Function<C, Object> subject, BiFunction<Deadline, List<C>, List<A>> work) {
    this.weightMax = weightMax;
    this.weight = weight;
    this.subject = subject;
    this.work = work;
  }

  private static final class Waiting<C, A> {
    private final C call;
    /** Completes with true when it is this call's turn to apply those that wait, with false when it was applied. */
    private final CompletableFuture<Boolean> turn = new CompletableFuture<>();
    private A answer;

    private Waiting(C call) {
      this.call = call;
    }
  }

  /** How many calls wait to be applied now. */
  public int waiting() {
    synchronized (waiting) {
      return waiting.size();
    }
  }

  /** How many calls are being applied now. */
  public int inWork() {
    synchronized (waiting) {
      return inWork;
    }
  }

  /**
   * The answers to calls of one caller, in their order; null for one that met an error which may not have been its own, and for one whose
   * {@link Deadline} has passed, which may have been applied all the same.
   */
  public List<A> apply(Deadline deadline, List<C> calls) {
    List<Waiting<C, A>> mine = calls.stream().map(call -> new Waiting<C, A>(call)).toList();
    if (isMyTurn(mine)) {
      applyWaiting(deadline);
    }
    for (Waiting<C, A> each : mine) {
      // The longest waiting call is told that it is its turn, so of mine it is always the first that is left.
      if (isTurnOf(deadline, each)) {
        applyWaiting(deadline);
      }
    }
    return mine.stream().map(each -> each.answer).collect(Collectors.toList());
  }

  private boolean isMyTurn(List<Waiting<C, A>> mine) {
    synchronized (waiting) {
      waiting.addAll(mine);
      boolean free = !busy && !mine.isEmpty();
      busy |= free;
      return free;
    }
  }

  /** Waits for it, unless its caller is not to wait any longer. */
  private boolean isTurnOf(Deadline deadline, Waiting<C, A> call) {
    while (!deadline.hasPassed()) {
      try {
        boolean turn = call.turn.get();
        if (!turn || !deadline.hasPassed()) {
          return turn;
        }
      } catch (InterruptedException interrupted) {
        LOG.debug("interrupted by the deadline, or by a graceful shutdown");
      } catch (ExecutionException impossible) {
        throw new IllegalStateException(impossible);
      }
    }
    leave(call);
    return false;
  }

  /** Waits no longer. Whose turn it was lets the next one go on. */
  private void leave(Waiting<C, A> call) {
    boolean wasNext;
    synchronized (waiting) {
      wasNext = waiting.remove(call) && next == call;
    }
    if (wasNext) {
      handOver();
    }
  }

  private void applyWaiting(Deadline deadline) {
    List<Waiting<C, A>> batch = longestWaiting();
    try {
      List<A> answers = work.apply(deadline, batch.stream().map(each -> each.call).toList());
      for (int i = 0; i < batch.size(); i++) {
        batch.get(i).answer = answers.get(i);
      }
    } catch (Throwable failed) {
      // Whatever it is: those that wait must be told, or they would wait for ever.
      LOG.error("{} calls could not be applied together", batch.size(), failed);
    } finally {
      // First the next ones, so that they are on their way while these are answered.
      handOver();
      batch.forEach(each -> each.turn.complete(false));
    }
  }

  /** The calls that waited longest; the first of them is always among them. */
  private List<Waiting<C, A>> longestWaiting() {
    List<Waiting<C, A>> batch = new ArrayList<>();
    Set<Object> subjects = new HashSet<>();
    synchronized (waiting) {
      int batchWeight = 0;
      for (Iterator<Waiting<C, A>> each = waiting.iterator(); each.hasNext() && batchWeight < weightMax;) {
        Waiting<C, A> candidate = each.next();
        if (subjects.add(subject.apply(candidate.call))) {
          batch.add(candidate);
          batchWeight += weight.applyAsInt(candidate.call);
          each.remove();
        }
      }
      inWork = batch.size();
      next = null;
    }
    return batch;
  }

  private void handOver() {
    Waiting<C, A> first;
    synchronized (waiting) {
      inWork = 0;
      first = waiting.isEmpty() ? null : waiting.iterator().next();
      busy = first != null;
      next = first;
    }
    if (first != null) {
      first.turn.complete(true);
    }
  }
}

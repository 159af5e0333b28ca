package dev.agwp.sdk.worker;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Has a thread of its own write lines: a worker's thread that waited for a full pipe would keep its job from all others, by heartbeats that go on.
 * No line is dropped. Who makes them is paused instead, from when too many wait until all are written.
 */
final class LineBuffer {
  private final PrintWriter out;
  private final int linesMax;
  /** With the one that is being written. */
  private final Queue<String> lines = new ArrayDeque<>();
  private Runnable pause = () -> {};
  private Runnable resume = () -> {};

  LineBuffer(PrintWriter out, int linesMax) {
    this.out = out;
    this.linesMax = linesMax;
  }

  /** Sets who is paused. */
  synchronized void throttle(Runnable whenFull, Runnable whenEmpty) {
    pause = whenFull;
    resume = whenEmpty;
    if (lines.size() >= linesMax) {
      pause.run();
    }
  }

  /** Lines that were added before this call wait for it. */
  void start() {
    Thread writer = new Thread(this::writeAll, "agwp-lines");
    writer.setDaemon(true);
    writer.start();
  }

  synchronized void add(String line) {
    lines.add(line);
    if (lines.size() == linesMax) {
      pause.run();
    }
    notifyAll();
  }

  /** However long that takes, or until this thread is interrupted. */
  void awaitWritten() {
    awaitWritten(Duration.ofNanos(Long.MAX_VALUE));
  }

  synchronized void awaitWritten(Duration atMost) {
    long untilNanos = System.nanoTime() + atMost.toNanos();
    try {
      while (!lines.isEmpty() && untilNanos - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, untilNanos - System.nanoTime());
      }
    } catch (InterruptedException sooner) {
      Thread.currentThread().interrupt();
    }
  }

  private void writeAll() {
    try {
      while (true) {
        out.println(first());
        out.flush();
        removeFirst();
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized String first() throws InterruptedException {
    while (lines.isEmpty()) {
      wait();
    }
    return lines.element();
  }

  private synchronized void removeFirst() {
    lines.remove();
    if (lines.isEmpty()) {
      resume.run();
      notifyAll();
    }
  }
}

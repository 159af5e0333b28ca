package dev.agwp.server.http.grizzly;

import dev.agwp.server.background.Background;
import dev.agwp.server.http.grizzly.OpenConnection.What;
import dev.agwp.server.http.message.BodyLimit;
import dev.agwp.server.http.message.Problems;
import dev.agwp.server.http.message.RequestId;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.MemoryBudget;
import dev.agwp.server.request.MemoryBudget.Use;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.Method;

/** All clients' connections: how many there may be, and an end to those whose client does not send or read in time. */
final class OpenConnections extends BaseFilter implements AutoCloseable {
  private static final long LOOKS_AFTER_MS_MAX = 1_000;
  /** For a client that goes on sending after it was refused, to get to read why. One that has read it closes by itself. */
  private static final long LEFT_OPEN_MS = 2_000;

  private final Limits limits;
  private final MemoryBudget budget;
  private final int places;
  private final Problems problems;
  private final MeterRegistry metrics;
  private final Set<OpenConnection> open = ConcurrentHashMap.newKeySet();
  /** Those beyond the limit, the oldest first. */
  private final Queue<OpenConnection> spare = new ConcurrentLinkedQueue<>();
  private final Map<InetAddress, Integer> byAddress = new ConcurrentHashMap<>();
  private final AtomicLong writtenSinceLook = new AtomicLong();
  private final ScheduledExecutorService clock = new ScheduledThreadPoolExecutor(1, Background.threads("agwp-deadlines"), new DiscardPolicy());

  /** @param descriptors how many connections can have one; where they are too few, there are fewer spare places */
  OpenConnections(Limits limits, MemoryBudget budget, long descriptors, Problems problems, MeterRegistry metrics) {
    this.limits = limits;
    this.budget = budget;
    long spareDescriptors = descriptors - limits.connectionsMax();
    this.places = limits.connectionsMax() + (int) Math.max(1, Math.min(Limits.SPARE_CONNECTIONS, spareDescriptors));
    this.problems = problems;
    this.metrics = metrics;
    Gauge.builder("agwp.connections.open", open, Set::size).description("Open client connections").register(metrics);
    long everyMs = Math.max(1, Math.min(LOOKS_AFTER_MS_MAX, limits.shortest().toMillis() / 4));
    Background.every(everyMs, clock, this::endTheLate);
  }

  @Override
  public NextAction handleAccept(FilterChainContext context) {
    OpenConnection client = OpenConnection.begin(context.getConnection(), budget);
    open.add(client);
    int ofAddress = byAddress.merge(client.address(), 1, Integer::sum);
    if (isTooManyOfOneAddress(ofAddress) || open.size() > places && !makeRoom()) {
      end(client, "too_many");
      return context.getStopAction();
    }
    if (open.size() > limits.connectionsMax()) {
      client.takesSparePlace();
      spare.add(client);
    }
    return context.getInvokeAction();
  }

  private boolean isTooManyOfOneAddress(int count) {
    return count > limits.connectionsPerAddressMax() && limits.connectionsPerAddressMax() < limits.connectionsMax();
  }

  /** Or connections that say nothing, or not all of a request, would keep a probe or a heartbeat out. */
  private boolean makeRoom() {
    Optional<OpenConnection> silent = spare.stream().filter(client -> !client.isBusy()).findFirst();
    silent.ifPresent(client -> {
      client.giveUp();
      end(client, "too_many");
    });
    return silent.isPresent();
  }

  @Override
  public NextAction handleRead(FilterChainContext context) {
    OpenConnection client = OpenConnection.of(context.getConnection());
    int bytes = context.<Buffer>getMessage().remaining();
    if (client.owes(What.BODY)) {
      client.lastRead().wentOn(bytes);
    } else if (!client.owes(What.END)) {
      // The rest of a body that was refused is thrown away as it comes; only its head keeps a read.
      client.lastRead().was(client.owes(What.TOO_LATE) ? 0 : bytes);
    }
    return context.getInvokeAction();
  }

  @Override
  public NextAction handleClose(FilterChainContext context) {
    OpenConnection client = OpenConnection.of(context.getConnection());
    if (client != null) {
      client.releaseMemory();
      forget(client);
    }
    return context.getInvokeAction();
  }

  /** Whether bodies that are on their way, or wait to be worked on, take no more memory than all of them may. */
  boolean holdFew() {
    return budget.used(Use.INCOMING) <= budget.limit(Use.INCOMING) * 4 / 5;
  }

  /** Whether what was last read of this client is too much. Whole requests have more room than refused ones, and those more than bodies. */
  boolean hasReadTooMuchOf(OpenConnection client) {
    return client.lastRead().isLarge() && budget.used(Use.INCOMING) > budget.limit(Use.INCOMING) * (client.owes(What.END) ? 9 : 10) / 10;
  }

  public int count() {
    return open.size();
  }

  /** Whether some client still waits for an answer, or has one to take. */
  public boolean anyBusy() {
    return open.stream().anyMatch(OpenConnection::isBusy);
  }

  private boolean forget(OpenConnection client) {
    boolean known = open.remove(client);
    if (client.isSpare()) {
      spare.remove(client);
    }
    if (known) {
      byAddress.computeIfPresent(client.address(), (address, count) -> count == 1 ? null : count - 1);
    }
    return known;
  }

  private void endTheLate() {
    long now = System.nanoTime();
    for (OpenConnection client : open) {
      client.lastRead().isLookedAt(client.isBetweenRequests());
      switch (client.overdue(now)) {
        case HEAD -> end(client, "slow_head");
        case BODY -> {
          count("slow_body");
          refuse(client, BodyLimit.tooSlow(limits.body()));
        }
        case END -> end(client, "slow_body");
        default -> {
          if (client.unread().isOlderThan(limits.answer(), now)) {
            end(client, "slow_reader");
          }
        }
      }
    }
    endTheUnread();
  }

  /** Before so many bytes are written to a client. A second is too long to wait for the next look: answers can fill the heap in less. */
  void writes(OpenConnection client, int bytes) {
    if (writtenSinceLook.addAndGet(client.unread().grows(bytes)) > budget.limit(Use.REQUESTS) / 8) {
      writtenSinceLook.set(0);
      clock.execute(this::endTheUnread);
    }
  }

  private void endTheUnread() {
    open.forEach(OpenConnection::countUnread);
    long stalledBytesMax = Math.max(budget.limit(Use.REQUESTS) / 2, Limits.UNREAD_BYTES_MAX);
    Unread.beyond(stalledBytesMax, open, OpenConnection::unread, System.nanoTime()).forEach(client -> end(client, "unread_answers"));
  }

  void end(OpenConnection client, String why) {
    if (forget(client)) {
      count(why);
    }
    client.connection().terminateSilently();
  }

  private void count(String why) {
    Counter.builder("agwp.connections.ended")
        .description("Connections that the server closed because of the client's behavior")
        .tag("why", why)
        .register(metrics)
        .increment();
  }

  /** Refuses a request before it is one, and closes the connection. As bytes: there is no request yet that Grizzly could answer. */
  void refuse(OpenConnection client, ApiException refusal) {
    refuse(client, refusal, RequestId.fresh(), client.asksForHeadersOnly());
  }

  /** The same of one that is parsed, and is not to wait for a thread with what it holds. */
  void refuse(OpenConnection client, ApiException refusal, HttpRequestPacket request) {
    refuse(client, refusal, RequestId.of(request.getHeader(RequestId.HEADER)), request.getMethod() == Method.HEAD);
  }

  private void refuse(OpenConnection client, ApiException refusal, String id, boolean headersOnly) {
    client.giveUp();
    client.lastRead().isLetGo();
    String version = problems.serverVersion();
    Map<String, String> headers = switch (refusal.code()) {
      // What is refused for its method here is CONNECT, which asks for no path.
      case METHOD_NOT_ALLOWED -> Map.of(RequestId.HEADER, id, Problems.VERSION_HEADER, version, "Allow", "");
      case UNAVAILABLE -> Map.of(RequestId.HEADER, id, Problems.VERSION_HEADER, version, "Retry-After", String.valueOf(refusal.retryAfterSeconds()));
      default -> Map.of(RequestId.HEADER, id, Problems.VERSION_HEADER, version);
    };
    client.connection().write(RawRefusal.of(refusal, problems, headers, headersOnly));
    // Closed at once it would be reset while the client sends, and the refusal be lost. What comes meanwhile is thrown away.
    clock.schedule(client.connection()::closeSilently, LEFT_OPEN_MS, TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    clock.shutdownNow();
  }
}

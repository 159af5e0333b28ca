package dev.agwp.server.testing;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.request.Client;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.request.MemoryBudget;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.request.RequestMemory;
import java.net.InetAddress;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Request contexts for tests that call an operation without HTTP. */
public final class TestRequests {
  private static final long AMPLE_BYTES = 1L << 40;

  private TestRequests() {}

  private record LocalClient(InetAddress address, String certificatePrincipal, boolean hasDisconnected, boolean hasUnreadData) implements Client {}

  public static RequestContext context() {
    return context(() -> false, memory());
  }

  public static RequestContext abandonedWhen(BooleanSupplier abandoned) {
    return context(abandoned, memory());
  }

  public static RequestMemory memory() {
    return new RequestMemory(new MemoryBudget(AMPLE_BYTES));
  }

  /** Runs a request, and returns the memory that it has reserved at its end. */
  public static long reservedBy(Consumer<RequestContext> request) {
    MemoryBudget budget = new MemoryBudget(AMPLE_BYTES);
    request.accept(context(() -> false, new RequestMemory(budget)));
    return budget.used(MemoryBudget.Use.REQUESTS);
  }

  private static RequestContext context(BooleanSupplier abandoned, RequestMemory memory) {
    RequestContext context = new RequestContext(new LocalClient(InetAddress.getLoopbackAddress(), null, false, false), Deadline.NONE, memory);
    context.authenticate(Caller.LOCAL, abandoned);
    return context;
  }
}

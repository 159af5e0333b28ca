package dev.agwp.compat;

import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import java.io.IOException;
import java.time.Duration;

/** The worker process of {@link SignalsEndToEndTest}. */
public final class OrderWorker extends BlockingHandlers {
  static final JobType<Order> ORDER = JobType.of("orders", Order.class);
  static final Duration COOLING_OFF = Duration.ofSeconds(2);

  /** An order, which ships after its payment and a cooling-off period. */
  public record Order(String item) {}

  /** The value of the signal {@code payment}. */
  public record Payment(String receipt) {}

  private OrderWorker(String[] args) {
    super(args);
  }

  public static void main(String[] args) throws IOException {
    OrderWorker handlers = new OrderWorker(args);
    handlers.serve(new JobRouter().handle(ORDER, handlers::fulfil));
  }

  private String fulfil(Order order, ClaimedJob job) throws Exception {
    String reservation = job.step("reserve", String.class, () -> {
      emit("ran", "reserve");
      return order.item() + " reserved by claim " + job.attempts();
    });
    before("payment");
    Payment payment = job.waitForSignal("payment", Duration.ofHours(1), Payment.class);
    before("cooling-off");
    job.sleep("cooling-off", COOLING_OFF);
    return job.step("ship", String.class, () -> {
      emit("ran", "ship");
      return reservation + ", paid with " + payment.receipt();
    });
  }
}

import com.example.orders.Charge;
import com.example.orders.Currency;
import com.example.orders.Payment;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Decimal;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.JobTypeWithResult;
import dev.agwp.sdk.Worker;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/** Enqueues two charges, works on those and on the job JOB_ID, and prints each payment. */
public final class Orders {
  // tag::use
  static final JobTypeWithResult<Charge, Payment> CHARGE = JobType.of("orders", Charge.class).named("charge").returning(Payment.class);

  static final JobRouter ROUTER = new JobRouter().handle(CHARGE, (charge, job) -> new Payment()
      .amount(charge.getAmount()).currency(charge.getCurrency()).expiresAt(charge.getPlacedAt().plus(charge.getHoldFor()))
      .heldFor(charge.getHoldFor()).receipt(charge.getSignature()).note(charge.getNote()));
  // end::use

  private Orders() {}

  public static void main(String[] args) {
    try (AgwpClient client = AgwpClient.builder(URI.create(System.getenv("AGWP_SERVER"))).build()) {
      List<String> jobIds = List.of(System.getenv("JOB_ID"), client.enqueue(CHARGE, charge("12345678901234567.890").note("Grüße")).getJobId(),
          client.enqueue(CHARGE, charge("0.00000001")).getJobId());
      for (String jobId : jobIds) {
        try (Worker worker = Worker.builder(client, "cashier-1", ROUTER.queues()).handler(ROUTER)) {
          worker.runOne();
        }
        Payment payment = client.awaitResult(CHARGE, jobId, Duration.ofSeconds(30));
        System.out.printf("paid %s %s %s %s %s %s%n", payment.getAmount(), payment.getCurrency(), payment.getExpiresAt(), payment.getHeldFor(),
            HexFormat.of().formatHex(payment.getReceipt()), payment.getNote() == null ? "-" : "noted");
      }
    }
  }

  private static Charge charge(String amount) {
    return new Charge().orderId("o-1042").amount(Decimal.of(amount)).currency(Currency.EUR).placedAt(Instant.parse("2027-03-27T09:00:00.123456789Z"))
        .holdFor(Duration.ofHours(36).plusMillis(500)).signature(HexFormat.of().parseHex("00fbff10"));
  }
}

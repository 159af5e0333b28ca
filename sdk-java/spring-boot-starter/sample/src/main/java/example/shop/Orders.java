package example.shop;

import dev.agwp.sdk.JobType;
import dev.agwp.spring.AgwpOutbox;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Orders {
  private static final long CREDIT_LIMIT_CENTS = 100_000;

  private final SimpleJdbcInsert orders;
  private final AgwpOutbox outbox;
  private final JobType<Invoice> writeInvoice;

  Orders(DataSource database, AgwpOutbox outbox, JobType<Invoice> writeInvoice) {
    this.orders = new SimpleJdbcInsert(database).withTableName("orders");
    this.outbox = outbox;
    this.writeInvoice = writeInvoice;
  }

  // tag::outbox
  @Transactional
  public void place(long cents) {
    UUID id = UUID.randomUUID();
    orders.execute(Map.of("id", id, "cents", cents));
    outbox.enqueue(writeInvoice, new Invoice(id, cents));
    if (cents > CREDIT_LIMIT_CENTS) {
      throw new PaymentDeclinedException(); // Rolls back the order and its job.
    }
  }
  // end::outbox

  static class PaymentDeclinedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}

package example.shop;

import dev.agwp.spring.AgwpHandler;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

@Service
class Invoices {
  private final SimpleJdbcInsert invoices;
  private final JsonMapper json;

  Invoices(DataSource database, JsonMapper json) {
    this.invoices = new SimpleJdbcInsert(database).withTableName("invoices");
    this.json = json;
  }

  // tag::handler
  @AgwpHandler
  @Transactional
  public void write(Invoice invoice) {
    invoices.execute(Map.of("order_id", invoice.orderId(), "document", json.writeValueAsString(invoice)));
    System.out.println("Wrote an invoice for " + invoice.cents() + " cents");
  }
  // end::handler
}

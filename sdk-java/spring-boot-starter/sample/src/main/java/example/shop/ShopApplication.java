package example.shop;

import dev.agwp.sdk.JobType;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Places an order for each argument, an amount in cents, and then writes invoices until it is stopped. */
@SpringBootApplication
public class ShopApplication {
  public static void main(String[] args) {
    SpringApplication.run(ShopApplication.class, args);
  }

  // tag::type
  @Bean
  JobType<Invoice> writeInvoice() {
    return JobType.of("billing", Invoice.class).named("write-invoice").withDefaults(job -> job.maxAttempts(5L));
  }
  // end::type

  @Bean
  CommandLineRunner placeOrders(Orders orders) {
    return amounts -> {
      for (String cents : amounts) {
        try {
          orders.place(Long.parseLong(cents));
          System.out.println("Placed an order of " + cents + " cents");
        } catch (Orders.PaymentDeclinedException declined) {
          System.out.println("Rolled back an order of " + cents + " cents");
        }
      }
    };
  }
}

package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.ContractDiff;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract gate protects webhook receivers. */
final class WebhookContractTest {
  private static final Contract CONTRACT = Contract.load();
  private static final String DELIVERY = "/paths/~1v1~1webhooks~1{webhook}/patch/callbacks/delivery/{$request.body#~1url}/post";

  @ParameterizedTest
  @ValueSource(strings = {"webhook-id", "webhook-timestamp", "webhook-signature"})
  void removing_a_delivery_header_fails_the_gate(String header) {
    assertThat(breaks(document -> document.withArray(DELIVERY + "/parameters").removeIf(each -> each.get("name").asText().equals(header))))
        .extracting(change -> change.rule().id() + " " + change.before()).contains("response-header-removed " + header);
  }

  @ParameterizedTest
  @ValueSource(strings = {"type", "timestamp", "data"})
  void removing_a_delivery_field_fails_the_gate(String field) {
    assertThat(breaks(document -> {
      ObjectNode schema = document.withObject("/components/schemas/WebhookDelivery");
      schema.withObjectProperty("properties").remove(field);
      schema.withArrayProperty("required").removeIf(name -> name.asText().equals(field));
    })).extracting(change -> change.rule().id() + " " + change.place()).contains("response-property-removed WebhookDelivery." + field);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2XX", "410"})
  void removing_a_receiver_status_fails_the_gate(String status) {
    assertThat(breaks(document -> document.withObject(DELIVERY + "/responses").remove(status)))
        .extracting(change -> change.rule().id() + " " + change.before()).contains("receiver-status-removed " + status);
  }

  private static List<Change> breaks(Consumer<ObjectNode> edit) {
    ObjectNode document = CONTRACT.document().deepCopy();
    edit.accept(document);
    return ContractDiff.between(CONTRACT, Contract.parse(document.toString())).stream().filter(change -> change.rule().isBreaking()).toList();
  }
}

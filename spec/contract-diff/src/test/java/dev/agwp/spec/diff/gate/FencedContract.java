package dev.agwp.spec.diff.gate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A realistic next version of the first release's contract, which adds fencing tokens and the reason of an error. */
final class FencedContract {
  private FencedContract() {}

  /** Returns the path of the written document. */
  static String write(Path directory) throws IOException {
    ObjectNode document = Contract.parse(Files.readString(Checkout.path("spec/released/1.0.0/openapi.yaml"))).document().deepCopy();
    document.withObject("/info").put("version", "1.2.0");
    Map.of("HeartbeatJobRequest", 5, "CompleteJobRequest", 7).forEach((request, number) -> document
        .withObject("/components/schemas/" + request + "/properties/fencing_token")
        .put("type", "integer").put("format", "int64").put("x-protobuf-index", number).put("x-protobuf-type", "uint64"));
    document.withObject("/components/schemas/Problem/properties/reason").put("type", "string");
    return Files.writeString(directory.resolve("fenced.yaml"), Contract.of(document).yaml()).toString();
  }
}

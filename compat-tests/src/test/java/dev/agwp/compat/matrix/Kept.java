package dev.agwp.compat.matrix;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.WireSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;

/** Whether a server keeps what it was sent: each field of a request that the answer has under the same name says the same. */
final class Kept {
  /** Under these names the answers tell something else: the state of the change, not of its jobs; the policy of the job, not this one delay. */
  private static final Set<String> NAMESAKES = Set.of("ChangeJobsRequest.state", "FailJobRequest.retry_delay_seconds",
      "ReleaseJobRequest.delay_seconds", "WaitInStepRequest.signal");

  private final Reading reading;
  private final Contract server;

  /** @param server the contract of the server: what it does not know it does not keep */
  Kept(Reading reading, Contract server) {
    this.reading = reading;
    this.server = server;
  }

  /**
   * @return how many fields were compared
   * @throws AssertionError naming the first that is not as it was sent
   */
  int check(String request, JsonNode sent, String answer, JsonNode told) {
    int compared = 0;
    for (Map.Entry<String, JsonNode> property : sent.properties()) {
      JsonNode declared = properties(reading.contract(), request).path(property.getKey());
      String message = WireSchema.referred(declared.has("items") ? declared.get("items") : declared);
      boolean isList = property.getValue().isArray() && message != null;
      if (isList) {
        String list = properties(reading.contract(), answer).fieldNames().next();
        String item = WireSchema.referred(properties(reading.contract(), answer).get(list).get("items"));
        for (int i = 0; i < property.getValue().size(); i++) {
          compared += check(message, property.getValue().get(i), item, told.path(list).path(i));
        }
      } else if (message != null && !properties(reading.contract(), answer).has(property.getKey()) && message.endsWith("Request")) {
        // One of many calls, with the result that stands for it.
        String applied = properties(reading.contract(), answer).fieldNames().next();
        compared += check(message, property.getValue(), WireSchema.referred(properties(reading.contract(), answer).get(applied)), told.path(applied));
      } else if (properties(server, request).has(property.getKey()) && !NAMESAKES.contains(request + "." + property.getKey())) {
        compared += field(property.getKey(), property.getValue(), answer, told);
      }
    }
    return compared;
  }

  private int field(String name, JsonNode sent, String answer, JsonNode told) {
    if (sent.has("body") && isKnown(answer, "attestation_digest")) {
      same(name, "sha256:" + sha256(sent.get("body")), told.path("attestation_digest").asText());
      return 1;
    }
    if (isKnown(answer, name)) {
      compare(name, answer, sent, told);
      return 1;
    }
    for (Map.Entry<String, JsonNode> property : properties(server, answer).properties()) {
      String nested = WireSchema.referred(property.getValue());
      if (nested != null && !nested.equals(answer) && server.schema(nested).has("properties") && isKnown(nested, name)
          && told.has(property.getKey())) {
        compare(name, nested, sent, told.path(property.getKey()));
        return 1;
      }
    }
    return 0;
  }

  private boolean isKnown(String message, String name) {
    return properties(server, message).has(name) && properties(reading.contract(), message).has(name);
  }

  private void compare(String name, String message, JsonNode sent, JsonNode told) {
    JsonNode knownToClient = reading.known(message, reading.contract().document().objectNode().set(name, sent));
    // An older server also drops the fields that it does not know inside a nested message.
    JsonNode wanted = new Reading(server).known(message, knownToClient).path(name);
    JsonNode got = reading.known(message, told).path(name);
    // A holder is answered with its principal before it, and a word of TomorrowServer with what makes it new.
    if (!matches(wanted, got) && !got.asText().endsWith("|" + wanted.asText())) {
      same(name, wanted, got);
    }
  }

  /** TomorrowServer also renames the enum values inside a nested message. */
  private static boolean matches(JsonNode sent, JsonNode received) {
    if (sent.isObject() && received.isObject()) {
      return sent.size() == received.size() && sent.propertyStream().allMatch(field -> matches(field.getValue(), received.path(field.getKey())));
    }
    return received.equals(sent) || received.asText().equals("tomorrow_" + sent.asText());
  }

  private static void same(String name, Object wanted, Object got) {
    if (!wanted.equals(got)) {
      throw new AssertionError(name + " was sent as " + wanted + ", but is " + got);
    }
  }

  private static JsonNode properties(Contract contract, String message) {
    return contract.document().at("/components/schemas").path(message).path("properties");
  }

  private static String sha256(JsonNode bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes.binaryValue()));
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}

package dev.agwp.compat.replay;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/**
 * One call of a conversation and what the server of a release answered: a line of a corpus. What differs from run to run stands in it as
 * {@link Template} and {@link Unknowns} write it.
 *
 * @param exchange what is particular of this call; unique in its conversation
 * @param operation the operationId, which says what message goes in and out; null beside the contract
 * @param as which credential it carries; null for none
 * @param keep a name for what later calls repeat, and where it stands in the answer, as a JSON pointer
 * @param until where the answer must have something, as a JSON pointer; the call is repeated until then. Null for once
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Exchange(String conversation, String exchange, String operation, String as, Request request, Map<String, String> keep, String until,
    Answer answer) {
  /**
   * What is sent.
   *
   * @param headers by name; the format is that of Content-Type
   * @param body a message, sent in that format; null where text or bytes are sent, or nothing
   * @param text sent as it is
   * @param bytes base64 of what is sent as it is; after a message in Protobuf it is appended to that
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Request(String method, String path, Map<String, String> headers, JsonNode body, String text, String bytes) {}

  /**
   * What came back.
   *
   * @param headers those a caller decides by, in lower case
   * @param body a message, read from either format; null where text or bytes came
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Answer(int status, Map<String, String> headers, JsonNode body, String text, String bytes) {}

  Exchange answered(Answer with) {
    return new Exchange(conversation, exchange, operation, as, request, keep, until, with);
  }

  /** What a failed test names. */
  public String name() {
    return conversation + "/" + exchange;
  }
}

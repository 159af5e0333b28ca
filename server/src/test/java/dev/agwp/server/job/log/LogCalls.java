package dev.agwp.server.job.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Api.Answer;
import java.util.Base64;

/** The log operations of one job, called as the worker {@code w}. */
public record LogCalls(Api api, String jobId) {
  public static LogCalls ofClaimedJob(Api api, String... jobFields) {
    return new LogCalls(api, api.aClaimedJob("w", jobFields));
  }

  public Answer append(long offset, String text) {
    return append(offset, text.getBytes(UTF_8));
  }

  public Answer append(long offset, byte[] data) {
    return api.call("log", jobId, "w", "\"offset\": " + offset, "\"data\": \"" + Base64.getEncoder().encodeToString(data) + "\"");
  }

  String path(String query) {
    return "/v1/jobs/" + jobId + "/log?" + query;
  }

  public JsonNode read(String query) {
    return api.get(path(query)).ok();
  }

  Answer get(String query, String accept) {
    return api.send(api.request(path(query)).header("Accept", accept).build());
  }

  String text() {
    return get("", "text/plain").text();
  }

  static byte[] data(JsonNode page) {
    return Base64.getDecoder().decode(page.path("data").asText());
  }

  /** Returns a page as {@code attempt offset-next_offset/size [data] complete|open reason}. */
  static String summary(JsonNode page) {
    return (page.get("attempt") + " " + page.get("offset") + "-" + page.get("next_offset") + "/" + page.get("size") + " ["
        + new String(data(page), UTF_8) + "] " + (page.get("complete").asBoolean() ? "complete " : "open ")
        + page.at("/error/reason").asText()).trim();
  }
}

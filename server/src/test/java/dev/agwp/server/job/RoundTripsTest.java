package dev.agwp.server.job;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.DatabaseLine;
import java.io.IOException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A batch needs no round trip to the database per job. The count includes the server's background work and the pieces of large statements. */
final class RoundTripsTest {
  private static final int JOBS = 1_000;

  @Test
  void batches_with_sequences_deadlines_and_duplicates_need_far_fewer_round_trips_than_they_have_jobs() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api api = line.serve(CallLimits.DEFAULT);
      IntFunction<String> inOrder =
          n -> "\"sequence_key\": \"k" + n / 2 + "\", \"request_id\": \"r" + n + "\", \"start_by\": \"2100-01-01T00:00:00Z\"";
      IntFunction<String> chained =
          n -> "\"unique_key\": \"u" + n + "\", \"name\": \"n" + n + (n == 0 ? "\"" : "\", \"after\": [\"n" + (n - 1) + "\"]");

      assertThat(enqueue(api, line, inOrder)).as("the resent batch").isEqualTo(enqueue(api, line, inOrder));
      assertThat(enqueue(api, line, chained)).as("the duplicates").isEqualTo(enqueue(api, line, chained));
      enqueue(api, line, n -> "\"sequence_key\": \"k" + n + "\", \"sequence_mode\": \"replace\"");
      enqueue(api, line, n -> "\"start_by\": \"2020-01-01T00:00:00Z\"");

      JsonNode depth = api.get("/v1/queues/q").ok().get("depth");
      assertThat(depth.get("queued").asInt()).isEqualTo(2 * JOBS);
      assertThat(depth.get("cancelled").asInt()).isEqualTo(JOBS);
      assertThat(depth.get("dead").asInt()).isEqualTo(JOBS);
    }
  }

  private static String enqueue(Api api, DatabaseLine line, IntFunction<String> fields) {
    String batch = IntStream.range(0, JOBS).mapToObj(n -> "{\"queue\": \"q\", " + fields.apply(n) + "}").collect(joining(", ", "{\"jobs\": [", "]}"));
    int before = line.sent();
    JsonNode response = api.post("/v1/jobs/batch", batch).ok();
    assertThat(line.sent() - before).as("round trips for jobs such as %s", fields.apply(1)).isLessThan(JOBS / 2);
    return String.join(" ", response.findValuesAsText("job_id"));
  }
}

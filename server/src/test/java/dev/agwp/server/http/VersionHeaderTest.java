package dev.agwp.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.Contract;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class VersionHeaderTest {
  @Test
  void every_layer_sends_the_version() throws IOException {
    String end = "Host: localhost\r\nConnection: close\r\n\r\n";
    Map<String, Integer> statuses = Map.of(
        "GET /v1/queues HTTP/1.1\r\n" + end, 200,
        "GET /healthz HTTP/1.1\r\n" + end, 200,
        "GET /v1/jobs/absent HTTP/1.1\r\n" + end, 404,
        "GET /absent HTTP/1.1\r\n" + end, 404,
        "GET /v1/jobs/%zz HTTP/1.1\r\n" + end, 400,
        "GET /v1/jobs\r\n" + end, 400,
        "POST /v1/jobs HTTP/1.1\r\nContent-Length: 5000000\r\n" + end, 413,
        "POST /v1/jobs HTTP/1.1\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n" + end + "zz\r\n", 400);
    String header = "\r\nAgwp-Version: " + Contract.load().version() + "\r\n";
    try (TestDatabase database = TestDatabase.sqlite()) {
      RawHttp http = new RawHttp(database.serve().base());

      for (Map.Entry<String, Integer> request : statuses.entrySet()) {
        assertThat(http.send(request.getKey())).as(request.getKey()).startsWith("HTTP/1.1 " + request.getValue()).containsOnlyOnce(header);
      }
    }
  }
}

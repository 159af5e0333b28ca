package dev.agwp.server.http.grizzly;

import dev.agwp.server.http.message.Format;
import dev.agwp.server.http.message.Problems;
import dev.agwp.server.problem.ApiException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.http.util.FastHttpDateFormat;
import org.glassfish.grizzly.memory.Buffers;

/** The last answer of a connection as bytes, where Grizzly has no request to answer, or another thread has it. */
final class RawRefusal {
  private RawRefusal() {}

  /** @param headers beside those of its body, the date, and that the connection is closed */
  public static Buffer of(ApiException refusal, Problems problems, Map<String, String> headers, boolean headersOnly) {
    byte[] body = problems.body(refusal, Format.JSON);
    StringBuilder head = new StringBuilder("HTTP/1.1 " + refusal.code().status() + " " + refusal.code().title()
        + "\r\nContent-Type: " + Format.JSON.problemType() + "\r\nContent-Length: " + body.length);
    headers.forEach((name, value) -> head.append("\r\n").append(name).append(": ").append(value));
    head.append("\r\nDate: ").append(FastHttpDateFormat.getCurrentDate()).append("\r\nConnection: close\r\n\r\n");
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    answer.writeBytes(head.toString().getBytes(StandardCharsets.US_ASCII));
    if (!headersOnly) {
      answer.writeBytes(body);
    }
    return Buffers.wrap(null, answer.toByteArray());
  }
}

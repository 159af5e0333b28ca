package dev.agwp.cli.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.cli.client.Server;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Base64;
import java.util.List;

/** Reads the last lines of a job's output, as plain text. */
public final class LogTail {
  private static final int MAX_LINES = 30;
  private static final int MAX_BYTES = 16 * 1024;

  private LogTail() {}

  /** Falls back to the job's summary if the worker uploaded no log. */
  public static String read(Server server, JsonNode job) {
    String path = "/v1/jobs/" + job.path("job_id").asText() + "/log?offset=";
    long size = server.get(path + 0).path("size").asLong();
    StringWriter text = new StringWriter();
    LogPrinter printer = new LogPrinter(new PrintWriter(text));
    if (size == 0) {
      printer.print(job.path("summary").asText().getBytes(UTF_8));
    }
    for (long offset = Math.max(0, size - MAX_BYTES); offset < size;) {
      JsonNode part = server.get(path + offset);
      printer.print(Base64.getDecoder().decode(part.path("data").asText()));
      printer.endSection();
      offset = part.path("next_offset").asLong() > offset ? part.path("next_offset").asLong() : size;
    }
    List<String> lines = text.toString().replaceAll("\u001b\\[[0-9;:]*m", "").stripTrailing().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()));
  }
}

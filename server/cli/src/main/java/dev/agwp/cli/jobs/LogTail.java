package dev.agwp.cli.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.GetJobLogQuery;
import dev.agwp.sdk.model.JobLog;
import dev.agwp.sdk.nullness.Nullable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Objects;

/** Reads the last lines of a job's output, as plain text. */
public final class LogTail {
  private static final int MAX_LINES = 30;
  private static final int MAX_BYTES = 16 * 1024;

  private LogTail() {}

  /** Falls back to the job's summary if the worker uploaded no log. */
  public static String read(AgwpClient api, String jobId, @Nullable String summary) {
    long size = api.getJobLog(jobId).getSize();
    StringWriter text = new StringWriter();
    LogPrinter printer = new LogPrinter(new PrintWriter(text));
    if (size == 0 && summary != null) {
      printer.print(summary.getBytes(UTF_8));
    }
    for (long offset = Math.max(0, size - MAX_BYTES); offset < size;) {
      JobLog part = api.getJobLog(jobId, new GetJobLogQuery().offset(offset));
      printer.print(Objects.requireNonNullElse(part.getData(), new byte[0]));
      printer.endSection();
      offset = part.getNextOffset() > offset ? part.getNextOffset() : size;
    }
    List<String> lines = text.toString().replaceAll("\u001b\\[[0-9;:]*m", "").stripTrailing().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()));
  }
}

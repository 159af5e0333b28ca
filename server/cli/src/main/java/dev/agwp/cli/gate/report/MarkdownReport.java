package dev.agwp.cli.gate.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.CheckStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A gate's result in GitHub Flavored Markdown. Text from workers appears only in code spans and blocks. */
public final class MarkdownReport {
  /** GitHub drops a larger step summary entirely. */
  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final String TRUNCATED = "\nThe rest of this report is omitted, because a step summary is limited to 1 MiB.\n\n";

  private MarkdownReport() {}

  /** Returns the report, shortened so that it fits behind the bytes that its file already has. */
  public static String of(GateResult result, long existingBytes) {
    return of(result, existingBytes, 0);
  }

  /** As {@link #of(GateResult, long)}, and leaves room for other text. */
  static String of(GateResult result, long existingBytes, long reservedBytes) {
    long room = (existingBytes < MAX_FILE_BYTES ? MAX_FILE_BYTES - existingBytes : MAX_FILE_BYTES) - reservedBytes;
    String whole = String.join("", parts(result, result.checks()));
    if (size(whole) <= room) {
      return whole;
    }
    List<CheckState> passedLast = result.checks().stream().sorted(Comparator.comparing(check -> check.status() == CheckStatus.PASSED)).toList();
    StringBuilder text = new StringBuilder();
    room -= size(TRUNCATED);
    for (String part : parts(result, passedLast)) {
      room -= size(part);
      if (room < 0) {
        break;
      }
      text.append(part);
    }
    return room < 0 && text.isEmpty() ? "" : text + TRUNCATED;
  }

  /** Returns the report in pieces, after each of which it can end. */
  private static List<String> parts(GateResult result, List<CheckState> checks) {
    List<String> parts = new ArrayList<>();
    boolean partial = result.selection().isPresent();
    parts.add("### " + switch (result.decision()) {
      case PASSED -> partial ? "Partial run" : "✅ Gate passed";
      case FAILED -> partial ? "❌ Partial run failed" : "❌ Gate failed";
      case UNDECIDED -> partial ? "⚠️ Partial run incomplete" : "⚠️ No decision";
    } + " for `" + result.commit().abbreviated() + "`\n\n");
    result.selection().ifPresent(selection -> parts.add(GateResult.scope(selection) + "\n\n"));
    result.error().ifPresent(error -> parts.add(indented(error)));
    parts.add("| Check | Status | Duration | Details |\n| --- | --- | ---: | --- |\n");
    for (CheckState check : checks) {
      String details = result.evaluation().details(check);
      parts.add("| `" + check.name() + "` | " + check.status().label() + (result.evaluation().isFlaky(check) ? " (flaky)" : "")
          + (check.check().optional() ? " (optional)" : "") + " | " + check.durationText()
          + " | " + (details.isEmpty() ? "" : "`" + details.replace('`', '\'').replace("|", "\\|") + "`") + " |\n");
    }
    parts.add("\n[Open in the dashboard](<" + result.dashboardUrl() + ">)\n\n");
    for (CheckState check : checks) {
      if (!result.failedTestLines(check).isEmpty()) {
        parts.add("Failed tests of `" + check.name() + "`:\n\n" + indented(String.join("\n", result.failedTestLines(check))));
      }
      String failures = String.join("\n", result.earlierFailureLines(check));
      if (!failures.isEmpty()) {
        parts.add("Earlier failures of `" + check.name() + "`:\n\n" + indented(failures));
      }
    }
    result.logTails().forEach((name, log) -> parts.add("End of the log of `" + name + "`:\n\n" + indented(log)));
    return parts;
  }

  /** Unlike a fenced block, an indented block cannot be closed by its content. */
  private static String indented(String code) {
    return code.indent(4) + "\n";
  }

  private static int size(String text) {
    return text.getBytes(UTF_8).length;
  }
}

package dev.agwp.spec.diff.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.source.Location;
import java.util.regex.Pattern;

/** A report for programs, which tells all. */
final class JsonReport {
  /** Characters that JSON allows in a string, but that YAML rejects, a terminal interprets, or GitHub's runner reads as the start of a command. */
  private static final Pattern NEEDS_ESCAPE = Pattern.compile("[\\x{7F}-\\x{9F}\\x{2028}\\x{2029}\\x{FFFE}\\x{FFFF}]|(?<=##)\\[");

  private static final ObjectMapper JSON = new ObjectMapper();

  private JsonReport() {}

  static String of(Report report) {
    ObjectNode root = JSON.createObjectNode();
    if (report.isPair()) {
      comparison(root, report.documents().get(0).comparison());
    } else {
      root.put("passed", !report.fails()).put("breaking", report.findings().stream().filter(Finding::isBreaking).count());
      ArrayNode documents = root.putArray("documents");
      for (DocumentResult document : report.documents()) {
        ObjectNode node = documents.addObject().put("path", document.path()).put("status", document.status().name());
        if (document.status() == DocumentResult.Status.moved) {
          node.put("moved_from", document.basePath());
        }
        comparison(node, document.comparison());
      }
    }
    return escaped(root.toPrettyString()) + "\n";
  }

  private static void comparison(ObjectNode report, Comparison comparison) {
    report.put("before", comparison.before())
        .put("after", comparison.after())
        .put("breaking", comparison.breaking());
    ArrayNode list = report.putArray("changes");
    for (Finding finding : comparison.findings()) {
      Change change = finding.change();
      ObjectNode node = list.addObject()
          .put("rule", change.rule().id())
          .put("severity", finding.severity().name())
          .put("breaking", finding.isBreaking());
      ArrayNode whom = node.putArray("breaks");
      change.rule().breaks().forEach(each -> whom.add(each.toString()));
      node.put("place", change.place())
          .put("before", change.before())
          .put("after", change.after())
          .put("reason", change.rule().reason())
          .put("message", finding.message());
      finding.explanation().usedBy().forEach(node.putArray("used_by")::add);
      if (finding.accepted() != null) {
        node.put("accepted", finding.accepted());
      }
      if (finding.explanation().isUnstable()) {
        node.put("stability", finding.explanation().stability().toString());
      }
      if (finding.impact() != null) {
        impact(node, finding.impact());
      }
      location(node.putObject("before_at"), finding.lines().before());
      location(node.putObject("after_at"), finding.lines().after());
    }
  }

  /** Returns JSON that has the same value, and is safe to print in a log and to read as YAML. */
  static String escaped(String json) {
    return NEEDS_ESCAPE.matcher(json).replaceAll(odd -> "\\\\u%04X".formatted((int) odd.group().charAt(0)));
  }

  private static void location(ObjectNode node, Location location) {
    node.put("file", location.file()).put("line", location.line());
  }

  private static void impact(ObjectNode change, Impact impact) {
    impact.consumers().forEach(change.putArray("consumers")::add);
    change.put("consumers_known", impact.known());
    ObjectNode operations = change.putObject("consumer_operations");
    impact.operations().forEach((consumer, called) -> called.forEach(operations.putArray(consumer)::add));
    if (impact.field() != null) {
      change.put("field", impact.field());
    }
  }
}

package dev.agwp.spec.diff.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.source.Location;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;

/** SARIF 2.1.0, which code scanning and editors show beside the line. */
public final class SarifReport {
  private static final ObjectMapper JSON = new ObjectMapper();

  private SarifReport() {}

  static String of(Report report) {
    return log("contract-diff", report.documents().stream()
        .flatMap(document -> document.comparison().toLookAt().stream().map(finding -> finding.diagnostic(document::labelled))).toList());
  }

  /** @param tool by which code scanning keeps the results of several runs apart */
  public static String log(String tool, List<Diagnostic> diagnostics) {
    ObjectNode log = JSON.createObjectNode()
        .put("$schema", "https://json.schemastore.org/sarif-2.1.0.json")
        .put("version", "2.1.0");
    ObjectNode run = log.putArray("runs").addObject();
    ObjectNode driver = run.putObject("tool").putObject("driver").put("name", tool);
    List<String> rules = new ArrayList<>();
    ArrayNode described = driver.putArray("rules");
    ArrayNode results = run.putArray("results");
    for (Diagnostic diagnostic : diagnostics) {
      if (!rules.contains(diagnostic.rule())) {
        rules.add(diagnostic.rule());
        rule(described.addObject(), diagnostic);
      }
      result(results.addObject().put("ruleIndex", rules.indexOf(diagnostic.rule())), diagnostic);
    }
    return JsonReport.escaped(log.toPrettyString()) + "\n";
  }

  private static void rule(ObjectNode node, Diagnostic diagnostic) {
    node.put("id", diagnostic.rule());
    node.putObject("shortDescription").put("text", diagnostic.rule().replace('-', ' '));
    node.putObject("fullDescription").put("text", diagnostic.description());
    node.putObject("defaultConfiguration").put("level", level(diagnostic));
  }

  private static String level(Diagnostic diagnostic) {
    return diagnostic.severity() == Severity.info ? "note" : diagnostic.severity().name();
  }

  private static void result(ObjectNode node, Diagnostic diagnostic) {
    node.put("ruleId", diagnostic.rule()).put("level", level(diagnostic));
    node.putObject("message").put("text", diagnostic.message());
    ObjectNode location = node.putArray("locations").addObject();
    location(location, diagnostic.at());
    location.putArray("logicalLocations").addObject().put("fullyQualifiedName", diagnostic.place());
    if (diagnostic.related() != null) {
      location(node.putArray("relatedLocations").addObject().put("id", 1), diagnostic.related());
    }
    // Lines move with every commit; what changed stays the same alert.
    node.putObject("partialFingerprints").put("change/v1", Integer.toHexString(diagnostic.identity().hashCode()));
  }

  private static void location(ObjectNode node, Location location) {
    ObjectNode physical = node.putObject("physicalLocation");
    physical.putObject("artifactLocation").put("uri", uri(location.path()));
    physical.putObject("region").put("startLine", location.line());
  }

  private static String uri(String path) {
    try {
      return new URI(null, null, path, null).toASCIIString();
    } catch (URISyntaxException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}

package dev.agwp.server.gate.resource;

import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.checks.file.Check;
import dev.agwp.server.gate.resource.GateMapper.LabelledJob;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The checks of a run that has only labelled jobs. The oldest job of each name defines a check, because anyone can enqueue a copy later. */
final class DerivedChecks {
  private static final String COUNT_LABEL = "gate-checks=";

  private DerivedChecks() {}

  static Collection<LabelledJob> oldestOfEachName(List<LabelledJob> jobs) {
    return jobs.stream().collect(toMap(LabelledJob::name, job -> job, (oldest, later) -> oldest, LinkedHashMap::new)).values();
  }

  /** Returns the checks in dependency order, which is the order in which their jobs were enqueued. Both lists have the oldest job first. */
  static List<Check> of(List<JsonNode> jobs, List<LabelledJob> labelled) {
    Map<String, String> namesById = labelled.stream().collect(toMap(LabelledJob::jobId, LabelledJob::name));
    Map<String, Check> checks = new LinkedHashMap<>();
    for (JsonNode job : jobs) {
      String name = job.path("name").asText();
      if (!checks.containsKey(name)) {
        ObjectNode fields = job.<ObjectNode>deepCopy().retain("queue", "type", "payload", "subject_digest", "on_dependency_failure");
        ArrayNode after = fields.putArray("after");
        job.path("after").valueStream().map(id -> namesById.getOrDefault(id.asText(), "")).filter(checks::containsKey).forEach(after::add);
        checks.put(name, new Check(name, fields, labels(job).anyMatch("gate-optional=true"::equals)));
      }
    }
    return List.copyOf(checks.values());
  }

  /** Returns how many checks the run has according to its labels, or 0. */
  static int expectedCount(List<JsonNode> jobs) {
    return jobs.stream().limit(1).flatMap(DerivedChecks::labels).filter(label -> label.matches(COUNT_LABEL + "\\d{1,9}"))
        .mapToInt(label -> Integer.parseInt(label.substring(COUNT_LABEL.length()))).max().orElse(0);
  }

  private static Stream<String> labels(JsonNode job) {
    return job.path("labels").valueStream().map(JsonNode::asText);
  }
}

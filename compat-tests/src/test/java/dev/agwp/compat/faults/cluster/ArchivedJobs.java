package dev.agwp.compat.faults.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.faults.history.History;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** The jobs in an archive that servers go on writing, read as its operator would: a file counts once its digest stands in SHA256SUMS. */
public final class ArchivedJobs {
  /** One that was retried, and ended anew, is there twice. */
  private static final BinaryOperator<JsonNode> LATER =
      BinaryOperator.maxBy(Comparator.comparing(job -> Instant.parse(job.get("updated_at").asText())));

  private final Path folder;
  private final Set<String> readSums = new HashSet<>();
  private final Map<String, JsonNode> jobs = new HashMap<>();
  private final Map<String, List<JsonNode>> logPages = new HashMap<>();

  ArchivedJobs(Path folder) {
    this.folder = folder;
  }

  /** The last line of a job as of {@link #readNewFiles}; null for none. */
  public JsonNode find(String jobId) {
    return jobs.get(jobId);
  }

  /** The pages of an attempt's log as of {@link #readNewFiles}, in any order. A job that was archived twice has duplicates. */
  public List<JsonNode> logPages(String jobId, long attempt) {
    return logPages.getOrDefault(jobId, List.of()).stream().filter(page -> page.get("attempt").asLong() == attempt).toList();
  }

  public void readNewFiles() throws IOException {
    List<Path> days;
    try (Stream<Path> all = Files.list(folder)) {
      days = all.filter(day -> Files.exists(day.resolve("SHA256SUMS"))).toList();
    }
    for (Path day : days) {
      for (String sum : Files.readAllLines(day.resolve("SHA256SUMS"))) {
        String[] digestAndName = sum.split("  ");
        if (readSums.add(sum) && digestAndName.length == 2 && digestAndName[1].matches("(jobs|logs)-v1-.*\\.jsonl\\.gz")) {
          read(day.resolve(digestAndName[1]), "sha256:" + digestAndName[0]);
        }
      }
    }
  }

  private void read(Path file, String digest) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    if (!Sha256.of(bytes).equals(digest)) {
      return;
    }
    try (InputStream lines = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      History.JSON.readerFor(JsonNode.class).<JsonNode>readValues(lines).forEachRemaining(line -> {
        if (file.getFileName().toString().startsWith("logs-")) {
          logPages.computeIfAbsent(line.get("job_id").asText(), jobId -> new ArrayList<>()).add(line);
        } else {
          jobs.merge(line.get("job_id").asText(), line, LATER);
        }
      });
    }
  }
}

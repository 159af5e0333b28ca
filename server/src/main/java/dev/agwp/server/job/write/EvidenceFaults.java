package dev.agwp.server.job.write;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.agwp.server.attestation.AttestationMapper;
import dev.agwp.server.attestation.EvidenceFault;
import dev.agwp.server.attestation.FaultRow;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.queue.ReadQueues;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts whose evidence is taken today and would be refused where attestations are required, so that an operator sees before (ADR-0025). */
public final class EvidenceFaults {
  private EvidenceFaults() {}

  /** @param ended the jobs that were ended, by id; completions of others are not counted */
  static void count(Transaction tx, List<Completion> completions, Map<String, JobRow> ended) {
    // Sorted, so that transactions which count the same workers wait for each other and never in a circle.
    Map<List<String>, Long> counts = completions.stream()
        .filter(completion -> ended.containsKey(completion.call().jobId()))
        .flatMap(completion -> keys(completion, ended.get(completion.call().jobId())))
        .collect(groupingBy(key -> key, () -> new TreeMap<>(comparing(String::valueOf)), counting()));
    if (counts.isEmpty()) {
      return;
    }
    List<FaultRow> now = counts.entrySet().stream().map(each -> row(each.getKey(), each.getValue())).toList();
    AttestationMapper.of(tx).countFaults(now).stream()
        .filter(row -> row.completions() == counts.get(List.of(row.queue(), row.principal(), row.worker(), row.kind())))
        .map(FaultRow::queue).distinct()
        .forEach(queue -> AttestationMapper.of(tx).forgetFaults(queue, ReadQueues.CALLERS_MS_KEPT));
  }

  private static Stream<List<String>> keys(Completion completion, JobRow job) {
    Holder holder = completion.call().holder();
    return completion.faults().stream().map(fault -> List.of(job.queue(), holder.principal(), holder.worker(), fault.word()));
  }

  private static FaultRow row(List<String> key, long completions) {
    return new FaultRow(key.get(0), key.get(1), key.get(2), key.get(3), completions, 0);
  }

  /** For the audit log; null for none. */
  static String detail(Completion completion) {
    List<String> kinds = completion.faults().stream().map(EvidenceFault::word).toList();
    return kinds.isEmpty() ? null : "attestation_faults=" + String.join(",", kinds);
  }
}

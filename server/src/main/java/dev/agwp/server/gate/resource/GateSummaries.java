package dev.agwp.server.gate.resource;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.agwp.attestation.Sha256;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.message.Gate;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.Optional;

/**
 * Caches gates without their checks, so that a list reads no payload, result or statement of an unchanged gate. Each use compares the gate's
 * version in the database, so an entry is never stale, whichever replica has changed a job.
 */
final class GateSummaries {
  private static final long CACHE_BYTES = 2 * 1024 * 1024;

  private final Cache<String, Entry> byGateId = Caffeine.newBuilder().maximumWeight(CACHE_BYTES)
      .weigher((String gateId, Entry entry) -> Json.write(entry.summary()).length()).executor(Runnable::run).build();

  private record Entry(String version, Gate summary) {}

  /** The caller must have access to the gate's queues, and must not modify the result. */
  Optional<Gate> get(Transaction tx, GateRow gate, GateReader reader) {
    String version = version(tx, gate);
    Entry cached = byGateId.getIfPresent(gate.gateId());
    if (cached != null && cached.version().equals(version)) {
      return Optional.of(cached.summary());
    }
    Optional<Gate> summary = reader.read(gate).map(evaluated -> evaluated.checks(null));
    // The statements of a transaction share no snapshot, so the gate may have changed while it was read.
    if (summary.isPresent() && gate.equals(GateMapper.of(tx).find(gate.gateId())) && version.equals(version(tx, gate))) {
      byGateId.put(gate.gateId(), new Entry(version, summary.get()));
    }
    return summary;
  }

  /** Returns a digest that changes with every input of the gate's evaluation. */
  private static String version(Transaction tx, GateRow gate) {
    GateMapper mapper = GateMapper.of(tx);
    List<String> reusable = gate.reusedJobIds().isEmpty() ? List.of() : mapper.stillReusable(gate.reusedJobIds().split(","));
    return Sha256.hex(Json.write(List.of(gate, mapper.jobVersions(gate.label()), reusable)).getBytes(UTF_8));
  }
}

package dev.agwp.server.attestation;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.ibatis.annotations.Param;

/** The statements of AttestationMapper.xml. */
public interface AttestationMapper {
  static AttestationMapper of(Transaction tx) {
    return tx.mapper(AttestationMapper.class);
  }

  /** An attestation, and the claim whose completion it came with. */
  record OfClaim(String jobId, long attempts, StoredAttestation attestation) {}

  /** Some of them, also by column. */
  record OfClaims(List<OfClaim> rows) {
    public String[] jobIds() {
      return column(String[]::new, OfClaim::jobId);
    }

    public Long[] attempts() {
      return column(Long[]::new, OfClaim::attempts);
    }

    public String[] mediaTypes() {
      return column(String[]::new, row -> row.attestation().mediaType());
    }

    public String[] digests() {
      return column(String[]::new, row -> row.attestation().digest());
    }

    public byte[][] bodies() {
      return column(byte[][]::new, row -> row.attestation().encoded().bytes());
    }

    public String[] encodings() {
      return column(String[]::new, row -> row.attestation().encoded().encoding());
    }

    private <V> V[] column(IntFunction<V[]> array, Function<OfClaim, V> value) {
      return rows.stream().map(value).toArray(array);
    }
  }

  int store(OfClaims attestations);

  StoredAttestation find(@Param("jobId") String jobId);

  /** @param faults how many completions there were now; lastAt is not read */
  List<FaultRow> countFaults(@Param("rows") List<FaultRow> faults);

  int forgetFaults(@Param("queue") String queue, @Param("keptMs") long keptMs);

  /** @param queue null for every one */
  List<FaultRow> faults(@Param("queue") String queue, @Param("keptMs") long keptMs, @Param("rowsMax") int rowsMax);
}

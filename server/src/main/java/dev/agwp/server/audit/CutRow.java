package dev.agwp.server.audit;

import dev.agwp.spec.audit.Chain;
import dev.agwp.spec.audit.Checkpoint;
import dev.agwp.spec.audit.CheckpointKey;
import java.util.List;

/**
 * Up to where the log was cut.
 *
 * @param seq the last event that is gone; 0 when none is
 * @param checkpoint the signed checkpoint that stands for those events; null when none is gone
 */
public record CutRow(long seq, byte[] chainHash, String checkpoint) {
  static final CutRow NONE = new CutRow(0, Chain.empty(), null);

  /** What must be signed to cut a log here. It is no checkpoint of the log, of which others have signed ones and would cut it with them. */
  public static Checkpoint checkpoint(HeadRow head, long seq, byte[] chainHash) {
    return Checkpoint.of(head.logId() + "/cut", seq, chainHash);
  }

  /** Whether its checkpoint stands for this very cut. @param signers one of them must have signed it; none to believe any */
  public boolean isVouchedFor(HeadRow head, List<CheckpointKey> signers) {
    try {
      return Checkpoint.parse(checkpoint).text().equals(checkpoint(head, seq, chainHash).text())
          && (signers.isEmpty() || signers.stream().anyMatch(signer -> signer.hasSigned(checkpoint)));
    } catch (IllegalArgumentException none) {
      return false;
    }
  }
}

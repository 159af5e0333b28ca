package dev.agwp.server;

import dev.agwp.spec.audit.CheckpointKey;
import java.nio.file.Path;
import java.util.List;

/**
 * What is done with checkpoints of the audit log.
 *
 * @param key signs them; null for none
 * @param folder where they are written now and then; null for nowhere, and only with a key
 * @param otherKeys may have signed for what was cut off the log, too
 */
public record AuditOptions(CheckpointKey key, Path folder, List<CheckpointKey> otherKeys) {
  public static final AuditOptions NONE = new AuditOptions(null, null);

  public AuditOptions(CheckpointKey key, Path folder) {
    this(key, folder, List.of());
  }
}

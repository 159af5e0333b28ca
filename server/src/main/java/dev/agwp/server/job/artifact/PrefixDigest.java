package dev.agwp.server.job.artifact;

import dev.agwp.attestation.Sha256;
import dev.agwp.spec.StreamDigests;
import java.security.MessageDigest;
import java.util.Optional;

/** The state of SHA-256 after the first bytes of a file. Immutable. */
final class PrefixDigest {
  static final PrefixDigest EMPTY = new PrefixDigest(0, StreamDigests.newSha256());

  private final long size;
  private final MessageDigest state;

  private PrefixDigest(long size, MessageDigest state) {
    this.size = size;
    this.state = state;
  }

  long size() {
    return size;
  }

  PrefixDigest plus(byte[] data) {
    MessageDigest next = copyOfState();
    next.update(data);
    return new PrefixDigest(size + data.length, next);
  }

  /** Adds the next stored bytes of a file that is longer than this prefix. Returns nothing if the file has been deleted. */
  Optional<PrefixDigest> plusNextChunk(ArtifactMapper mapper, ArtifactRow file) {
    return ArtifactReader.read(mapper, file, size, ArtifactReader.MAX_CHUNK_BYTES).map(chunk -> plus(chunk.getData()));
  }

  /** Returns the digest of a file that ends here, in the contract's format. */
  String finish() {
    return Sha256.written(copyOfState().digest());
  }

  private MessageDigest copyOfState() {
    try {
      return (MessageDigest) state.clone();
    } catch (CloneNotSupportedException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}

package dev.agwp.server.storage.postgresql;

import jakarta.annotation.Nullable;
import java.util.Optional;
import org.apache.ibatis.annotations.Param;

/** Reads and records which PostgreSQL database this is, and on which timeline. */
public interface IdentityMapper {
  /** The current values and the recorded ones. A current value is null if it was not requested, and the timeline also if writes are impossible. */
  record Identity(boolean readOnly, @Nullable String systemId, String objectIds, @Nullable Long timeline, @Nullable String recordedSystemId,
      @Nullable String recordedObjectIds, @Nullable Long recordedTimeline) {
    public boolean isRestored() {
      return differ(systemId, recordedSystemId) || differ(objectIds, recordedObjectIds);
    }

    public boolean hasFailedOver() {
      return differ(timeline, recordedTimeline);
    }

    public boolean isUnrecorded() {
      return recordedObjectIds == null || (timeline != null && recordedTimeline == null);
    }

    private static boolean differ(@Nullable Object current, @Nullable Object recorded) {
      return current != null && recorded != null && !current.equals(recorded);
    }
  }

  Identity find(@Param("withSystemId") boolean withSystemId, @Param("withTimeline") boolean withTimeline);

  /** Records the current values of a database that has none, or that was restored. */
  int store(@Param("identity") Identity identity);

  /** Records the new timeline, raises future fencing tokens and returns their floor. Empty if another transaction already has. */
  Optional<Long> raiseTokens(@Param("identity") Identity identity);
}

package dev.agwp.server.storage.postgresql;

import java.util.Optional;
import org.apache.ibatis.annotations.Param;

/** The statements of CommitMapper.xml, which PostgreSQL alone has. */
public interface CommitMapper {
  /** What a commit waits for that no time-out ends. */
  enum Awaited {
    STANDBY("its synchronous standby"), DISK("its disk");

    private final String words;

    Awaited(String words) {
      this.words = words;
    }

    /** For callers and operators. */
    public String fault() {
      return "the database cannot commit, because " + words + " does not respond";
    }
  }

  /** The ids of the open transactions whose age is not told, since track_activities is off. */
  String[] untimed();

  /**
   * By a statement that began so many milliseconds ago or more; empty where none does, or this role may not see it.
   *
   * @param untimed what {@link #untimed} said earlier: those count as old enough
   */
  Optional<Awaited> awaited(@Param("forMs") long forMs, @Param("names") String[] untimed);
}

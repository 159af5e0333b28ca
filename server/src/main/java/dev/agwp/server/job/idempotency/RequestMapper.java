package dev.agwp.server.job.idempotency;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of RequestMapper.xml. */
public interface RequestMapper {
  static RequestMapper of(Transaction tx) {
    return tx.mapper(RequestMapper.class);
  }

  record Request(String requestId, String bodyDigest, String jobId) {}

  /** Stores the requests whose IDs are new or have expired, and returns those IDs. Locks the rows of the other IDs. */
  List<String> reserve(@Param("principal") String principal, @Param("rows") List<Request> requests);

  List<Request> find(@Param("principal") String principal, @Param("names") String[] requestIds);

  void setJobs(@Param("principal") String principal, @Param("rows") List<Request> requests);

  boolean anyExpired();

  int deleteExpired(@Param("limit") int limit);
}

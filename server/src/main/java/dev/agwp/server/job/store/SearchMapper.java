package dev.agwp.server.job.store;

import dev.agwp.server.http.message.Page;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** Listing, searching and counting jobs. */
public interface SearchMapper {
  static SearchMapper of(Transaction tx) {
    return tx.mapper(SearchMapper.class);
  }

  /** Null when there is no job. */
  Long lastSeq();

  /**
   * The newest jobs below a place and how much of payload and result each of them holds, in bytes of UTF-8.
   *
   * @param queue null for every one
   * @param states all, or one
   * @param latestMax where no queue is given, among how many of the latest jobs they are looked for; null for all, with one state
   */
  List<Page.Row> newest(@Param("queue") String queue, @Param("states") List<String> states, @Param("beforeSeq") long beforeSeq,
      @Param("jobsMax") int jobsMax, @Param("latestMax") Integer latestMax);

  /**
   * The newest jobs that are searched for, as {@link #newest} tells them, among the newest between two places.
   *
   * @param states in which they may be
   * @param jobsMax how many are looked at
   */
  List<Page.Row> search(@Param("search") JobSearch search, @Param("lookUp") JobSearch.LookUp lookUp, @Param("queue") String queue,
      @Param("states") List<String> states, @Param("fromSeq") long fromSeq, @Param("beforeSeq") long beforeSeq, @Param("jobsMax") int jobsMax,
      @Param("foundMax") int foundMax);

  /** The newest dependents of a job below a place. Null {@code patterns} matches every queue. */
  List<Page.Row> dependents(@Param("jobId") String jobId, @Param("patterns") List<String> patterns, @Param("beforeSeq") long beforeSeq,
      @Param("jobsMax") int jobsMax);

  /** Like {@link #dependents}, for the jobs that this job waits for. */
  List<Page.Row> dependencies(@Param("jobId") String jobId, @Param("patterns") List<String> patterns, @Param("beforeSeq") long beforeSeq,
      @Param("jobsMax") int jobsMax);

  /** Whether {@code agwp-server index} has made all of its indexes. */
  boolean hasSearchIndexes();

  /** SQLite only. */
  boolean hasTextTable();

  /** SQLite only; see {@link TextIndex}. */
  void indexText(@Param("ids") Long[] seqs);

  /** SQLite only; see {@link TextIndex}. */
  void deleteText(@Param("ids") Long[] seqs);

  /** The last job that {@link #search} looks at when it finds less than it may; null when there is none behind it. */
  Long searchedTo(@Param("lookUp") JobSearch.LookUp lookUp, @Param("queue") String queue, @Param("states") List<String> states,
      @Param("fromSeq") long fromSeq, @Param("beforeSeq") long beforeSeq, @Param("jobsMax") int jobsMax);

  /** Those of these jobs that are still as searched for, and stay so until the transaction ends. */
  List<JobRow> lockFound(@Param("search") JobSearch search, @Param("ids") Long[] seqs);

  /** Groups the jobs by a {@code group_by} value of countJobs. */
  List<JobSearch.Group> countBy(@Param("groupBy") String groupBy, @Param("ids") Long[] seqs);

  /** The first job from this place on, null when there is none. */
  JobSearch.Enqueued firstFrom(@Param("seq") long seq);
}

package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.http.message.Page;
import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.JobSearch;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.store.SearchMapper;
import dev.agwp.server.message.CountJobsResponse;
import dev.agwp.server.message.JobGroup;
import dev.agwp.server.message.ListJobsResponse;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** listJobs, listDependents, listDependencies and countJobs. */
public final class SearchJobs {
  private static final int PAGE_SIZE_DEFAULT = 100;
  private static final String LIST = "";
  /** Among so many it is looked for jobs of a state first: most states are met often. */
  private static final int LATEST_MAX = 20_000;
  private static final List<String> STATES = List.of("queued", "claimed", "succeeded", "dead", "cancelled");
  private static final List<String> OUTCOMES = List.of("passed", "failed");
  private static final String COUNTS = "counts:";
  private static final String DEPENDENTS = "dependents:";
  private static final String DEPENDENCIES = "dependencies:";
  private static final List<String> GROUPS = List.of("state", "queue", "outcome", "error_reason", "worker", "label", "type");
  /** A job is in a group for each of its labels: a page of counts ends soon after it has so many. */
  private static final int GROUPS_MAX = 10_000;
  private static final int LABELLED_AT_ONCE = 250;

  private final Database database;

  public SearchJobs(Database database) {
    this.database = database;
  }

  /**
   * What the parameters of a call ask for; null asks for nothing.
   *
   * @throws ApiException {@code invalid_argument} for a state or an outcome that there is not
   */
  public static JobSearch asked(String queue, String state, String labels, String worker, String outcome, String errorReason, String text,
      OffsetDateTime createdAfter, OffsetDateTime createdBefore, JobSearch.Identifiers identifiers) {
    checkKnown("state", STATES, state);
    checkKnown("outcome", OUTCOMES, outcome);
    checkText("error_reason", errorReason);
    checkText("text", text);
    checkText("unique_key", identifiers.uniqueKey());
    checkText("concurrency_key", identifiers.concurrencyKey());
    checkText("sequence_key", identifiers.sequenceKey());
    List<String> all = labels == null ? List.of() : List.of(labels.split(NewJob.BETWEEN_LABELS));
    return new JobSearch(queue, state == null ? STATES : List.of(state), all, worker, outcome, errorReason, text,
        Timestamps.toMillis(createdAfter), Timestamps.toMillis(createdBefore), identifiers);
  }

  /** PostgreSQL has no such texts. */
  private static void checkText(String parameter, String value) {
    if (value != null && value.indexOf(0) >= 0) {
      throw new ApiException(INVALID_ARGUMENT, parameter + " must not contain the character U+0000, got " + Quoted.text(value)).at(parameter);
    }
  }

  /** @throws ApiException {@code invalid_argument} when the value is given and none of these */
  public static void checkKnown(String field, List<String> known, String value) {
    if (value != null && !known.contains(value)) {
      throw new ApiException(INVALID_ARGUMENT, field + " must be one of " + String.join(", ", known) + ", got " + Quoted.text(value)).at(field);
    }
  }

  public ListJobsResponse page(RequestContext context, JobSearch search, Integer pageSize, String pageToken) {
    Caller caller = context.caller();
    caller.checkQueueOrAll("queue", search.queue());
    int jobsMax = pageSize == null ? PAGE_SIZE_DEFAULT : pageSize;
    long beforeSeq = pageToken == null ? Long.MAX_VALUE : PageToken.readNumber(pageToken, LIST);
    return database.browse(context.deadline(), tx -> {
      SearchMapper jobs = SearchMapper.of(tx);
      JobSearch.Found found = search.isNeeded() ? search.next(jobs, beforeSeq, jobsMax + 1, caller.queues().areAll())
          : new JobSearch.Found(newest(jobs, search.queue(), search.states(), beforeSeq, jobsMax + 1), null);
      Page fit = Page.of(context.memory(), LIST, found.jobs(), jobsMax);
      Page page = fit.nextToken() == null && found.lookedTo() != null ? fit.goingOnAfter(LIST, found.lookedTo()) : fit;
      Long[] seqs = Stream.of(found.seqs()).filter(seq -> seq >= page.oldest()).toArray(Long[]::new);
      return new ListJobsResponse().jobs(JobMapper.of(tx).findAll(seqs).stream().map(JobRow::toMessage).toList()).nextPageToken(page.nextToken());
    });
  }

  ListJobsResponse dependents(RequestContext context, String jobId, Integer pageSize, String pageToken) {
    return neighbors(context, DEPENDENTS, jobId, pageSize, pageToken);
  }

  ListJobsResponse dependencies(RequestContext context, String jobId, Integer pageSize, String pageToken) {
    return neighbors(context, DEPENDENCIES, jobId, pageSize, pageToken);
  }

  private ListJobsResponse neighbors(RequestContext context, String list, String jobId, Integer pageSize, String pageToken) {
    NamePatterns visible = context.caller().queues();
    int jobsMax = pageSize == null ? PAGE_SIZE_DEFAULT : pageSize;
    long beforeSeq = pageToken == null ? Long.MAX_VALUE : PageToken.readNumber(pageToken, list);
    return database.browse(context.deadline(), tx -> {
      if (JobMapper.of(tx).queuesOf(new String[] {jobId}).stream().noneMatch(job -> visible.allow(job.queue()))) {
        throw LostClaim.unknown(tx, jobId);
      }
      List<String> patterns = visible.areAll() ? null : visible.patterns();
      List<Page.Row> found = list.equals(DEPENDENTS) ? SearchMapper.of(tx).dependents(jobId, patterns, beforeSeq, jobsMax + 1)
          : SearchMapper.of(tx).dependencies(jobId, patterns, beforeSeq, jobsMax + 1);
      Page page = Page.of(context.memory(), list, found, jobsMax);
      Long[] seqs = found.stream().map(Page.Row::seq).filter(seq -> seq >= page.oldest()).toArray(Long[]::new);
      return new ListJobsResponse().jobs(JobMapper.of(tx).findAll(seqs).stream().map(JobRow::toMessage).toList()).nextPageToken(page.nextToken());
    });
  }

  public CountJobsResponse count(RequestContext context, JobSearch search, String groupBy, String pageToken) {
    Caller caller = context.caller();
    checkKnown("group_by", GROUPS, groupBy);
    caller.checkQueueOrAll("queue", search.queue());
    String by = groupBy == null ? "state" : groupBy;
    long beforeSeq = pageToken == null ? Long.MAX_VALUE : PageToken.readNumber(pageToken, COUNTS);
    return database.browse(context.deadline(), tx -> {
      JobSearch.Found found = search.next(SearchMapper.of(tx), beforeSeq, JobSearch.LOOKED_AT_MAX, caller.queues().areAll());
      Map<String, Long> counts = new TreeMap<>();
      Long[] seqs = found.seqs();
      int counted = 0;
      while (counted < seqs.length && counts.size() < GROUPS_MAX) {
        int to = by.equals("label") ? Math.min(counted + LABELLED_AT_ONCE, seqs.length) : seqs.length;
        SearchMapper.of(tx).countBy(by, Arrays.copyOfRange(seqs, counted, to))
            .forEach(group -> values(by, group.shared()).forEach(value -> counts.merge(value, group.jobs(), Long::sum)));
        counted = to;
      }
      Long lookedTo = counted < seqs.length ? seqs[counted - 1] : found.lookedTo();
      return new CountJobsResponse()
          .groups(counts.entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
              .map(count -> new JobGroup().value(count.getKey()).jobs(count.getValue())).toList())
          .nextPageToken(lookedTo == null ? null : PageToken.of(COUNTS + lookedTo));
    });
  }

  private static List<String> values(String groupBy, String column) {
    return switch (groupBy) {
      case "label" -> List.of(column.split(NewJob.BETWEEN_LABELS));
      case "worker" -> List.of(column.isEmpty() ? column : Holder.parse(column).worker());
      default -> List.of(column);
    };
  }

  private static List<Page.Row> newest(SearchMapper jobs, String queue, List<String> states, long beforeSeq, int jobsMax) {
    if (states.equals(STATES)) {
      return jobs.newest(queue, states, beforeSeq, jobsMax, jobsMax);
    }
    List<Page.Row> latest = jobs.newest(queue, states, beforeSeq, jobsMax, LATEST_MAX);
    return queue != null || latest.size() == jobsMax ? latest : jobs.newest(null, states, beforeSeq, jobsMax, null);
  }
}

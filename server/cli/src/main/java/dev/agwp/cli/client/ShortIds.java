package dev.agwp.cli.client;

import dev.agwp.checks.git.GitCommit;
import dev.agwp.cli.jobs.JobText;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.ListGatesQuery;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.Queries.ListQueuesQuery;
import dev.agwp.sdk.model.Gate;
import dev.agwp.sdk.model.Job;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Resolves the shortened job IDs and commits that tables and the dashboard show. */
public final class ShortIds {
  public static final String JOB_HELP = "Job ID, or at least its last " + Table.SHORT_ID_LENGTH + " characters.";

  /** The end of a UUID. With fewer characters, a typing error could select an unrelated job. */
  private static final Pattern JOB_SUFFIX = Pattern.compile("[\\p{XDigit}-]{" + Table.SHORT_ID_LENGTH + ",35}");
  private static final int MAX_LISTED = 10;
  private static final int SHA_1_DIGITS = 40;
  private static final int SHA_256_DIGITS = 64;

  private ShortIds() {}

  /**
   * Returns the full ID. A full or unknown ID is returned unchanged, so the request that follows reports an unknown job.
   *
   * @throws CallFailed if several jobs match
   */
  public static String job(Server server, String id) {
    if (!JOB_SUFFIX.matcher(id).matches()) {
      return id;
    }
    String suffix = id.toLowerCase(Locale.ROOT);
    List<Job> jobs = jobsEndingWith(server.api(), suffix);
    requireUnique(jobs, "Several job IDs end with " + suffix,
        job -> String.join("  ", job.getJobId(), JobText.state(job), job.getQueue(), JobText.name(job)));
    return jobs.isEmpty() ? id : jobs.get(0).getJobId();
  }

  /** Returns the full ID of a gated commit, or the specified digits if no gate has the commit. */
  public static String commit(Server server, String revision, CommandSpec command) {
    try {
      String prefix = commitPrefix(revision);
      if (prefix.length() == SHA_1_DIGITS || prefix.length() == SHA_256_DIGITS) {
        return prefix;
      }
      List<Gate> gates = gatesOfCommit(server, prefix);
      if (gates.isEmpty()) {
        command.commandLine().getErr().println("No gate has a commit that starts with " + prefix + ". For other jobs, specify the full commit ID.");
      }
      return gates.isEmpty() ? prefix : gates.get(0).getCommit();
    } catch (InvalidInputException unknown) {
      throw new ParameterException(command.commandLine(), revision + " is neither 4 or more digits of a commit nor a revision of this repository");
    }
  }

  /** Returns hex digits in lower case, and resolves any other revision in the local repository. */
  public static String commitPrefix(String revision) {
    return revision.matches("\\p{XDigit}{4,64}") ? revision.toLowerCase(Locale.ROOT) : GitCommit.resolve(revision).id();
  }

  /**
   * Returns the gates of the commit that starts with these lower-case digits, newest first.
   *
   * @throws CallFailed if several commits match
   */
  public static List<Gate> gatesOfCommit(Server server, String prefix) {
    List<Gate> gates = server.api().listGatesAll(new ListGatesQuery().commit(prefix).pageSize(100)).stream().toList();
    Map<String, Gate> newestByCommit = new TreeMap<>();
    gates.forEach(gate -> newestByCommit.putIfAbsent(gate.getCommit(), gate));
    requireUnique(List.copyOf(newestByCommit.values()), "Several commits start with " + prefix,
        gate -> gate.getCommit() + "  " + Objects.toString(gate.getSubjectLine(), ""));
    return gates;
  }

  private static List<Job> jobsEndingWith(AgwpClient api, String suffix) {
    ListJobsQuery query = new ListJobsQuery().idSuffix(suffix).pageSize(MAX_LISTED + 1);
    try {
      return api.listJobsAll(query).stream().limit(MAX_LISTED + 1L).toList();
    } catch (AgwpException failure) {
      if (!failure.isFromServer() || failure.status() != 403) {
        throw failure;
      }
      // A token that is restricted to queues can list only one queue at a time.
      return api.listQueuesAll(new ListQueuesQuery().pageSize(1000)).stream()
          .flatMap(queue -> api.listJobsAll(query.queue(queue.getQueue())).stream()).limit(MAX_LISTED + 1L).toList();
    }
  }

  private static <T> void requireUnique(List<T> matches, String problem, Function<T, String> describe) {
    if (matches.size() > 1) {
      String listed = matches.stream().limit(MAX_LISTED)
          .map(match -> System.lineSeparator() + "  " + DisplayText.printable(describe.apply(match)).strip()).collect(Collectors.joining());
      throw new CallFailed(409, problem + ". Specify one of these" + (matches.size() > MAX_LISTED ? ", or more characters:" : ":") + listed);
    }
  }
}

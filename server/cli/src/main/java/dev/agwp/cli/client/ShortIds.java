package dev.agwp.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.cli.jobs.JobText;
import dev.agwp.cli.output.Table;
import dev.agwp.cli.queues.QueuesCommand;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    List<JsonNode> jobs = jobsEndingWith(server, suffix);
    requireUnique(jobs, "Several job IDs end with " + suffix, job -> String.join("  ", job.path("job_id").asText(), JobText.state(job),
        job.path("queue").asText(), JobText.name(job)));
    return jobs.isEmpty() ? id : jobs.get(0).path("job_id").asText();
  }

  /** Returns the full ID of a gated commit, or the specified digits if no gate has the commit. */
  public static String commit(Server server, String revision, CommandSpec command) {
    try {
      String prefix = commitPrefix(revision);
      if (prefix.length() == SHA_1_DIGITS || prefix.length() == SHA_256_DIGITS) {
        return prefix;
      }
      List<JsonNode> gates = gatesOfCommit(server, prefix);
      if (gates.isEmpty()) {
        command.commandLine().getErr().println("No gate has a commit that starts with " + prefix + ". For other jobs, specify the full commit ID.");
      }
      return gates.isEmpty() ? prefix : gates.get(0).path("commit").asText();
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
  public static List<JsonNode> gatesOfCommit(Server server, String prefix) {
    List<JsonNode> gates = server.list("/v1/gates?page_size=100&commit=" + prefix, "gates").toList();
    List<JsonNode> oneForEachCommit = gates.stream().collect(Collectors.toMap(gate -> gate.path("commit"), gate -> gate, (newer, older) -> newer))
        .values().stream().sorted(Comparator.comparing(gate -> gate.path("commit").asText())).toList();
    requireUnique(oneForEachCommit, "Several commits start with " + prefix,
        gate -> gate.path("commit").asText() + "  " + gate.path("subject_line").asText());
    return gates;
  }

  private static List<JsonNode> jobsEndingWith(Server server, String suffix) {
    return accessibleJobs(server, "/v1/jobs?page_size=1000&id_suffix=" + suffix).limit(MAX_LISTED + 1L).toList();
  }

  /** A token that is restricted to queues can list only one queue at a time. */
  private static Stream<JsonNode> accessibleJobs(Server server, String path) {
    try {
      return server.list(path, "jobs");
    } catch (CallFailed failed) {
      if (!failed.isForbidden()) {
        throw failed;
      }
      return QueuesCommand.all(server).flatMap(queue -> server.list(path + "&queue=" + Server.encoded(queue.path("queue").asText()), "jobs"));
    }
  }

  private static void requireUnique(List<JsonNode> matches, String problem, Function<JsonNode, String> describe) {
    if (matches.size() > 1) {
      String listed = matches.stream().limit(MAX_LISTED).map(match -> System.lineSeparator() + "  " + DisplayText.printable(describe.apply(match)).strip())
          .collect(Collectors.joining());
      throw new CallFailed(409, problem + ". Specify one of these" + (matches.size() > MAX_LISTED ? ", or more characters:" : ":") + listed);
    }
  }
}

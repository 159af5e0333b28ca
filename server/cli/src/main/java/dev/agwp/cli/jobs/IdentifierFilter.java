package dev.agwp.cli.jobs;

import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The filters of listings by name, key and ID. Bulk operations do not have them. */
final class IdentifierFilter {
  @Option(names = "--name", paramLabel = "NAME", description = "Only jobs with this name, such as a check's.")
  private Optional<String> name = Optional.empty();

  @Option(names = "--name-contains", paramLabel = "TEXT", description = "Only jobs whose name contains this text, in any letter case.")
  private Optional<String> namePart = Optional.empty();

  @Option(names = "--unique-key", paramLabel = "KEY", description = "Only jobs with this unique key.")
  private Optional<String> uniqueKey = Optional.empty();

  @Option(names = "--concurrency-key", paramLabel = "KEY", description = "Only jobs with this concurrency key.")
  private Optional<String> concurrencyKey = Optional.empty();

  @Option(names = "--sequence-key", paramLabel = "KEY", description = "Only jobs with this sequence key.")
  private Optional<String> sequenceKey = Optional.empty();

  @Option(names = "--id", paramLabel = "END", description = "Only jobs whose ID ends with this string, as the dashboard shows it.")
  private Optional<String> idSuffix = Optional.empty();

  @Option(names = "--parent", paramLabel = "JOB", description = "Only the children of this job. " + ShortIds.JOB_HELP)
  private Optional<String> parentId = Optional.empty();

  /** Returns query parameters that follow others. */
  String query(Server server) {
    return parameter("name", name) + parameter("unique_key", uniqueKey) + parameter("concurrency_key", concurrencyKey)
        + parameter("sequence_key", sequenceKey) + parameter("id_suffix", idSuffix)
        + parameter("name_contains", namePart) + parameter("parent_id", parentId.map(id -> ShortIds.job(server, id)));
  }

  private static String parameter(String name, Optional<String> value) {
    return value.map(text -> "&" + name + "=" + Server.encoded(text)).orElse("");
  }
}

package dev.agwp.app.serve;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the options of {@code serve} under headings. An {@code ArgGroup} per heading would also change defaults and the rules for repetition. */
public final class ServeHelp implements IModelTransformer {
  public static final String UNGROUPED = "Help";

  private record Group(String heading, String namePattern) {}

  private static final List<Group> GROUPS = List.of(
      new Group("Configuration", "config|print-config"),
      new Group("Network", "host|port|health-port|allow-origin"),
      new Group("Database", "db|db-.+|compress"),
      new Group("Fencing", "require-fencing"),
      new Group("TLS", "tls-.+|insecure-behind-proxy"),
      new Group("Authentication", "allow-anonymous|bad-credentials-max"),
      new Group("JWT issuers", "jwt-.+"),
      new Group("Limits and load shedding", "connections-.+|call-timeout|shed-early|job-log-max-mib|artifacts-.+|rate-limit"),
      new Group("Audit log", "audit-.+"),
      new Group("Retention", "retain-.+|archive|no-archive"),
      new Group("Webhooks", "webhook-.+"),
      new Group("Logging and telemetry", "log-.+|otlp-.+"),
      new Group("Shutdown", "drain|stop-with-pid"),
      new Group(UNGROUPED, ".+"));

  @Override
  public CommandSpec transform(CommandSpec serve) {
    serve.usageMessage().sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, ServeHelp::optionList);
    return serve;
  }

  /** Puts each option under the first heading that matches its name. */
  public static Map<String, List<OptionSpec>> optionsByHeading(CommandSpec serve) {
    Map<String, List<OptionSpec>> byHeading = new LinkedHashMap<>();
    List<OptionSpec> remaining = new ArrayList<>(serve.options());
    for (Group group : GROUPS) {
      List<OptionSpec> options = remaining.stream().filter(option -> option.longestName().matches("--(" + group.namePattern() + ")")).toList();
      byHeading.put(group.heading(), options);
      remaining.removeAll(options);
    }
    return byHeading;
  }

  private static String optionList(Help help) {
    return optionsByHeading(help.commandSpec()).entrySet().stream()
        .map(group -> help.createHeading("%n%s:%n", group.getKey()) + help.optionListExcludingGroups(group.getValue()))
        .collect(Collectors.joining());
  }
}

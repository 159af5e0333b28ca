package dev.agwp.cli.jobs;

import dev.agwp.cli.client.ServerOption;
import dev.agwp.spec.text.DisplayText;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Explains an empty result by repeating the filters of the command line. */
public final class SearchTerms {
  private static final Set<String> NOT_FILTERS =
      Set.of("--db", "--json", "--watch", "--limit", "--by", "--yes", "--retry-for", "--delay", "--priority", "--run-at");
  private static final Set<String> SERVER_OPTIONS = CommandSpec.forAnnotatedObject(new ServerOption()).optionsMap().keySet();

  private SearchTerms() {}

  /** Returns the message for an empty list, with the filters that were given. The items are a plural noun, such as "dead jobs". */
  public static String noneFound(String items, CommandSpec command) {
    String terms = command.commandLine().getParseResult().matchedArgs().stream().distinct().filter(SearchTerms::isFilter).map(SearchTerms::text)
        .collect(Collectors.joining(" "));
    return DisplayText.printable(terms.isEmpty() ? "No " + items + " found." : "No " + items + " match " + terms + ".");
  }

  private static boolean isFilter(ArgSpec argument) {
    return !(argument instanceof OptionSpec option && (NOT_FILTERS.contains(option.longestName()) || SERVER_OPTIONS.contains(option.longestName())));
  }

  private static String text(ArgSpec argument) {
    if (!(argument instanceof OptionSpec option)) {
      return "\"" + String.join(" ", argument.originalStringValues()) + "\"";
    }
    return option.arity().max() == 0 ? option.longestName()
        : option.originalStringValues().stream().map(value -> option.longestName() + " " + (value.matches("\\S+") ? value : "\"" + value + "\""))
            .collect(Collectors.joining(" "));
  }
}

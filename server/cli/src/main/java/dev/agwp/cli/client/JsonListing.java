package dev.agwp.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.cli.jobs.SearchTerms;
import dev.agwp.cli.output.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;

/** A command that shows something: to people as a table, to programs as a line of JSON for each item. */
public abstract class JsonListing extends RemoteCommand {
  private static final int PAUSE_SECONDS = 2;
  private static final String CLEAR = "\u001b[H\u001b[2J";

  @Option(names = "--json", description = "Print one JSON object per line, with all fields.")
  private boolean json;

  @Option(names = "--watch", description = "Refresh every 2 seconds until Ctrl-C.")
  private boolean watch;

  protected abstract List<JsonNode> items(Server server);

  protected abstract Table table(List<JsonNode> items, Server server);

  /** For a listing that has a default limit: returns all items lazily, unless the user specified a limit. {@code --json} prints these items. */
  protected Optional<Stream<JsonNode>> unlimitedItems(Server server) {
    return Optional.empty();
  }

  /** Names the items in the message for an empty result. */
  protected String pluralNoun() {
    return "results";
  }

  protected final boolean isJson() {
    return json;
  }

  /** Of one item, a row for each field. */
  protected static Table fields(JsonNode item) {
    Table table = new Table("FIELD", "VALUE").wrapLastColumn();
    item.properties()
        .forEach(field -> table.row(field.getKey(), field.getValue().isValueNode() ? field.getValue().asText() : field.getValue().toString()));
    return table;
  }

  /** The exit status that what was shown stands for. */
  protected int status(List<JsonNode> items) {
    return DONE;
  }

  @Override
  protected final int run(Server server) {
    if (!watch) {
      return show(server, "");
    }
    Ansi ansi = command().commandLine().getColorScheme().ansi();
    do {
      try {
        show(server, ansi.enabled() ? CLEAR : "");
      } catch (CallFailed failed) {
        if (!failed.mayPass()) {
          throw failed;
        }
        err().println(failed.getMessage());
      }
    } while (isOutputTaken() && Server.pause(PAUSE_SECONDS));
    return DONE;
  }

  private int show(Server server, String before) {
    Optional<Stream<JsonNode>> unlimited = json ? unlimitedItems(server) : Optional.empty();
    if (unlimited.isPresent()) {
      out().print(before);
      unlimited.get().takeWhile(item -> isOutputTaken()).forEach(item -> out().println(Server.text(item)));
      return DONE;
    }
    List<JsonNode> items = items(server);
    out().print(before);
    if (json) {
      items.forEach(item -> out().println(Server.text(item)));
    } else {
      out().println(table(items, server).text(command().commandLine().getColorScheme().ansi()));
      if (items.isEmpty()) {
        err().println(SearchTerms.noneFound(pluralNoun(), command()));
      }
    }
    return status(items);
  }
}

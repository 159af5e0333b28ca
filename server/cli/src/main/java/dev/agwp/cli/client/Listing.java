package dev.agwp.cli.client;

import dev.agwp.cli.jobs.SearchTerms;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.AgwpException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;

/** A command that prints items as a table, or as one line of JSON each. */
public abstract class Listing<T> extends RemoteCommand {
  private static final int PAUSE_SECONDS = 2;
  private static final String CLEAR = "\u001b[H\u001b[2J";

  @Option(names = "--json", description = "Print one JSON object per line, with all fields.")
  private boolean json;

  @Option(names = "--watch", description = "Refresh every 2 seconds until Ctrl-C.")
  private boolean watch;

  protected abstract List<T> items(Server server);

  protected abstract Table table(List<T> items, Server server);

  /** For a listing that has a default limit: returns all items lazily, unless the user specified a limit. {@code --json} prints these items. */
  protected Optional<Stream<T>> unlimitedItems(Server server) {
    return Optional.empty();
  }

  /** Names the items in the message for an empty result. */
  protected String pluralNoun() {
    return "results";
  }

  protected final boolean isJson() {
    return json;
  }

  /** Returns a table with a row for each field of a model or JSON object. */
  protected static Table fields(Object item) {
    Table table = new Table("FIELD", "VALUE").wrapLastColumn();
    Json.tree(item).forEachEntry((name, value) -> table.row(name, value.isValueNode() ? value.asText() : value.toString()));
    return table;
  }

  /** Returns the exit status for the printed items. */
  protected int status(List<T> items) {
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
      } catch (AgwpException | CallFailed failure) {
        CallFailed failed = server.explain(failure);
        if (!failed.mayPass()) {
          throw failed;
        }
        err().println(failed.getMessage());
      }
    } while (isOutputTaken() && Server.pause(PAUSE_SECONDS));
    return DONE;
  }

  private int show(Server server, String prefix) {
    Optional<Stream<T>> unlimited = json ? unlimitedItems(server) : Optional.empty();
    if (unlimited.isPresent()) {
      out().print(prefix);
      unlimited.get().takeWhile(item -> isOutputTaken()).forEach(item -> out().println(Json.line(item)));
      return DONE;
    }
    List<T> items = items(server);
    out().print(prefix);
    if (json) {
      items.forEach(item -> out().println(Json.line(item)));
    } else {
      out().println(table(items, server).text(command().commandLine().getColorScheme().ansi()));
      if (items.isEmpty()) {
        err().println(SearchTerms.noneFound(pluralNoun(), command()));
      }
    }
    return status(items);
  }
}

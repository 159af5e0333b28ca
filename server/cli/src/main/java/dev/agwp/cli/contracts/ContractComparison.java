package dev.agwp.cli.contracts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.source.Background;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the changes of job types, payloads and results between two contracts, and the programs that each change breaks. */
final class ContractComparison {
  private final Document before;
  private final Document after;
  private final Function<Change, String> locations;

  private ContractComparison(ObjectNode stored, ContractFile file) {
    before = new Document(Contract.of(stored));
    after = new Document(Contract.of(file.document()));
    locations = file.locationsSince(stored);
  }

  /** Returns the changes, with the breaks first. If the comparison fails, returns one change that breaks {@link Party#UNKNOWN}. */
  static List<ContractChange> between(ObjectNode stored, ContractFile file) {
    try {
      // For its larger stack.
      return Background.start(() -> new ContractComparison(stored, file).changes()).get();
    } catch (IllegalArgumentException | StackOverflowError failure) {
      String cause = failure instanceof StackOverflowError ? "they are nested too deeply" : failure.getMessage();
      return List.of(new ContractChange(file.name(), "Could not compare the documents: " + cause + ".", List.of(Party.UNKNOWN), ""));
    }
  }

  /** Returns the name of a path in a sentence. */
  static String jobType(String path) {
    return path.equals("/") ? "jobs without a type" : "job type `" + path.replaceFirst("^/", "") + "`";
  }

  private List<ContractChange> changes() {
    List<String> oldPaths = paths(before);
    List<String> newPaths = paths(after);
    List<ContractChange> changes = new ArrayList<>();
    oldPaths.stream().filter(path -> !newPaths.contains(path)).forEach(path -> changes.add(
        change(new Change(Rule.OPERATION_REMOVED, "post " + path, "post " + path, ""), "Removed " + jobType(path), Party.PRODUCERS)));
    newPaths.stream().filter(path -> !oldPaths.contains(path)).forEach(path -> changes.add(
        change(new Change(Rule.OPERATION_ADDED, "post " + path, "", "post " + path), "Added " + jobType(path), Party.WORKERS)));
    Stream.of(Message.values()).forEach(message -> changes.addAll(changes(message, newPaths.stream().filter(oldPaths::contains).toList())));
    return changes.stream().distinct().sorted(Comparator.comparing(change -> change.breaks().isEmpty())).toList();
  }

  /** An undeclared result may be anything, so a new schema breaks its writers and a removed schema breaks its readers. */
  private List<ContractChange> changes(Message message, List<String> paths) {
    List<ContractChange> changes = new ArrayList<>();
    List<String> declaredInBoth = new ArrayList<>();
    for (String path : paths) {
      boolean was = !message.schema(before, path).isMissingNode();
      boolean is = !message.schema(after, path).isMissingNode();
      if (was && is) {
        declaredInBoth.add(path);
      } else if (was || is) {
        changes.add(change(new Change(is ? Rule.REQUEST_BODY_ADDED : Rule.REQUEST_BODY_REMOVED, message.place(path), "", ""),
            (is ? "Declared the " : "Removed the schema of the ") + message.word() + " of " + jobType(path),
            is ? message.writer() : message.reader()));
      }
    }
    if (!declaredInBoth.isEmpty()) {
      changes.addAll(new MessageComparison(message, before, after, declaredInBoth).changes(locations));
    }
    return changes;
  }

  private ContractChange change(Change change, String sentence, Party party) {
    return new ContractChange(locations.apply(change), sentence + ".", List.of(party), "");
  }

  private static List<String> paths(Document document) {
    return document.operations(Set.of()).values().stream().filter(operation -> operation.method().equals("post")).map(Document.Operation::path)
        .toList();
  }
}

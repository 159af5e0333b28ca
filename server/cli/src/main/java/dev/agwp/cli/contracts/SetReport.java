package dev.agwp.cli.contracts;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.Json;
import dev.agwp.spec.text.DisplayText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of {@code agwp queues contract set}.
 *
 * @param previous the revision that the file was compared with; 0 if the queue had no contract
 * @param revision the revision that the queue has now, as far as the command knows
 */
record SetReport(String queue, Outcome outcome, int previous, int revision, List<ContractChange> changes, Backlog backlog, Set<Approval> approvals) {
  enum Outcome { STORED, WOULD_STORE, UNCHANGED, REFUSED, CONFLICT }

  /** Returns the options that the change needs and the command lacks. */
  static List<Approval> missing(List<ContractChange> changes, Backlog backlog, Set<Approval> approvals) {
    return Stream.concat(broken(changes).stream().map(Approval::toBreak), Stream.of(Approval.FORCE).filter(force -> backlog.needsForce()))
        .filter(approval -> !approvals.contains(approval)).distinct().sorted().toList();
  }

  private static List<Party> broken(List<ContractChange> changes) {
    return changes.stream().flatMap(change -> change.breaks().stream()).distinct().sorted().toList();
  }

  boolean isSuccess() {
    return outcome != Outcome.REFUSED && outcome != Outcome.CONFLICT;
  }

  ObjectNode json() {
    ObjectNode json = Json.MAPPER.createObjectNode().put("queue", queue).put("outcome", outcome.name().toLowerCase(Locale.ROOT))
        .put("previous_revision", previous).put("revision", revision);
    ArrayNode listed = json.putArray("changes");
    for (ContractChange change : changes) {
      ArrayNode breaks = listed.addObject().put("location", change.location()).put("message", change.message()).putArray("breaks");
      change.breaks().forEach(party -> breaks.add(party.word()));
    }
    backlog.check().ifPresent(check -> json.set("check", Json.tree(check)));
    backlog.lines().forEach(json.putArray("backlog")::add);
    advice().forEach(json.putArray("advice")::add);
    missingOptions().forEach(json.putArray("missing_options")::add);
    return json;
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    changes.forEach(change -> lines.add(change.location() + ": " + effect(change.breaks()) + ": " + change.message()));
    lines.addAll(backlog.lines());
    lines.addAll(advice());
    lines.add(conclusion());
    return lines.stream().map(DisplayText::printable).toList();
  }

  private static String effect(List<Party> breaks) {
    return breaks.isEmpty() ? "harmless" : breaks.contains(Party.UNKNOWN) ? "needs review"
        : breaks.stream().map(Party::word).collect(Collectors.joining(" and ", "breaks old ", ""));
  }

  private List<String> missingOptions() {
    return missing(changes, backlog, approvals).stream().map(Approval::option).toList();
  }

  private List<String> advice() {
    if (outcome == Outcome.UNCHANGED || outcome == Outcome.CONFLICT) {
      return List.of();
    }
    List<String> advice = new ArrayList<>();
    List<Party> broken = broken(changes);
    if (previous == 0) {
      advice.add("This is the queue's first contract, so there is nothing to compare it with. Producers and workers must already follow it.");
    } else if (broken.isEmpty()) {
      advice.add("No program breaks. The contract goes first; producers and workers can follow in any order.");
    }
    broken.stream().filter(party -> !approvals.contains(Approval.toBreak(party)))
        .forEach(party -> advice.add(deployment(party) + ", then add " + Approval.toBreak(party).option() + "."));
    if (backlog.needsForce()) {
      advice.add((approvals.contains(Approval.FORCE) ? "" : "Let those jobs finish or cancel them, and update those schedules. ")
          + "With --force, jobs that do not fit stay queued, and schedules that do not fit stop running.");
    }
    if (outcome == Outcome.REFUSED) {
      changes.stream().map(ContractChange::advice).filter(line -> !line.isEmpty()).distinct().forEach(advice::add);
    }
    return advice;
  }

  private static String deployment(Party party) {
    return switch (party) {
      case WORKERS -> "First deploy workers that work with both contracts";
      case PRODUCERS -> "First deploy producers whose payloads fit both contracts";
      case READERS -> "First deploy readers that accept the results of both contracts";
      case UNKNOWN -> "Review the changes that could not be compared";
    };
  }

  private String conclusion() {
    return switch (outcome) {
      case STORED -> "Stored revision " + revision + " of the contract of " + queue + ".";
      case WOULD_STORE -> "Dry run: the contract of " + queue + " would be stored.";
      case UNCHANGED -> "The contract of " + queue + " is unchanged at revision " + revision + ".";
      case REFUSED -> "Refused: the change needs " + String.join(" and ", missingOptions()) + ". Nothing was stored.";
      case CONFLICT -> "Refused: someone else changed the contract of " + queue + " during this command. Nothing was stored. "
          + "Merge that change into your file, and run the command again.";
    };
  }
}

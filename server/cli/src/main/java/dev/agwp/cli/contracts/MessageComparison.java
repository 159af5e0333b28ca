package dev.agwp.cli.contracts;

import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Breaks;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.ContractDiff;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.report.Explanation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the payloads or the results of two contracts.
 *
 * <p>contract-diff protects the clients of an API, who write requests and read responses. A job's message has both old writers and old readers, so
 * it is compared twice: as a request and as a response.
 */
final class MessageComparison {
  private static final Pattern BODY = Pattern.compile("the (?:request body|200 response) of `POST (/[^`]*)`");
  private static final Pattern SIDE = Pattern.compile("\\b(?:request|response) (property|schema) `");
  private static final Pattern INLINE_PLACE = Pattern.compile("^post (/\\S*) (?:request|200)");
  private static final Pattern STEP = Pattern.compile("[.\\[ ]");
  /** These concern generated names, or result from comparing one message at a time. */
  private static final Pattern UNLISTED = Pattern.compile("generated-.*|(unused-)?schema-.*|protobuf-.*");
  private static final Set<Rule> REMOVALS = Set.of(Rule.REQUEST_PROPERTY_REMOVED, Rule.RESPONSE_PROPERTY_REMOVED);
  private static final Set<Rule> HARMLESS_ADDITIONS = Set.of(Rule.REQUEST_PROPERTY_ADDED, Rule.RESPONSE_PROPERTY_ADDED);
  private static final Set<Rule> ADDITIONS = Set.of(Rule.REQUEST_PROPERTY_ADDED, Rule.REQUEST_REQUIRED_PROPERTY_ADDED, Rule.RESPONSE_PROPERTY_ADDED,
      Rule.RESPONSE_FORBIDDEN_PROPERTY_ADDED);
  /** The server asserts this format, which contract-diff treats as an annotation. */
  private static final String DECIMAL = "decimal";

  private final Message message;
  private final List<Change> reversed;
  /** By the place and the values of the change. */
  private final Map<List<String>, List<Finding>> findings = new LinkedHashMap<>();

  /** A change as one of the two comparisons reports it. */
  private record Finding(Change change, String sentence, Optional<Party> breaks) {}

  /** Compares the message of the given paths, for which both documents must declare a schema. */
  MessageComparison(Message message, Document before, Document after, List<String> paths) {
    this.message = message;
    reversed = ContractDiff.between(ComparedDocument.of(after, paths, message, message), ComparedDocument.of(before, paths, message, message));
    for (Message position : Stream.concat(Stream.of(message), Stream.of(Message.values())).distinct().toList()) {
      compare(ComparedDocument.of(before, paths, message, position), ComparedDocument.of(after, paths, message, position),
          position == Message.PAYLOAD);
    }
  }

  List<ContractChange> changes(Function<Change, String> locations) {
    return findings.values().stream().map(same -> {
      Finding first = same.stream().min(Comparator.comparing(finding -> finding.breaks().isEmpty())).orElseThrow();
      return new ContractChange(locations.apply(first.change()), first.sentence(),
          same.stream().flatMap(finding -> finding.breaks().stream()).distinct().sorted().toList(), advice(first.change()));
    }).toList();
  }

  private void compare(Contract before, Contract after, boolean asRequest) {
    Function<Change, Explanation> explain = Explanation.between(before, after);
    Set<String> restricted = asRequest && message == Message.PAYLOAD ? restrictedPlaces(before, after) : Set.of();
    for (Change found : ContractDiff.between(before, after)) {
      if (!UNLISTED.matcher(found.rule().id()).matches()) {
        Change reported = withDecimalFormat(found, asRequest);
        Change change = new Change(reported.rule(), originalPlace(reported.place()), reported.before(), reported.after());
        String sentence = (inJobTerms(explain.apply(reported).sentence()) + " " + reported.detail()).strip();
        Finding finding = found.rule() == Rule.REQUEST_PROPERTY_ADDED && restricted.contains(found.place())
            ? new Finding(change, sentence + " The old contract allowed other values under this name.", Optional.of(Party.PRODUCERS))
            : new Finding(change, sentence, broken(change, asRequest));
        findings.computeIfAbsent(identity(change), key -> new ArrayList<>()).add(finding);
      }
    }
  }

  /** Returns the places that reject values which were valid. A field that is new in an open object can be one of them. */
  private static Set<String> restrictedPlaces(Contract before, Contract after) {
    return ContractDiff.between(ComparedDocument.withSchemaForOtherFields(before), ComparedDocument.withSchemaForOtherFields(after)).stream()
        .filter(change -> change.rule().breaks().contains(Breaks.OLD_CLIENTS))
        .flatMap(change -> Stream.concat(Stream.of(change.place()), enclosingPlaces(change.place()))).collect(Collectors.toSet());
  }

  /** For {@code Charge.lines[].price}, returns {@code Charge}, {@code Charge.lines} and {@code Charge.lines[]}. */
  private static Stream<String> enclosingPlaces(String place) {
    return STEP.matcher(place).results().map(step -> place.substring(0, step.start()));
  }

  /** The two comparisons can show different values for the same change of {@code additionalProperties}. */
  private static List<String> identity(Change change) {
    return change.rule().id().matches("(request|response)-(opened|closed)") ? List.of(change.place())
        : List.of(change.place(), change.before(), change.after());
  }

  private static Change withDecimalFormat(Change change, boolean asRequest) {
    if (change.rule() != Rule.DESCRIPTION_CHANGED || !List.of(change.before(), change.after()).contains(DECIMAL)) {
      return change;
    }
    boolean isAdded = change.after().equals(DECIMAL);
    Rule rule = asRequest ? (isAdded ? Rule.REQUEST_FORMAT_CHANGED : Rule.REQUEST_FORMAT_WIDENED)
        : (isAdded ? Rule.RESPONSE_FORMAT_NARROWED : Rule.RESPONSE_FORMAT_CHANGED);
    return new Change(rule, change.place(), change.before(), change.after());
  }

  private Optional<Party> broken(Change change, boolean asRequest) {
    if (change.rule() == Rule.NOT_COMPARED) {
      return Optional.of(Party.UNKNOWN);
    }
    if (message == Message.PAYLOAD && closesObject(change)) {
      return Optional.of(Party.PRODUCERS);
    }
    Party party = asRequest ? message.writer() : message.reader();
    boolean isHarmless = !change.rule().breaks().contains(Breaks.OLD_CLIENTS) || (party == Party.WORKERS && workersTolerate(change));
    return isHarmless ? Optional.empty() : Optional.of(party);
  }

  /** Whether a payload object lost the {@code additionalProperties} that kept it open. */
  private static boolean closesObject(Change change) {
    return (change.rule() == Rule.RESPONSE_CLOSED && !change.before().isEmpty())
        || (change.rule() == Rule.REQUEST_LIMIT_LOOSENED && change.place().endsWith(".*") && change.before().startsWith("values "));
  }

  /** Workers do not miss an optional payload field, and may still return a field that an open result no longer declares. */
  private boolean workersTolerate(Change change) {
    if (REMOVALS.contains(change.rule())) {
      return reversed.stream().anyMatch(undone -> HARMLESS_ADDITIONS.contains(undone.rule()) && undone.place().equals(change.place()));
    }
    return change.rule() == Rule.DEFAULT_CHANGED || change.rule() == Rule.DEFAULT_REMOVED;
  }

  private String advice(Change change) {
    if (REMOVALS.contains(change.rule())) {
      return siblings(change, ADDITIONS).findFirst().map(added -> renameAdvice(field(change), field(added))).orElse("");
    }
    boolean isNewRequired = change.rule() == Rule.REQUEST_REQUIRED_PROPERTY_ADDED && message == Message.PAYLOAD;
    return isNewRequired && siblings(change, REMOVALS).findAny().isEmpty()
        ? "Producers cannot send `" + field(change) + "` until the contract declares it: add it as optional, deploy the producers, then require it."
        : "";
  }

  private static String renameAdvice(String from, String to) {
    return "To rename `" + from + "` safely, add `" + to + "` as optional, migrate all programs to it, then remove `" + from + "`.";
  }

  /** Returns the changes of other fields of the same object. A field of the same type comes first. */
  private Stream<Change> siblings(Change change, Set<Rule> rules) {
    return findings.values().stream().map(same -> same.get(0).change())
        .filter(other -> rules.contains(other.rule()) && owner(other).equals(owner(change)))
        .sorted(Comparator.comparing(other -> !other.after().equals(change.before())));
  }

  private static String owner(Change change) {
    return change.place().substring(0, change.place().lastIndexOf('.') + 1);
  }

  private static String field(Change change) {
    return change.place().substring(owner(change).length());
  }

  private String originalPlace(String place) {
    return INLINE_PLACE.matcher(place).replaceFirst(body -> Matcher.quoteReplacement(message.place(body.group(1))));
  }

  private String inJobTerms(String sentence) {
    String withBodies = BODY.matcher(sentence)
        .replaceAll(body -> Matcher.quoteReplacement("the " + message.word() + " of " + ContractComparison.jobType(body.group(1))));
    return SIDE.matcher(withBodies).replaceAll(message.word() + " $1 `");
  }
}

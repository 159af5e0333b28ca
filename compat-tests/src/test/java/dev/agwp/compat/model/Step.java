package dev.agwp.compat.model;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One step of a behaviour of a model: what happened, and what it left.
 *
 * @param on the path that the call names; empty for none
 * @param of the token that the call carries, 0 for none; of some calls the number of a request or of a change
 * @param state all variables after it, as TLC prints them
 */
public record Step(String by, String call, String on, long of, String answer, String state) {
  /** What TLC prints of a state, in a behaviour that it writes to a file as in a counterexample. */
  private static final Pattern STATE = Pattern.compile("(?m)^(?:STATE_|State )\\d+(.*?)(?=^$)", Pattern.DOTALL);
  private static final Pattern RECORD = Pattern.compile("\\[[^]]*]");
  private static final Pattern FIELD = Pattern.compile("(\\w+) \\|-> (?:\"([^\"]*)\"|(\\w+))");

  public static List<Step> all(String printed) {
    return STATE.matcher(printed).results().map(MatchResult::group).map(Step::of).toList();
  }

  private static Step of(String state) {
    Map<String, String> last = records("last", state).get(0);
    return new Step(last.get("by"), last.get("call"), last.getOrDefault("on", ""), Long.parseLong(last.get("of")), last.get("answer"), state);
  }

  /** Of a variable that is a sequence of records. */
  public List<Map<String, String>> rows(String variable) {
    return records(variable, state);
  }

  /** Of any variable, as TLC prints it. */
  public String value(String variable) {
    return state.split("/\\\\ " + variable + " = ")[1].split("\n/\\\\ ")[0].strip();
  }

  /** Of the job, in the model of claims. */
  Map<String, String> row() {
    return rows("job").get(0);
  }

  private static List<Map<String, String>> records(String variable, String state) {
    String value = state.split("/\\\\ " + variable + " = ")[1].split("\n/\\\\ ")[0];
    return RECORD.matcher(value).results().map(record -> FIELD.matcher(record.group()).results()
        .collect(Collectors.toMap(field -> field.group(1), field -> field.group(2) == null ? field.group(3) : field.group(2)))).toList();
  }

  /** Whether the server ends the job by itself now, within a second. */
  boolean isToBeSettled() {
    Map<String, String> row = row();
    return row.get("lease").equals("ran out") && Integer.parseInt(row.get("used")) >= Integer.parseInt(row.get("max"));
  }

  @Override
  public String toString() {
    return by + ": " + call + (on.isEmpty() ? "" : " " + on) + (of == 0 ? "" : " " + number() + " " + of) + " -> " + answer;
  }

  private String number() {
    return switch (call) {
      case "claim", "acquire" -> "as request";
      case "integrate again" -> "as change";
      // In the model of integrations, which has no tokens.
      default -> !state.contains("base |->") ? "with token" : call.equals("integrate") ? "on base" : "of change";
    };
  }
}

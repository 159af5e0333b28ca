package dev.agwp.compat.faults.history;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** The content of a signalJob call, which the history keeps in {@link Call#said}. */
public record SignalRequest(String name, String value) {
  public static SignalRequest of(Call signal) {
    String[] fields = signal.said().split(" ", -1);
    return new SignalRequest(fields[0], fields[1]);
  }

  /** Returns the form that {@link #of} parses. */
  public String describe() {
    return name + " " + value;
  }

  /** Returns the value as it is sent. */
  public ObjectNode json() {
    return History.JSON.createObjectNode().put("v", value);
  }
}

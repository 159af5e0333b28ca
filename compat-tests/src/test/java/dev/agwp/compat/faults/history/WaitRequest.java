package dev.agwp.compat.faults.history;

/** The content of a waitInStep call, which the history keeps in {@link Call#said}. Every name but {@link #SLEEP} is that of a signal. */
public record WaitRequest(String name, long durationMs) {
  public static final String SLEEP = "sleep";

  static WaitRequest of(Call wait) {
    String[] fields = wait.said().split(" ", -1);
    return new WaitRequest(fields[0], Long.parseLong(fields[1]));
  }

  /** Returns the form that {@link #of} parses. */
  public String describe() {
    return name + " " + durationMs;
  }

  public boolean isSleep() {
    return name.equals(SLEEP);
  }
}

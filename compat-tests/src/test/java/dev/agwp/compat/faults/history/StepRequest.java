package dev.agwp.compat.faults.history;

/**
 * The content of a saveStep call, which the history keeps in {@link Call#said}. The name determines whether the step has children and waits.
 *
 * @param value differs between requests, so that a response shows which request was stored
 */
public record StepRequest(String name, int revision, String value) {
  /** A step without children. */
  public static final String CURSOR = "cursor";
  /** A step with children that the job does not wait for. */
  public static final String SPAWN = "spawn";
  /** A step with children that the job waits for. Its revision is always 0. */
  public static final String WAIT = "wait";
  private static final int CHILDREN = 2;

  static StepRequest of(Call save) {
    String[] fields = save.said().split(" ", -1);
    return new StepRequest(fields[0], Integer.parseInt(fields[1]), fields[2]);
  }

  /** Returns the form that {@link #of} parses. */
  public String describe() {
    return name + " " + revision + " " + value;
  }

  public boolean waits() {
    return name.equals(WAIT);
  }

  public int childCount() {
    return name.equals(CURSOR) ? 0 : CHILDREN;
  }

  /** Returns the only label of a child, which identifies the child within its parent. */
  public String childLabel(int position) {
    return "child=" + name + "." + position;
  }
}

package dev.agwp.cli.doctor;

/**
 * One line of {@code doctor}.
 *
 * @param level {@code ok}, {@code warning}, or {@code fault} if something does not work
 * @param found the observation and, for a problem, its remedy
 */
public record Finding(String level, String check, String found) {
  public static Finding ok(String check, String found) {
    return new Finding("ok", check, found);
  }

  public static Finding warning(String check, String found) {
    return new Finding("warning", check, found);
  }

  public static Finding fault(String check, String found) {
    return new Finding("fault", check, found);
  }
}

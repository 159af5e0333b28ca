package dev.agwp.spec.text;

import java.io.Console;
import java.util.function.IntSupplier;

/** The width of the process's standard output. */
public final class Terminal {
  /** Output for a pipe or file is not wrapped, so that grep finds whole messages. */
  public static final int UNLIMITED_WIDTH = Integer.MAX_VALUE;

  private Terminal() {}

  /** The COLUMNS variable overrides the terminal's width, which the caller detects. */
  public static int width(IntSupplier detected) {
    String columns = System.getenv().getOrDefault("COLUMNS", "");
    if (columns.matches("[1-9]\\d{0,8}")) {
      return Integer.parseInt(columns);
    }
    return isTerminal() ? detected.getAsInt() : UNLIMITED_WIDTH;
  }

  /** Java 22 can return a console for a pipe, and adds Console.isTerminal to detect that. */
  @SuppressWarnings("SystemConsoleNull")
  public static boolean isTerminal() {
    Console console = System.console();
    try {
      return console != null && (boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException beforeJava22) {
      return true;
    }
  }
}

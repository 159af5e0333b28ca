package dev.agwp.sdk.worker.process;

import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.spec.text.LocaleCharset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Sets variables whose values the locale cannot encode. Java encodes the environment of a child process in the locale's charset and writes
 * {@code ?} for every other character. Such variables therefore reach a shell as one line of UTF-8 on standard input. The shell exports them and
 * replaces itself with the command, which reads the rest of the input.
 */
@NullMarked
public final class Utf8Environment {
  /** Status 75 retries the job. The first argument is a line break, which the line itself cannot contain. */
  private static final String SCRIPT = "IFS= read -r agwp_line && eval \"$agwp_line\" || exit 75; shift; exec \"$@\"";

  private final String exports;

  /** Takes those of the variables that the locale cannot encode. */
  public Utf8Environment(Map<String, String> variables) {
    exports = variables.entrySet().stream().filter(variable -> LocaleCharset.wouldDamage(variable.getValue()))
        .map(variable -> variable.getKey() + "=" + quoted(variable.getValue())).collect(Collectors.joining(" "));
  }

  /** The words that precede the command; none if the locale can encode every variable. */
  public List<String> launcher() {
    return exports.isEmpty() ? List.of() : List.of("/bin/sh", "-c", SCRIPT, "sh", "\n");
  }

  /** The bytes that precede the command's standard input. */
  public byte[] launcherInput() {
    return exports.isEmpty() ? new byte[0] : ("export " + exports + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private static String quoted(String value) {
    return "'" + value.replace("'", "'\\''").replace("\n", "'\"$1\"'") + "'";
  }
}

package dev.agwp.spec;

import dev.agwp.testing.PromisedNames;
import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The environment variables that the server, its deployment files, the commands and the Java SDK read or set. */
final class PromisedVariablesTest {
  /** A whole string literal, the default of an option or an expansion, so that a mention in a help text does not count. */
  private static final Pattern VARIABLE = Pattern.compile("(?m)(?:\"|env:|\\$\\{?)((?:AGWP|CONTRACT_DIFF)_[A-Z_]+|TRACEPARENT)(?:[\":}]|$)");
  private static final Pattern PRODUCT_FILE =
      Pattern.compile("(spec|server|sdk-java)/src/main/.*\\.java|server/deploy/(.*\\.service|compose\\.yaml)|spec/contract-diff/.*\\.sh");

  @Test
  void environment_variables_keep_their_names() throws IOException {
    Set<String> variables = Repository.files().stream().filter(file -> PRODUCT_FILE.matcher(file.toString()).matches())
        .flatMap(file -> VARIABLE.matcher(Repository.read(file)).results()).map(match -> match.group(1)).collect(Collectors.toSet());

    PromisedNames.assertListed("variables", variables);
  }
}

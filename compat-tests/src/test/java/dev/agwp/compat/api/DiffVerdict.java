package dev.agwp.compat.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.agwp.spec.diff.Breaks;
import dev.agwp.spec.diff.gate.ContractDiffCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the command contract-diff reports for a pair.
 *
 * @param rules the ids of all reported rules
 * @param breaks the kinds of break of the changes that are errors
 */
record DiffVerdict(boolean fails, List<String> rules, List<Breaks> breaks) {
  private static final JsonMapper JSON = new JsonMapper();

  static DiffVerdict of(DocumentPair pair, List<String> options, Path scratch) throws IOException {
    Files.writeString(scratch.resolve("old.json"), pair.before());
    Files.writeString(scratch.resolve("new.json"), pair.after());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    String[] arguments = Stream.concat(Stream.of("old.json", "new.json", "--format=json"), options.stream()).toArray(String[]::new);
    int status = ContractDiffCommand.execute(scratch, InputStream.nullInputStream(), new PrintStream(out, true, UTF_8),
        new PrintStream(err, true, UTF_8), arguments);
    if (status > 1) {
      throw new IllegalStateException("contract-diff could not compare " + pair + ": " + err.toString(UTF_8));
    }
    JsonNode changes = JSON.readTree(out.toByteArray()).get("changes");
    return new DiffVerdict(status == 1, changes.valueStream().map(change -> change.get("rule").asText()).toList(),
        changes.valueStream().filter(change -> change.get("severity").asText().equals("error")).flatMap(change -> change.get("breaks").valueStream())
            .map(kind -> Breaks.of(kind.asText())).distinct().sorted().toList());
  }

  @Override
  public String toString() {
    return !fails ? "passes" : breaks.isEmpty() ? "fails" : "fails: " + Breaks.list(breaks);
  }
}

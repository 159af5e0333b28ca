package dev.agwp.spec.diff;

import dev.agwp.spec.Contract;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares each revision of public documents with the one before, and counts the false alarms in a labelled sample of the breaks. */
final class Histories {
  private static final int REVISIONS = 50;
  private static final int SAMPLE = 300;
  /** A sample that was used to mend faults flatters the tool: draw the next with another seed. */
  private static final String SEED = "2";

  private static final Set<Rule> TESTED_BY_GENERATORS =
      Set.of(Rule.GENERATED_SIGNATURE_CHANGED, Rule.GENERATED_TYPE_CHANGED, Rule.GENERATED_MEMBER_REMOVED);

  boolean check(Path clones) throws IOException {
    // Ordered by a hash, so that the last are a random sample.
    List<String> breaks = Measure.table("public-documents.csv").parallelStream()
        .flatMap(row -> breaks(Measure.cloneOf(clones, row[0]), row[1], row[2]).stream())
        .map(line -> UUID.nameUUIDFromBytes((SEED + line).getBytes(StandardCharsets.UTF_8)).toString().substring(0, 8) + "\t" + line)
        .sorted().toList();
    Path all = Files.write(Measure.output("breaks.tsv"), breaks);
    Map<String, String> labels = new HashMap<>();
    Measure.table("labelled-breaks.csv").forEach(row -> Stream.of(row[1].split(" ")).forEach(id -> labels.put(id, row[0])));
    Map<String, Long> counts = breaks.stream().skip(Math.max(0, breaks.size() - SAMPLE))
        .collect(Collectors.groupingBy(line -> labels.getOrDefault(line.split("\t")[0], "unlabelled"), Collectors.counting()));
    System.out.println(breaks.size() + " breaks in " + all + "; the last " + SAMPLE + ": " + counts);
    return !counts.containsKey("unlabelled");
  }

  /** Goes back from a commit until enough revisions are compared. One that is refused is printed and passed over. */
  private static List<String> breaks(Path clone, String newest, String file) {
    List<String> breaks = new ArrayList<>();
    Iterator<String> commits =
        Command.run(clone, List.of("git", "log", "--first-parent", "--diff-filter=AM", "-s", "--format=%H", newest, "--", file))
            .orThrow().lines().map(commit -> commit.substring(0, 12)).iterator();
    String newer = commits.next();
    Contract after = read(clone, newer, file);
    int compared = 0;
    while (compared < REVISIONS && commits.hasNext()) {
      String older = commits.next();
      try {
        Contract before = read(clone, older, file);
        String pair = String.join("\t", clone.getFileName().toString(), file, older, newer);
        ContractDiff.between(before, after).stream().filter(change -> change.rule().isBreaking() && !TESTED_BY_GENERATORS.contains(change.rule()))
            .forEach(change -> breaks.add(String.join("\t", pair, change.rule().id(), change.place(), change.before(), change.after())));
        after = before;
        newer = older;
        compared++;
      } catch (IllegalArgumentException refused) {
        System.out.println("Refused " + older + ":" + file + ": " + refused.getMessage());
      }
    }
    System.out.println(file + ": " + compared + " revisions, " + breaks.size() + " breaks");
    return breaks;
  }

  private static Contract read(Path clone, String commit, String file) {
    return Contract.parse(Command.run(clone, List.of("git", "show", commit + ":" + file)).orThrow());
  }
}

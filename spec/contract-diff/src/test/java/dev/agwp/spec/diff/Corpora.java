package dev.agwp.spec.diff;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What oasdiff and openapi-diff call breaking among their own test documents, we do too, or corpus-differences.csv says why not. */
final class Corpora {
  private static final Pattern DOCUMENT = Pattern.compile("\"(?:\\.\\./)*([\\w./-]+\\.(?:ya?ml|json))\"");

  private final Set<String> notFound = new TreeSet<>();

  private record Pair(Path before, Path after) {}

  boolean check(Path clones) throws IOException {
    Path oasdiff = Measure.cloneOf(clones, "oasdiff/oasdiff");
    compare(DiffTool.OASDIFF, oasdiff, oasdiff.resolve("data"));
    Path openApiDiff = Measure.cloneOf(clones, "OpenAPITools/openapi-diff").resolve("core/src/test");
    compare(DiffTool.OPENAPI_DIFF, openApiDiff, openApiDiff.resolve("resources"));
    Set<String> explained = Measure.table("corpus-differences.csv").stream().map(row -> row[0]).collect(Collectors.toSet());
    notFound.stream().filter(pair -> !explained.contains(pair)).forEach(pair -> System.out.println("Without a reason: " + pair));
    explained.stream().filter(pair -> !notFound.contains(pair)).forEach(pair -> System.out.println("Needs no reason any more: " + pair));
    return notFound.equals(explained);
  }

  private void compare(DiffTool tool, Path tests, Path data) throws IOException {
    Set<Pair> pairs = pairs(files(tests), files(data));
    // One at a time: in parallel, the results of openapi-diff vary.
    List<Pair> breaking = pairs.stream().filter(pair -> verdict(tool, pair).equals("found")).toList();
    Map<String, Integer> counts = new TreeMap<>();
    for (Pair pair : breaking) {
      String ours = verdict(DiffTool.CONTRACT_DIFF, pair);
      counts.merge(ours, 1, Integer::sum);
      if (!ours.equals("found")) {
        notFound.add(tool + " " + ours + " " + data.relativize(pair.before()) + " " + data.relativize(pair.after()));
      }
    }
    System.out.println(tool + " calls " + breaking.size() + " of " + pairs.size() + " comparisons breaking; contract-diff: " + counts);
  }

  private static String verdict(DiffTool tool, Pair pair) {
    try {
      return tool.seesABreak(pair.before(), pair.after()) ? "found" : "passed";
    } catch (IllegalArgumentException refused) {
      return "refused";
    }
  }

  /** In both directions: each base with its revision, and the first document that a Go test or a Java test class names with each other one. */
  private static Set<Pair> pairs(List<Path> sources, List<Path> documents) {
    Set<Pair> pairs = new HashSet<>();
    documents.forEach(base -> pairs.add(new Pair(base, base.resolveSibling(base.getFileName().toString().replace("base", "revision")))));
    sources.stream().filter(file -> file.toString().matches(".*(_test\\.go|Test\\.java)"))
        .flatMap(file -> Stream.of(Measure.text(file).split("\nfunc ")))
        .map(test -> DOCUMENT.matcher(test).results().map(name -> name.group(1)).toList()).filter(names -> names.size() > 1)
        .forEach(names -> documents.stream().filter(file -> file.endsWith(names.get(0))).forEach(first -> {
          String folder = first.toString().substring(0, first.toString().length() - names.get(0).length());
          names.forEach(name -> pairs.add(new Pair(first, Path.of(folder + name))));
        }));
    pairs.removeIf(pair -> pair.before().equals(pair.after()) || !documents.contains(pair.after()));
    List.copyOf(pairs).forEach(pair -> pairs.add(new Pair(pair.after(), pair.before())));
    return pairs;
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}

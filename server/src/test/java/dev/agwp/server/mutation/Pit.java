package dev.agwp.server.mutation;

import static java.util.stream.Collectors.joining;

import dev.agwp.server.testing.TestPostgresql;
import dev.agwp.testing.Command;
import dev.agwp.testing.Scratch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * One run of PIT.
 *
 * @param database that tests of every database take
 * @param tests as {@code --tests}
 * @param seconds as {@code --seconds}
 */
record Pit(String database, Pattern tests, int seconds) {
  /** Beside the time that the test took before. A busy machine must not pass for a change that was noticed. */
  private static final int TEST_MS_MORE = 30_000;
  /** One more than there are cores, since tests also wait. */
  private static final int THREADS = Runtime.getRuntime().availableProcessors() + 1;
  /**
   * Those that PIT makes unless it is told otherwise, but for returning null: that is a third of all, and tells little more than that a line is run.
   */
  private static final String CHANGES = "CONDITIONALS_BOUNDARY,NEGATE_CONDITIONALS,VOID_METHOD_CALLS,MATH,INCREMENTS,INVERT_NEGS,"
      + "EMPTY_RETURNS,FALSE_RETURNS,TRUE_RETURNS,PRIMITIVE_RETURNS";
  private static final String OF_TESTS = "-XX:TieredStopAtLevel=1,-XX:+UseSerialGC,-XX:ReservedCodeCacheSize=240m,-Xmx1g";

  /**
   * The mutants of each class.
   *
   * @param wanted the lines of {@link LikeliestFirst#WANTED}; other changes come back as NO_COVERAGE
   */
  Map<String, List<Mutant>> run(List<String> classes, List<String> wanted, List<String> testClasses) throws IOException {
    Path folder = Files.createTempDirectory(Files.createDirectories(Path.of("target/mutation")), classes.get(0) + "-");
    System.err.printf("PIT takes %d classes on %s; its log and its pages are in server/%s%n", classes.size(), database, folder);
    // PIT kills the JVMs of the tests, so what they need is made and removed here.
    Path scratch = Scratch.folder("agwp-mutation");
    try {
      String classPath = System.getProperty("java.class.path");
      ProcessBuilder pit = new ProcessBuilder(Command.java("-D" + LikeliestFirst.WANTED + "=" + Files.write(folder.resolve("wanted"), wanted),
          "-D" + LikeliestFirst.SECONDS + "=" + seconds, "-cp", classPath, SharedJvms.class.getName(),
          "--classPath", classPath.replace(File.pathSeparator, ","),
          "--targetClasses", classes.stream().map(name -> Slice.PACKAGE + name).map(name -> name + "," + name + "$*").collect(joining(",")),
          "--targetTests", testClasses.stream().map(name -> Slice.PACKAGE + name.replace("*", "*Test")).collect(joining(",")),
          "--jvmArgs", String.join(",", OF_TESTS, "-Ddatabase=" + database, "-D" + Scratch.WITHIN + "=" + scratch,
              "-D" + TestPostgresql.PORT + "=" + TestPostgresql.port()),
          "--timeoutConst", String.valueOf(TEST_MS_MORE), "--threads", String.valueOf(THREADS), "--mutators", CHANGES,
          "--failWhenNoMutations=false", "--sourceDirs", "src/main/java", "--reportDir", folder.toString(), "--outputFormats", "XML,HTML"));
      pit.environment().put(EachMethod.TESTS, tests.pattern());
      pit.environment().put(EachMethod.UNCHANGED, folder.resolve("fails-without-a-change").toAbsolutePath().toString());
      if (Command.run(pit.redirectOutput(folder.resolve("log").toFile())).status() != 0) {
        throw new IllegalStateException("PIT failed, see server/" + folder.resolve("log"));
      }
    } finally {
      Scratch.delete(scratch);
    }
    // It writes no report where there was nothing to change.
    return Files.exists(folder.resolve("mutations.xml")) ? read(folder.resolve("mutations.xml")) : Map.of();
  }

  /** The name by which slices know a class, or the one that it stands in. */
  static String nameOf(String binaryName) {
    return binaryName.substring(Slice.PACKAGE.length()).replaceAll("\\$.*", "");
  }

  private static Map<String, List<Mutant>> read(Path report) throws IOException {
    Map<String, List<Mutant>> mutants = new HashMap<>();
    NodeList all = mutations(report);
    for (int i = 0; i < all.getLength(); i++) {
      Element mutation = (Element) all.item(i);
      String name = nameOf(text(mutation, "mutatedClass"));
      int number = Integer.parseInt(text(mutation, "lineNumber"));
      String line = Files.readAllLines(Slice.source("main", name)).stream().skip(number - 1).findFirst().orElse("").strip();
      String id = Mutant.id(number, text(mutation, "mutatedMethod"), Integer.parseInt(text(mutation, "index")), text(mutation, "mutator"));
      String test = text(mutation, "killingTest").replace(Slice.PACKAGE, "");
      mutants.computeIfAbsent(name, first -> new ArrayList<>())
          .add(new Mutant(id, number, line, text(mutation, "description"), mutation.getAttribute("status"), test));
    }
    return mutants;
  }

  private static NodeList mutations(Path report) throws IOException {
    try {
      return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report.toFile()).getElementsByTagName("mutation");
    } catch (ParserConfigurationException | SAXException unreadable) {
      throw new IOException(report + " is no report of PIT", unreadable);
    }
  }

  private static String text(Element mutation, String name) {
    return mutation.getElementsByTagName(name).item(0).getTextContent();
  }
}

package dev.agwp.server.mutation;

import static java.util.stream.Collectors.joining;

import dev.agwp.testing.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** One run of PIT, which must be on the class path: the profile {@code mutation} puts it there. */
final class Pit {
  private static final String MAIN = "org.pitest.mutationtest.commandline.MutationCoverageReport";
  /** Beside the time that the test took before. A busy machine must not pass for a change that was noticed. */
  private static final int TEST_MS_MORE = 20_000;
  private static final String OF_TESTS = "-XX:TieredStopAtLevel=1,-XX:+UseSerialGC,-XX:ReservedCodeCacheSize=240m,-Ddatabase=sqlite,"
      + "-Dwithout.postgresql=true,-Djunit.jupiter.execution.parallel.enabled=false";

  private Pit() {}

  /** The mutants of each class. @param folder for the log of PIT and its report */
  static Map<String, List<Mutant>> run(List<String> classes, Slice slice, Path folder) throws IOException {
    Files.createDirectories(folder);
    String classPath = System.getProperty("java.class.path");
    List<String> command = new ArrayList<>(Command.java("-cp", classPath, MAIN, "--classPath", classPath.replace(File.pathSeparator, ","),
        "--targetClasses", classes.stream().map(name -> Slice.PACKAGE + name).map(name -> name + "," + name + "$*").collect(joining(",")),
        "--targetTests", slice.tests().stream().map(name -> Slice.PACKAGE + name).collect(joining(",")),
        "--sourceDirs", "src/main/java", "--excludedGroups", "thorough",
        "--jvmArgs", OF_TESTS, "--timeoutConst", String.valueOf(TEST_MS_MORE), "--threads",
        String.valueOf(Runtime.getRuntime().availableProcessors()),
        "--reportDir", folder.toString(), "--outputFormats", "XML,HTML"));
    if (!slice.methods().isEmpty()) {
      command.addAll(List.of("--includedTestMethods", String.join(",", slice.methods())));
    }
    if (Command.run(new ProcessBuilder(command).redirectOutput(folder.resolve("log").toFile())).status() != 0) {
      throw new IllegalStateException("PIT failed, see server/" + folder.resolve("log"));
    }
    return read(folder.resolve("mutations.xml"));
  }

  private static Map<String, List<Mutant>> read(Path report) throws IOException {
    Map<String, List<Mutant>> mutants = new HashMap<>();
    NodeList all = mutations(report);
    for (int i = 0; i < all.getLength(); i++) {
      Element mutation = (Element) all.item(i);
      String name = text(mutation, "mutatedClass").substring(Slice.PACKAGE.length()).replaceAll("\\$.*", "");
      int number = Integer.parseInt(text(mutation, "lineNumber"));
      String line = Files.readAllLines(Slice.source("main", name)).get(number - 1).strip();
      mutants.computeIfAbsent(name, first -> new ArrayList<>())
          .add(new Mutant(number, line, text(mutation, "description"), mutation.getAttribute("status")));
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

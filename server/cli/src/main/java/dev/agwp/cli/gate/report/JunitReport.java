package dev.agwp.cli.gate.report;

import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.RequiredChecks;
import dev.agwp.checks.file.Selection;
import dev.agwp.checks.run.TestCase;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** A gate's result in JUnit XML, with one test case per check, and a further suite with the tests of each check that has JUnit files. */
public final class JunitReport {
  private JunitReport() {}

  public static String of(CommitResult result) {
    StringWriter text = new StringWriter();
    try {
      XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
      xml.writeStartDocument("UTF-8", "1.0");
      xml.writeStartElement("testsuites");
      for (int i = 0; i < result.results().size(); i++) {
        writeGate(xml, result.required().toRun().get(i), result.results().get(i));
      }
      Map<Check, String> notRun = new LinkedHashMap<>(result.required().notRun());
      result.last().selection().ifPresent(selection -> selection.omitted().forEach(check -> notRun.put(check, Selection.OMITTED)));
      writeNotRun(xml, notRun);
      xml.writeEndDocument();
      xml.close();
    } catch (XMLStreamException impossible) {
      throw new IllegalStateException(impossible);
    }
    // XML forbids these two characters, and they are not control characters that the log filter removes.
    return text.toString().replaceAll("[\\x{FFFE}\\x{FFFF}]", "?") + "\n";
  }

  private static void writeGate(XMLStreamWriter xml, RequiredChecks.Gate gate, GateResult result) throws XMLStreamException {
    xml.writeStartElement("testsuite");
    // CI services compare a suite with the one of the same name on the target branch.
    xml.writeAttribute("name", gate.selection().isPresent() ? "agwp gate, partial run" : gate.qualify("agwp gate"));
    xml.writeAttribute("tests", String.valueOf(result.checks().size()));
    xml.writeAttribute("failures", count(result, "failure"));
    xml.writeAttribute("errors", count(result, "error"));
    xml.writeAttribute("skipped", count(result, "skipped"));
    xml.writeStartElement("properties");
    xml.writeEmptyElement("property");
    xml.writeAttribute("name", "commit");
    xml.writeAttribute("value", result.commit().id());
    xml.writeEndElement();
    for (CheckState check : result.checks()) {
      writeTestCase(xml, gate.qualify(check.name()), result, check);
    }
    xml.writeEndElement();
    for (CheckState check : result.checks()) {
      if (result.tests().containsKey(check.name())) {
        List<TestCase> tests = result.tests().getOrDefault(check.name(), List.of());
        // Like the worker, count a later pass as a retry only if no test failed.
        boolean hasFailures = check.tests().filter(summary -> summary.failed() > 0).isPresent();
        writeSuite(xml, gate.qualify(check.name()), check.check(), hasFailures ? TestCase.separateRuns(tests) : tests);
      }
    }
  }

  private static void writeNotRun(XMLStreamWriter xml, Map<Check, String> reasons) throws XMLStreamException {
    if (reasons.isEmpty()) {
      return;
    }
    xml.writeStartElement("testsuite");
    xml.writeAttribute("name", "agwp gate, not run");
    xml.writeAttribute("tests", String.valueOf(reasons.size()));
    xml.writeAttribute("skipped", String.valueOf(reasons.size()));
    for (Map.Entry<Check, String> check : reasons.entrySet()) {
      xml.writeStartElement("testcase");
      xml.writeAttribute("name", check.getKey().name());
      xml.writeAttribute("classname", check.getKey().queue());
      writeProblem(xml, "skipped", "not run: " + check.getValue(), "");
      xml.writeEndElement();
    }
    xml.writeEndElement();
  }

  private static void writeTestCase(XMLStreamWriter xml, String name, GateResult result, CheckState check) throws XMLStreamException {
    xml.writeCharacters("\n  ");
    xml.writeStartElement("testcase");
    xml.writeAttribute("name", name);
    xml.writeAttribute("classname", check.check().queue());
    xml.writeAttribute("time", seconds(check.duration().orElse(Duration.ZERO)).toPlainString());
    String element = junitElement(result, check);
    if (!element.isEmpty()) {
      String details = result.evaluation().details(check);
      writeProblem(xml, element, (check.check().optional() ? "optional, " : "") + check.status().label() + (details.isEmpty() ? "" : ": " + details),
          result.logTails().getOrDefault(check.name(), ""));
    }
    List<String> earlier = result.earlierFailureLines(check);
    if (!earlier.isEmpty()) {
      // Jenkins reads Maven Surefire's elements for reruns. Other tools show only the output.
      for (String failure : earlier) {
        xml.writeEmptyElement(result.evaluation().isFlaky(check) ? "flakyFailure" : "rerunFailure");
        xml.writeAttribute("message", failure);
        xml.writeAttribute("type", "failure");
      }
      xml.writeStartElement("system-out");
      xml.writeCharacters("Earlier failures:\n" + String.join("\n", earlier));
      xml.writeEndElement();
    }
    xml.writeEndElement();
  }

  private static void writeSuite(XMLStreamWriter xml, String name, Check check, List<TestCase> tests) throws XMLStreamException {
    Function<TestCase, TestCase.Result> reported = test -> check.optional() && test.failed() ? TestCase.Result.SKIPPED : test.result();
    Map<TestCase.Result, Long> counts = tests.stream().collect(Collectors.groupingBy(reported, Collectors.counting()));
    xml.writeCharacters("\n");
    xml.writeStartElement("testsuite");
    xml.writeAttribute("name", name);
    xml.writeAttribute("tests", String.valueOf(tests.size()));
    xml.writeAttribute("failures", String.valueOf(counts.getOrDefault(TestCase.Result.FAILURE, 0L)));
    xml.writeAttribute("errors", String.valueOf(counts.getOrDefault(TestCase.Result.ERROR, 0L)));
    xml.writeAttribute("skipped", String.valueOf(counts.getOrDefault(TestCase.Result.SKIPPED, 0L)));
    for (TestCase test : tests) {
      xml.writeCharacters("\n  ");
      xml.writeStartElement("testcase");
      xml.writeAttribute("name", test.name());
      xml.writeAttribute("classname", test.className());
      if (!test.seconds().isEmpty()) {
        xml.writeAttribute("time", test.seconds());
      }
      if (test.result() == TestCase.Result.FLAKY) {
        xml.writeStartElement("flakyFailure");
        xml.writeAttribute("message", test.message());
        xml.writeAttribute("type", "failure");
        xml.writeStartElement("stackTrace");
        xml.writeCharacters(test.text());
        xml.writeEndElement();
        xml.writeEndElement();
      } else if (test.result() != TestCase.Result.PASSED) {
        writeProblem(xml, reported.apply(test).name().toLowerCase(Locale.ROOT), test.message(), test.text());
      }
      xml.writeEndElement();
    }
    xml.writeEndElement();
  }

  /** The text repeats the message, because GitLab ignores the attribute of an element that has text. */
  private static void writeProblem(XMLStreamWriter xml, String element, String message, String log) throws XMLStreamException {
    xml.writeStartElement(element);
    xml.writeAttribute("message", message);
    xml.writeCharacters(log.isEmpty() || message.isEmpty() ? message + log : message + "\n\n" + log);
    xml.writeEndElement();
  }

  private static String count(GateResult result, String element) {
    return String.valueOf(result.checks().stream().filter(check -> junitElement(result, check).equals(element)).count());
  }

  private static String junitElement(GateResult result, CheckState check) {
    if (check.check().optional() && !result.evaluation().isSatisfied(check)) {
      // A failure would fail the CI job that publishes the report.
      return "skipped";
    }
    return switch (check.status()) {
      case PASSED -> result.evaluation().problem(check).isPresent() ? "error" : "";
      case FAILED -> "failure";
      case SKIPPED -> "skipped";
      default -> "error";
    };
  }

  private static BigDecimal seconds(Duration duration) {
    return BigDecimal.valueOf(duration.toMillis(), 3);
  }
}

package dev.agwp.spec.diff.report;

import java.io.StringWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** A suite of tests, as CI servers count and show them: each change is one, and what must not pass failed. */
final class JunitReport {
  private JunitReport() {}

  static String of(Report report) {
    List<Finding> findings = report.findings();
    int tests = report.documents().stream().mapToInt(document -> Math.max(1, document.comparison().findings().size())).sum();
    StringWriter text = new StringWriter();
    try {
      XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
      xml.writeStartDocument("UTF-8", "1.0");
      xml.writeStartElement("testsuite");
      xml.writeAttribute("name", "contract-diff");
      xml.writeAttribute("tests", String.valueOf(tests));
      xml.writeAttribute("failures", String.valueOf(findings.stream().filter(Finding::fails).count()));
      xml.writeAttribute("skipped", String.valueOf(findings.stream().filter(JunitReport::isLetPass).count()));
      for (DocumentResult document : report.documents()) {
        tests(xml, document);
      }
      xml.writeEndElement();
      xml.writeEndDocument();
      return text.append("\n").toString();
    } catch (XMLStreamException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static void tests(XMLStreamWriter xml, DocumentResult document) throws XMLStreamException {
    if (document.comparison().findings().isEmpty()) {
      test(xml, document.labelled("contract"), document.status() == DocumentResult.Status.added ? document.note() : "No differences.", null);
    }
    // GitLab identifies a test by its class and name, and shows only one of several that share both.
    Map<String, Integer> occurrences = new HashMap<>();
    for (Finding finding : document.comparison().findings()) {
      String rule = finding.change().rule().id();
      String name = Finding.line(finding.explanation().sentence());
      int occurrence = occurrences.merge(rule + " " + name, 1, Integer::sum);
      test(xml, document.labelled(rule), occurrence == 1 ? name : name + " (" + occurrence + ")", finding);
    }
  }

  private static boolean isLetPass(Finding finding) {
    return (finding.isBreaking() || finding.isUncompared()) && !finding.fails();
  }

  private static void test(XMLStreamWriter xml, String group, String name, Finding finding) throws XMLStreamException {
    xml.writeCharacters("\n");
    xml.writeStartElement("testcase");
    xml.writeAttribute("classname", Finding.line(group));
    xml.writeAttribute("name", name);
    if (finding != null) {
      xml.writeAttribute("file", Finding.line(finding.location().path()));
      xml.writeAttribute("line", String.valueOf(finding.location().line()));
    }
    if (finding != null && (finding.fails() || isLetPass(finding))) {
      xml.writeStartElement(finding.fails() ? "failure" : "skipped");
      String message = finding.message() + " [" + finding.change().rule().id() + "]";
      xml.writeAttribute("message", message);
      // GitLab shows the text alone.
      xml.writeCharacters(Finding.line(finding.location().toString()) + ": " + finding.verdict() + ": " + message);
      xml.writeEndElement();
    }
    xml.writeEndElement();
  }
}

package dev.agwp.checks.run;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads the JUnit XML that pytest, Surefire, Jest, go-junit-report and similar tools write. */
public final class JunitXml {
  private static final int MAX_TEXT_LENGTH = 8192;
  /** Text is masked before it is cut to {@link #MAX_TEXT_LENGTH}, so that the cut leaves no part of a secret. */
  private static final int MAX_UNMASKED_LENGTH = 1 << 20;
  private static final int MAX_DEPTH = 500;
  private static final Pattern COLOUR = Pattern.compile("(\uFFFD|#x1B|&amp#27;|&#27;)\\[[0-9;]*m");

  private final XMLStreamReader xml;
  private final UnaryOperator<String> mask;
  /** Includes the failures of skipped and flaky tests, which a suite's attributes can count. */
  private int failuresSeen;

  /** The file is XML of another kind, such as Failsafe's summary. */
  public static final class OtherDocumentException extends IOException {
    private static final long serialVersionUID = 1;

    OtherDocumentException(String root) {
      super("its root element is " + root + ", not testsuites or testsuite");
    }
  }

  private JunitXml(XMLStreamReader xml, UnaryOperator<String> mask) {
    this.xml = xml;
    this.mask = mask;
  }

  /**
   * Returns the tests, at any depth of suites. An error of a suite is a test with the suite's name. A test that failed and later passed in the same
   * suite is one flaky test.
   *
   * @throws IOException if the file is not a JUnit report; a document type is ignored, so no entity reads another file
   */
  public static List<TestCase> read(InputStream content) throws IOException {
    return read(content, UnaryOperator.identity());
  }

  /** Like {@link #read(InputStream)}, and applies {@code mask} to every name, message and text. */
  public static List<TestCase> read(InputStream content, UnaryOperator<String> mask) throws IOException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    // These limits count every &lt;, and Java 25 allows only 100,000. Without a document type, no entity can expand.
    factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
    factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
    factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH);
    try {
      return new JunitXml(factory.createXMLStreamReader(new ControlByteFilter(content)), mask).document();
    } catch (XMLStreamException malformed) {
      throw new IOException(String.valueOf(malformed.getMessage()).replace('\n', ' '), malformed);
    }
  }

  private List<TestCase> document() throws XMLStreamException, OtherDocumentException {
    nextChild();
    if (!xml.getLocalName().matches("testsuites?")) {
      throw new OtherDocumentException(xml.getLocalName());
    }
    List<TestCase> tests = group();
    // A second report that was appended to the file must not go unnoticed.
    while (xml.hasNext()) {
      xml.next();
    }
    return tests;
  }

  /** Consumes a suite, or any other element that can contain tests. */
  private List<TestCase> group() throws XMLStreamException {
    // Directly in testsuites, Node mixes the tests of all files, and gotestsum counts compiler warnings as errors.
    boolean isSuite = xml.getLocalName().equals("testsuite");
    boolean countsFailures = isSuite && Stream.of("failures", "errors").anyMatch(count -> rawAttribute(count).matches("[1-9][0-9]*"));
    String name = attribute("name").isBlank() ? "(test suite)" : attribute("name");
    int failuresBefore = failuresSeen;
    SuiteTests tests = new SuiteTests();
    while (nextChild()) {
      switch (xml.getLocalName()) {
        case "testcase" -> {
          List<String> identity = Stream.of("file", "classname", "name").map(this::rawAttribute).toList();
          if (isSuite) {
            tests.addRun(identity, testCase());
          } else {
            tests.add(testCase());
          }
        }
        case "failure", "error" -> tests.add(withResult(new TestCase("", name, "", TestCase.Result.PASSED, "", "")));
        default -> group().forEach(tests::add);
      }
    }
    if (countsFailures && failuresSeen == failuresBefore) {
      failuresSeen++;
      tests.add(new TestCase("", name, "", TestCase.Result.ERROR, "The suite counts a failure or an error outside its tests.", ""));
    }
    return tests.toList();
  }

  private TestCase testCase() throws XMLStreamException {
    TestCase test = new TestCase(attribute("classname"), attribute("name"), attribute("time"), TestCase.Result.PASSED, "", "");
    while (nextChild()) {
      test = withResult(test);
    }
    return test;
  }

  /** Consumes the current element, and returns the test with that element's result if it overrides the test's own. */
  private TestCase withResult(TestCase test) throws XMLStreamException {
    TestCase.Result result = switch (xml.getLocalName()) {
      case "failure" -> TestCase.Result.FAILURE;
      case "error" -> TestCase.Result.ERROR;
      case "skipped" -> TestCase.Result.SKIPPED;
      case "flakyFailure", "flakyError" -> TestCase.Result.FLAKY;
      default -> TestCase.Result.PASSED;
    };
    if (result != TestCase.Result.PASSED && result != TestCase.Result.SKIPPED) {
      failuresSeen++;
    }
    String message = attribute("message");
    String text = text();
    return precedence(result) > precedence(test.result()) ? new TestCase(test.className(), test.name(), test.seconds(), result, message, clean(text))
        : test;
  }

  /** Node marks a failing todo test as both skipped and failed. */
  private static int precedence(TestCase.Result result) {
    return switch (result) {
      case PASSED -> 0;
      case FLAKY -> 1;
      case FAILURE, ERROR -> 2;
      case SKIPPED -> 3;
    };
  }

  /** Advances to the next child of the current element, or returns false at the element's end. */
  private boolean nextChild() throws XMLStreamException {
    int event;
    do {
      event = xml.next();
    } while (event != XMLStreamConstants.START_ELEMENT && event != XMLStreamConstants.END_ELEMENT);
    return event == XMLStreamConstants.START_ELEMENT;
  }

  /** Consumes the current element, and returns the start of its text. */
  private String text() throws XMLStreamException {
    StringBuilder text = new StringBuilder();
    for (int depth = 1; depth > 0;) {
      xml.next();
      depth += xml.isStartElement() ? 1 : xml.isEndElement() ? -1 : 0;
      if (xml.isCharacters() && text.length() < MAX_UNMASKED_LENGTH) {
        text.append(xml.getText());
      }
    }
    return text.toString();
  }

  private String attribute(String name) {
    return clean(rawAttribute(name));
  }

  private String rawAttribute(String name) {
    return requireNonNullElse(xml.getAttributeValue(null, name), "");
  }

  private String clean(String text) {
    return text.isEmpty() ? text
        : mask.apply(COLOUR.matcher(text.replace(ControlByteFilter.PLACEHOLDER, '\uFFFD')).replaceAll("")).codePoints().limit(MAX_TEXT_LENGTH)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString();
  }
}

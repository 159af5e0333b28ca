package dev.agwp.spec.diff.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.spec.diff.report.Format;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** Reports work in GitHub Actions, GitLab and terminals, whatever text the documents contain. */
final class ReportsInCiTest {
  /** GitHub's runner trims Unicode spaces before it checks for "::". U+009B starts an escape sequence, as ESC [ does. */
  private static final String COMMANDS = "\u00A0\u2003::error::forged ##[error]forged \033[8m \u009B8m\n::error::forged\r::error::forged";

  @TempDir
  private Path directory;

  @ParameterizedTest
  @EnumSource(Format.class)
  void report_contains_no_command_from_a_document(Format format) throws IOException {
    writeDocumentsWithCommands();

    Run run = compare(format);

    assertThat(run.status()).as(run.errors()).isOne();
    assertIsOnlyText(run.output());
  }

  @ParameterizedTest
  @ValueSource(strings = {"lint new.json --format=oneline", "lint new.json --format=github", "lint new.json --format=sarif",
      "changelog old.json new.json"})
  void other_commands_print_no_command_from_a_document(String arguments) throws IOException {
    writeDocumentsWithCommands();

    assertIsOnlyText(Run.in(directory, arguments.split(" ")).output());
  }

  @Test
  void escaped_json_and_yaml_keep_their_values() throws IOException {
    writeDocumentsWithCommands();

    JsonNode json = new ObjectMapper().readTree(compare(Format.json).output());
    JsonNode yaml = new YAMLMapper().readTree(compare(Format.accepted).output());

    assertThat(json.get("after").asText()).isEqualTo(COMMANDS + 2);
    assertThat(yaml.at("/0/version").asText()).isEqualTo(COMMANDS + 2);
  }

  @Test
  void stack_trace_contains_no_command_from_a_document() throws IOException {
    writeDocumentsWithCommands();
    InputStream failing = new InputStream() {
      @Override
      public int read() {
        throw new IllegalStateException(COMMANDS);
      }

      @Override
      public int read(byte[] buffer, int offset, int length) {
        return read();
      }
    };
    ByteArrayOutputStream output = new ByteArrayOutputStream();

    int status = ContractDiffCommand.execute(directory, failing, new PrintStream(output), new PrintStream(output), "-", "new.json");

    assertThat(status).isEqualTo(2);
    assertThat(output.toString(UTF_8)).contains("IllegalStateException", "at dev.agwp.");
    assertIsOnlyText(output.toString(UTF_8));
  }

  @Test
  void markdown_fits_a_comment_and_a_step_summary_despite_a_huge_title_and_version() throws IOException {
    String huge = "#".repeat(100_000);
    write("old.json", huge + 1, "{\"/orders\": {\"get\": {}}}");
    write("new.json", huge + 2, "{}");

    String report = compare(Format.markdown).output();

    assertThat(report.getBytes(UTF_8).length).isLessThan(65_536);
    assertThat(report).contains("1 change fails the check", "`GET /orders`");
  }

  @Test
  void junit_without_changes_is_valid_and_names_its_test_independently_of_the_versions() throws IOException, XPathExpressionException {
    write("old.json", COMMANDS + 1, "{}");
    write("new.json", COMMANDS + 2, "{}");

    assertThat(junit("//testcase/@name")).containsExactly("No differences.");
  }

  /** GitLab shows only one of the test cases that have the same class and name. */
  @Test
  void junit_gives_changes_with_the_same_description_different_names() throws IOException, XPathExpressionException {
    String paths = """
        {"/orders": {"get": {"parameters": [
          {"name": "a\\tb", "in": "query", "schema": {"maxLength": 9}}, {"name": "a\\nb", "in": "query", "schema": {"maxLength": 9}}]}}}
        """;
    write("old.json", "1", paths);
    write("new.json", "1", paths.replace("9", "5"));

    assertThat(junit("//testcase[failure]/@name")).hasSize(2).doesNotHaveDuplicates();
  }

  /** GitLab ignores the attribute "message" of an element that has text. */
  @Test
  void junit_repeats_the_message_in_the_text_of_a_failure() throws IOException, XPathExpressionException {
    write("old.json", "1", "{\"/orders\": {\"get\": {}}}");
    write("new.json", "1", "{}");

    assertThat(junit("//failure")).singleElement().asString().endsWith(junit("//failure/@message").get(0));
  }

  private static void assertIsOnlyText(String output) {
    assertThat(output).contains("forged").doesNotContain("##[").doesNotContainPattern("[\\p{Cc}&&[^\\n\\t]]")
        .doesNotContainPattern("(?m)^[\\s\\p{Z}]*::(?!error file=new\\.json,)");
  }

  private void writeDocumentsWithCommands() throws IOException {
    String paths = """
        {"/orders": {"get": {"parameters": [{"name": TEXT, "in": "query", "schema": {"type": "string", "enum": [VALUES]}}],
          "responses": {"200": {"content": {"application/json": {"schema": {"properties": {TEXT: {"type": "integer", "format": "int64"}}}}}}}}}}
        """;
    String text = TextNode.valueOf(COMMANDS).toString();
    write("old.json", COMMANDS + 1, paths.replace("VALUES", "\"open\", TEXT").replace("TEXT", text));
    write("new.json", COMMANDS + 2, paths.replace("VALUES", "\"open\"").replace("TEXT", text));
  }

  private void write(String file, String titleAndVersion, String paths) throws IOException {
    TextNode text = TextNode.valueOf(titleAndVersion);
    Files.writeString(directory.resolve(file),
        "{\"openapi\": \"3.1.0\", \"info\": {\"title\": %s, \"version\": %s}, \"paths\": %s}".formatted(text, text, paths));
  }

  private Run compare(Format format) {
    return Run.in(directory, "old.json", "new.json", "--format=" + format);
  }

  private List<String> junit(String xpath) throws XPathExpressionException {
    InputSource report = new InputSource(new StringReader(compare(Format.junit).output()));
    NodeList nodes = (NodeList) XPathFactory.newInstance().newXPath().evaluate(xpath, report, XPathConstants.NODESET);
    return IntStream.range(0, nodes.getLength()).mapToObj(index -> nodes.item(index).getTextContent()).toList();
  }
}

package dev.agwp.spec.diff.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;
import dev.agwp.spec.diff.gate.ContractDiffCommand;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Tool;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** Each report stands where its reader looks: one change fails, one was accepted, one is compatible. */
final class ReportsTest {
  private static final String SHOP = """
      openapi: 3.0.3
      info: {title: Shop, version: 1.0.0}
      paths:
        /orders:
          get:
            operationId: listOrders
            parameters:
            - {name: limit, in: query, schema: {type: integer, maximum: 100}}
            responses: {'200': {description: All., content: {application/json: {schema: {$ref: 'parts/order.yaml#/Order'}}}}}
      """;
  private static final String ORDER = "Order:\n  type: object\n  properties:\n    id:\n      type: string\n      maxLength: 30\n";
  private static final String CHANGED = "Changed `maximum` of query parameter `limit` of `GET /orders` from `100` to `50`.";
  private static final String FAILURE = CHANGED + " Some requests that were valid will be rejected. [request-limit-tightened]";

  @TempDir
  private Path folder;

  @BeforeEach
  void changeTheShop() throws IOException {
    write("old/shop.yaml", SHOP);
    write("old/parts/order.yaml", ORDER);
    write("new.yaml", SHOP.replace("maximum: 100", "maximum: 50"));
    write("parts/order.yaml", ORDER.replace("30", "40") + "    note:\n      type: string\n");
    write("accepted.yaml", """
        - {rule: response-limit-loosened, place: Order.id, before: maxLength 30, after: maxLength 40, version: 1.0.0,
           justification: No order ever had a longer one.}
        """);
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), text);
  }

  private String report(String format) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int status = ContractDiffCommand.execute(folder, InputStream.nullInputStream(), new PrintStream(out), System.err, "old/shop.yaml", "new.yaml",
        "--accepted", "accepted.yaml", "--format", format);
    assertThat(status).isEqualTo(1);
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void a_change_is_told_with_the_file_and_the_line_on_which_it_was_made() throws IOException {
    assertThat(report("oneline").lines()).containsExactly(
        "new.yaml:8: error: " + FAILURE,
        "parts/order.yaml:6: info: Changed `maxLength` of response property `Order.id` from `30` to `40`. Clients that validate "
            + "responses will reject the newly allowed values. Used by GET /orders. Accepted: No order ever had a longer one. "
            + "[response-limit-loosened]",
        "parts/order.yaml:7: info: Added response property `Order.note` (string). Clients are expected to ignore unknown properties. "
            + "Used by GET /orders. [response-property-added]");
    assertThat(report("table")).contains("No order ever had a longer one.\n  at parts/order.yaml:6\n");
    JsonNode accepted = new ObjectMapper().readTree(report("json")).at("/changes/1");
    assertThat(accepted.get("before_at").toString()).isEqualTo("{\"file\":\"old/parts/order.yaml\",\"line\":6}");
    assertThat(accepted.get("accepted").asText()).startsWith("No order");
  }

  @Test
  void twin_paths_each_have_their_own_line() throws IOException {
    String twins = "openapi: 3.0.3\npaths:\n  /{a}: {get: {tags: [old]}}\n  /{b}: {get: {tags: [old]}}\n";
    write("old/shop.yaml", twins);
    write("new.yaml", twins.replace("old", "new"));

    assertThat(report("oneline")).contains("new.yaml:3: error: Changed the tags of `GET /{a}`", "new.yaml:4: error: Changed the tags of `GET /{b}`");
  }

  @Test
  void a_path_that_refers_has_lines_beside_the_reference_and_behind_it() throws IOException {
    String shop = """
        openapi: 3.1.0
        paths:
          /orders/{id}:
            $ref: parts/path.yaml
            parameters:
            - {name: city, in: query, schema: {maxLength: 9}}
            put:
              parameters:
              - {name: note, in: query, schema: {maxLength: 9}}
        """;
    String path = "summary: An order\nget:\n  parameters:\n  - {name: sort, in: query, schema: {maxLength: 9}}\n";
    write("old/shop.yaml", shop);
    write("old/parts/path.yaml", path);
    write("new.yaml", shop.replace("9", "5"));
    write("parts/path.yaml", path.replace("9", "5"));

    assertThat(report("oneline")).contains("new.yaml:6: error: Changed `maxLength` of query parameter `city` of `GET /orders/{id}`",
        "new.yaml:9: error: Changed `maxLength` of query parameter `note` of `PUT /orders/{id}`",
        "parts/path.yaml:4: error: Changed `maxLength` of query parameter `sort` of `GET /orders/{id}`");
  }

  @Test
  void html_shows_the_lines_of_both_documents_side_by_side() throws IOException {
    write("contract-diff.yaml", "consumers: consumers.txt");
    write("consumers.txt", "<script> listOrders");

    assertThat(report("html")).containsSubsequence("old/parts/order.yaml:6", "<ol start=\"3\"><li>  properties:", "<mark>      maxLength: 30</mark>",
        ">parts/order.yaml:6", "<mark>      maxLength: 40</mark><li>    note:").contains("&lt;script&gt; (listOrders)").doesNotContain("<script");
  }

  @Test
  void json_has_all_that_its_published_schema_describes_and_nothing_else() throws IOException {
    JsonNode published = new ObjectMapper().readTree(Path.of("report.schema.json").toFile());
    Schema schema = SchemaRegistry.withDialect(Dialects.getDraft202012()).getSchema(published);
    assertThat(schema.validate(new ObjectMapper().readTree(report("json")))).isEmpty();
    write("contract-diff.yaml", "consumers: consumers.txt\nseverity: {request-limit-tightened: error}");
    write("consumers.txt", "board listOrders id");
    write("old/shop.yaml", SHOP.replace("title: Shop", "title: Shop, x-beta: true"));

    JsonNode report = new ObjectMapper().readTree(report("json"));

    assertThat(schema.validate(report)).isEmpty();
    assertThat(report.fieldNames()).toIterable().containsExactlyElementsOf(published.get("properties")::fieldNames);
    assertThat(report.at("/changes/1").fieldNames()).toIterable().containsExactlyElementsOf(published.at("/$defs/change/properties")::fieldNames);
    report.withObject("/changes/0/after_at").put("line", 0);
    assertThat(schema.validate(report)).hasSize(1);
  }

  @Test
  void annotations_of_github_stand_beside_what_fails_alone() throws IOException {
    assertThat(report("github").lines()).containsExactly(
        "::error file=new.yaml,line=8,title=request-limit-tightened::" + FAILURE,
        "3 changes, 2 breaking (1 allowed).");

    write("new.yaml", SHOP.replace("name: limit", "name: \"50%\\n::stop-commands::x\"").replace("schema: {type", "required: true, schema: {type"));
    assertThat(report("github")).contains("50%25?::stop-commands::x").doesNotContain("\n::stop-commands");
  }

  @Test
  @CiTier
  void sarif_is_as_its_published_schema_wants_it() throws IOException {
    Path installed = Tool.ofNode("spectral").getParent().getParent().getParent();
    write("sarif.json", report("sarif"));

    Command.run(installed, List.of("node", Checkout.path("spec/lint/sarif.js").toString(), folder.resolve("sarif.json").toString())).orThrow();
    JsonNode results = new ObjectMapper().readTree(report("sarif")).at("/runs/0/results");
    assertThat(results).hasSize(1);
    assertThat(results.at("/0/locations/0/physicalLocation").toString())
        .isEqualTo("{\"artifactLocation\":{\"uri\":\"new.yaml\"},\"region\":{\"startLine\":8}}");
  }

  @Test
  void a_ci_server_counts_each_change_as_a_test() throws Exception {
    Element suite = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(report("junit"))))
        .getDocumentElement();

    assertThat(List.of(suite.getAttribute("tests"), suite.getAttribute("failures"), suite.getAttribute("skipped"))).containsExactly("3", "1", "1");
    NodeList tests = suite.getElementsByTagName("testcase");
    assertThat(tests.getLength()).isEqualTo(3);
    assertThat(List.of("file", "line")).map(((Element) tests.item(2))::getAttribute).containsExactly("parts/order.yaml", "7");
    assertThat(((Element) tests.item(0)).getAttribute("name")).isEqualTo(CHANGED);
    assertThat(((Element) suite.getElementsByTagName("failure").item(0)).getAttribute("message")).isEqualTo(FAILURE);
    assertThat(((Element) suite.getElementsByTagName("skipped").item(0)).getAttribute("message")).contains("Accepted: No order");
  }

  @Test
  void a_changelog_tells_like_changes_together_and_no_words() throws IOException {
    write("new.yaml", SHOP.replace("description: All.", "description: Each.").replace("name: limit", "name: size"));
    write("parts/order.yaml", ORDER + "    note: {type: string}\n    city: {type: string}\n");

    assertThat(report("changelog")).isEqualTo("""
        ## 1.0.0

        ### Breaking

        - `parameter-removed` breaks old clients and generated source. The server will ignore or reject the parameter, so clients that send it \
        may get different results.
          - Removed query parameter `limit` from `GET /orders`.

        ### Added

        - `parameter-added`
          - Added optional query parameter `size` to `GET /orders`.
        - `response-property-added`
          - Added response property `Order.note` (string).
          - Added response property `Order.city` (string).
        """);
  }

  @Test
  void a_comment_on_a_pull_request_shows_what_fails_and_folds_the_rest() throws IOException {
    assertThat(report("markdown")).startsWith("""
        ### Shop: 1 change fails the check

        3 changes, 2 breaking (1 allowed).

        - Changed `maximum` of query parameter `limit` of `GET /orders` from `100` to `50`. Some requests that were valid will be rejected.<br>
          `request-limit-tightened` breaks old clients, at `new.yaml:8`

        <details><summary>1 breaking but allowed</summary>
        """).contains("Accepted: No order ever had a longer one.", "<details><summary>1 compatible</summary>");

    String parameters = IntStream.range(0, 3000)
        .mapToObj(i -> "      - {name: \"<b>*|@everyone https://agwp.example " + i + "\", in: query, required: true, schema: {type: string}}\n")
        .collect(Collectors.joining());
    write("new.yaml", SHOP.replace("      responses:", parameters + "      responses:"));
    assertThat(report("markdown")).contains("(3000 changes)").hasSizeLessThan(2_000);
    assertThat(report("markdown").replaceAll("`[^`]*`", "")).doesNotContain("<b>", "@everyone", "https:");
    write("contract-diff.yaml", "all: true");
    String comment = report("markdown");
    long shown = comment.lines().filter(line -> line.startsWith("- Added required query parameter `<b>*|@everyone")).count();
    assertThat(shown).isGreaterThanOrEqualTo(60);
    // The generated signature changes too.
    assertThat(comment).hasSizeLessThan(65_536).contains("\n" + (3001 - shown) + " more not shown.");
    assertThat(comment.replaceAll("`[^`]*`", "")).doesNotContain("<b>", "@everyone", "https:");
  }
}

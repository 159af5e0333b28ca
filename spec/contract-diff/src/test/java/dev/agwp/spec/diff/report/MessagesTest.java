package dev.agwp.spec.diff.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.spec.diff.gate.ContractDiffCommand;
import dev.agwp.spec.diff.gate.Run;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Reports state what changed, the consequence and the affected operations in full sentences. */
final class MessagesTest {
  private static final String SHOP = """
      openapi: 3.2.0
      info: {title: Shop, version: 1.0.0}
      paths:
        /orders:
          get:
            operationId: listOrders
            x-page: cursor
            parameters:
            - {name: filter.city, in: query, schema: {type: string, pattern: '^[a-z]+$'}}
            - {name: default, in: query, allowReserved: false, schema: {maxLength: 11}}
            - $ref: '#/components/parameters/Tenant'
            responses: {'200': {content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Order'}}}}}}
          post:
            operationId: Order
            security: [{oauth: [read]}]
            requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}}
            responses: {'201': {content: {application/vnd.shop.v1+json: {schema: {properties: {id: {maxLength: 12}}}}}}}
          query:
            responses:
              '200': {content: {application/jsonl: {itemSchema: {properties: {n: {maxLength: 13}, o: {$ref: '#/components/schemas/Order'}}}}}}
        /payments/{id}:
          additionalOperations:
            COPY:
              parameters: [{name: id, in: path}, {name: to, in: query}]
              responses: {'200': {content: {application/json: {schema: {$ref: '#/components/schemas/Payment'}}}}}
      webhooks:
        shipped: {post: {requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Parcel'}}}}}}
      components:
        securitySchemes:
          oauth: {type: oauth2, flows: {clientCredentials: {tokenUrl: /token, scopes: {read: Read, write: Write}}}}
        parameters:
          Tenant: {name: X-Tenant, in: header, schema: {maxLength: 14}}
        schemas:
          Order: {type: object, properties: {state: {enum: [open]}, parent: {$ref: '#/components/schemas/Order'}}}
          Payment: {type: object, discriminator: {propertyName: kind}}
          Card: {allOf: [{$ref: '#/components/schemas/Payment'}, {properties: {order: {$ref: '#/components/schemas/Order'}}}]}
          Parcel: {properties: {lines: {items: {properties: {sku: {maxLength: 15}}}}}}
      """;

  @TempDir
  private Path directory;

  private String report(String from, String to, Format format) throws IOException {
    Files.writeString(directory.resolve("old.yaml"), SHOP);
    Files.writeString(directory.resolve("new.yaml"), SHOP.replace(from, to));
    Run run = Run.in(directory, "old.yaml", "new.yaml", "--format=" + format);
    assertThat(run.errors()).isEmpty();
    return run.output();
  }

  private JsonNode changes(String from, String to) throws IOException {
    return new ObjectMapper().readTree(report(from, to, Format.json)).get("changes");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "accepted")
  void every_format_has_the_sentences_the_rule_id_and_the_whole_value(Format format) throws IOException {
    String value = "held_until_the_customer_confirms_the_delivery_address";

    assertThat(report("[open]", "[open, " + value + "]", format).replaceAll("</?code>", "`")).contains(
        "Added enum value `" + value + "` to response property `Order.state`.", "Clients that reject unknown values will fail.",
        "Used by GET /orders and 2 more.", "response-enum-value-added");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "accepted")
  void every_format_shows_the_string_that_a_narrower_pattern_rejects(Format format) throws IOException {
    assertThat(report("[a-z]", "[a-y]", format).replaceAll("</?code>", "`")).containsPattern("`(\\\\?\"|&quot;)?z(\\\\?\"|&quot;)?`");
  }

  @Test
  void used_by_follows_cycles_and_subtypes_on_the_changed_side_only() throws IOException {
    assertThat(changes("[open]", "[open, held]")).map(change -> change.get("rule").asText() + change.get("used_by")).containsExactly(
        "response-enum-value-added[\"GET /orders\",\"QUERY /orders\",\"COPY /payments/{id}\"]", "request-enum-value-added[\"POST /orders\"]");
    assertThat(changes("15", "16").at("/0/used_by")).map(JsonNode::asText).containsExactly("webhook shipped");
    assertThat(changes("/token", "/login").at("/0/used_by")).map(JsonNode::asText).containsExactly("POST /orders");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      11 | 5 | Changed `maxLength` of query parameter `default` of `GET /orders` from `11` to `5`.
      12 | 5 | Changed `maxLength` of property `id` of the 201 response (`application/vnd.shop.v1+json`) of `POST /orders` from `12` to `5`.
      13 | 5 | Changed `maxLength` of property `n` of the streamed items of the 200 response (`application/jsonl`) of `QUERY /orders` from
      14 | 5 | Changed `maxLength` of shared header parameter `X-Tenant` from `14` to `5`.
      15 | 5 | Changed `maxLength` of property `Parcel.lines[].sku` from `15` to `5`.
      a-z | a-z0-9 | Changed `pattern` of query parameter `filter.city` of `GET /orders` from `^[a-z]+$` to `^[a-z0-9]+$`.
      false | true | Changed `allowReserved` of query parameter `default` of `GET /orders` from `false` to `true`.
      [read] | [read, write] | Changed the authentication of `POST /orders` from `oauth` (scope `read`) to `oauth` (scopes `read` and `write`).
      , write: Write | '' | Removed scope `write` from OAuth flow `clientCredentials` of security scheme `oauth`.
      oauth: | login: | Renamed security scheme `oauth` to `login`.
      cursor | offset | Changed `x-page` of `GET /orders` from `cursor` to `offset`.
      COPY | MOVE | Removed operation `COPY /payments/{id}`.
      [open] | [open, ""] | Added enum value `""` to response property `Order.state`.
      [open] | [open, a`b] | Added enum value `` a`b `` to response property `Order.state`.
      id, in: path}, {name: to, in: query | to, in: query}, {name: id, in: path | Changed the parameter order of `COPY /payments/{id}` from `id, to`
      """)
  void message_names_the_changed_element(String from, String to, String sentence) throws IOException {
    assertThat(changes(from, to).at("/0/message").asText()).startsWith(sentence);
  }

  @Test
  void backticks_in_a_value_do_not_end_its_code_span() throws IOException {
    assertThat(report("[open]", "[open, 'a` <b> ``']", Format.markdown)).contains("Added enum value `a' <b> ''` to");
    assertThat(report("[open]", "[open, 'a` <b> ``']", Format.html)).contains("Added enum value <code>a` &lt;b&gt; ``</code> to");
  }

  @Test
  void table_wraps_to_the_terminal_width_without_losing_text() throws IOException, InterruptedException {
    String unwrapped = report("[open]", "[open, held]", Format.table);
    List<String> java = Command.java("-cp", System.getProperty("java.class.path"), ContractDiffCommand.class.getName(),
        "old.yaml", "new.yaml");
    ProcessBuilder command = new ProcessBuilder(java).directory(directory.toFile());
    command.environment().put("COLUMNS", "50");

    Process process = command.start();
    String wrapped = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).isEqualTo(1);
    assertThat(wrapped.lines()).allMatch(line -> line.length() <= 50);
    assertThat(wrapped).isEqualToNormalizingWhitespace(unwrapped);
  }

  @Test
  void wrapping_keeps_long_values_whole_and_starts_no_line_with_a_workflow_command() {
    assertThat(Prose.wrap("Set `GET /a` to a-very-long-value ::error::x", 10)).isEqualTo("Set\n  `GET /a`\n  to\n  a-very-long-value\n?error::x\n");
  }
}

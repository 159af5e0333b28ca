package dev.agwp.spec.diff.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.ContractDiff;
import dev.agwp.spec.diff.Rule;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each document marks its edits as {@code <old|new>}. */
final class GeneratedClientDiffTest {
  private static final Pattern EDIT = Pattern.compile("<([^<>|]*)\\|([^<>|]*)>");
  private static final Set<Rule> RULES = Set.of(Rule.GENERATED_SIGNATURE_CHANGED, Rule.GENERATED_TYPE_CHANGED, Rule.GENERATED_MEMBER_REMOVED);
  private static final String TEXT = "{type: string}";
  private static final String NAME = "{properties: {name: {type: string}}}";

  private static Stream<Change> findings(String paths, String schemas) {
    String text = "{openapi: 3.1.0, info: {title: Library, version: 1.0.0}, paths: {%s}, components: {schemas: {%s}}}".formatted(paths, schemas);
    return ContractDiff.between(Contract.parse(EDIT.matcher(text).replaceAll("$1")), Contract.parse(EDIT.matcher(text).replaceAll("$2"))).stream()
        .filter(change -> RULES.contains(change.rule()));
  }

  private static List<String> changes(String paths, String schemas) {
    return findings(paths, schemas).map(change -> "%s: %s -> %s".formatted(change.place(), change.before(), change.after()).strip()).toList();
  }

  private static List<String> operation(String fields) {
    return changes("/loans: {post: {operationId: lend, %s}}".formatted(fields), "");
  }

  private static List<String> unused(String schemas) {
    return changes("/loans: {get: {}}", schemas);
  }

  private static List<String> sent(String schemas) {
    return changes("/loans: {post: {requestBody: %s}}".formatted(json(ref("Book"))), schemas);
  }

  private static String query(String name, String required) {
    return "{name: %s, in: query, required: %s, schema: %s}".formatted(name, required, TEXT);
  }

  private static String json(String schema) {
    return "{content: {application/json: {schema: %s}}}".formatted(schema);
  }

  private static String ref(String name) {
    return "{$ref: '#/components/schemas/%s'}".formatted(name);
  }

  @Test
  void required_arguments_come_first() {
    assertThat(operation("parameters: [%s, %s]".formatted(query("from", "<true|false>"), query("to", "true"))))
        .containsExactly("lend: void lend(String from, String to) -> void lend(String to, String from)");
    assertThat(operation("parameters: [%s, %s]".formatted(query("from", "true"), query("to", "<true|false>")))).isEmpty();
    assertThat(operation("parameters: [%s], requestBody: {required: <true|false>, content: {text/plain: {schema: %s}}}"
        .formatted(query("to", "false"), TEXT))).containsExactly("lend: void lend(String body, String to) -> void lend(String to, String body)");
  }

  @Test
  void an_added_optional_parameter_breaks_unless_parameters_are_grouped() {
    String added = "parameters: [<|%s>]".formatted(query("due_date", "false"));

    assertThat(operation(added)).containsExactly("lend: void lend() -> void lend(String dueDate)");
    assertThat(operation("x-group-parameters: true, " + added)).isEmpty();
    assertThat(operation("x-group-parameters: <false|true>")).containsExactly("lend: void lend() -> void lend().execute()");
    assertThat(operation("x-group-parameters: true, parameters: [{name: days, in: query, schema: {type: integer, format: <int32|int64>}}]"))
        .containsExactly("lend: void lend().days(Integer).execute() -> void lend().days(Long).execute()");
  }

  @Test
  void details_name_the_new_arguments() {
    assertThat(findings("/loans: {get: {parameters: [<|%s>]}}".formatted(query("due", "false")),
        "Book: {properties: {id: {readOnly: true}<|, added: {readOnly: true}>}}").map(Change::detail)).containsExactly(
            "The new argument is `due`. Optional arguments are positional too, unless the operation or document has `x-group-parameters: true`.",
            "This constructor takes all read-only properties in their order, and gains `added`.");
  }

  @Test
  void form_fields_are_arguments() {
    assertThat(operation("requestBody: {content: {multipart/form-data: {schema: {properties: {note: %s<|, scan: {type: string, format: binary}>}}}}}"
        .formatted(TEXT))).containsExactly("lend: void lend(String note) -> void lend(String note, File scan)");
  }

  @Test
  void the_lowest_success_status_determines_the_return_type() {
    assertThat(operation("responses: {'201': %s<|, '200': {}>}".formatted(json(TEXT)))).containsExactly("lend: String lend() -> void lend()");
    assertThat(operation("responses: {'200': %s<|, '201': {}>}".formatted(json(TEXT)))).isEmpty();
  }

  @Test
  void a_renamed_path_parameter_matters_only_if_it_names_the_method() {
    String path = "'/books/{<id|isbn>}': {get: {%s parameters: [{name: <id|isbn>, in: path, required: true, schema: {type: string}}]}}";

    assertThat(changes(path.formatted("operationId: find,"), "")).isEmpty();
    assertThat(changes(path.formatted(""), "")).containsExactly("get /books/{isbn}: void booksIdGet(String id) -> void booksIsbnGet(String isbn)");
  }

  @Test
  void inline_schemas_are_named_after_their_title_or_first_use() {
    String responses = "responses: {'200': %s}".formatted(json(NAME));

    assertThat(changes("<|/a: {get: {operationId: first, %s}},> /b: {get: {operationId: second, %s}}".formatted(responses, responses), ""))
        .containsExactly("second: Second200Response second() -> First200Response second()");
    assertThat(changes("/loans: {post: {requestBody: %s}}".formatted(json(ref("<Copy|Book>"))),
        "Book: {properties: {by: %s}}, Copy: {properties: {by: %s}}".formatted(NAME, NAME)))
        .containsExactly("post /loans: void loansPost(Copy body) -> void loansPost(Book body)");
    assertThat(unused("Book: {properties: {author: {<|title: Writer,> properties: {name: %s}}}}".formatted(TEXT)))
        .containsExactly("Book.author: BookAuthor -> Writer");
    assertThat(operation("responses: {'204': {}<, '409': %s|>}".formatted(json(NAME))))
        .containsExactly("lend 409 application/json: class Lend409Response ->");
  }

  @Test
  void models_lose_members_whether_or_not_an_operation_uses_them() {
    assertThat(unused("Book: {properties: {<title|name>: %s}}".formatted(TEXT))).containsExactly("Book.title: Book.getTitle() ->");
    assertThat(unused("Book: {properties: {cover: {type: string, enum: [hard<, softBack, none|>]}}}"))
        .containsExactly("Book.cover: Book.CoverEnum.SOFT_BACK ->", "Book.cover: Book.CoverEnum.NONE ->");
    assertThat(unused("Cover: {type: integer, enum: [1], x-enum-varnames: [<HARD|BOUND>]}")).containsExactly("Cover: Cover.HARD ->");
    assertThat(unused("Key: {oneOf: [{type: string}, {type: integer}<, {type: boolean}|>]}")).containsExactly("Key: Key.getBoolean() ->");
    assertThat(unused("Book: <%s|%s>".formatted(NAME, TEXT))).containsExactly("Book: class Book ->");
    assertThat(unused("Book: {properties: {id: %s}<, additionalProperties: true|>}".formatted(TEXT)))
        .containsExactly("Book: Book.getAdditionalProperties() ->");
  }

  @Test
  void read_only_properties_are_constructor_arguments() {
    assertThat(unused("Book: {properties: {id: {type: string, readOnly: <false|true>}}}")).containsExactly("Book.id: Book.setId() ->");
    assertThat(unused("Book: {properties: {id: {readOnly: true}<|, added: {readOnly: true}>}}")).containsExactly("Book: new Book(id) ->");
  }

  @Test
  void types_follow_aliases_and_collections() {
    assertThat(sent("Book: {properties: {pages: %s}}, Count: {type: integer, format: <int32|int64>}".formatted(ref("Count"))))
        .containsExactly("Book.pages: Integer -> Long");
    assertThat(sent("Book: {properties: {tags: {type: array, uniqueItems: <true|false>, items: %s}}}".formatted(TEXT)))
        .containsExactly("Book.tags: Set<String> -> List<String>");
  }

  @Test
  void an_included_schema_is_reported_once() {
    assertThat(unused("Book: {allOf: [%s, %s]}, Item: {properties: {size: {type: <integer|number>}}}".formatted(ref("Item"), NAME)))
        .containsExactly("Item.size: Integer -> BigDecimal");
    assertThat(unused("Book: {allOf: [<%s,|> %s]}, Item: {properties: {size: %s}}".formatted(ref("Item"), NAME, TEXT)))
        .containsExactly("Book.size: Book.getSize() ->");
  }

  @Test
  void additions_and_other_notations_keep_the_source() {
    assertThat(sent("Book: {properties: {cover: {type: string, enum: [hard<|, soft>]}<|, title: %s>}}".formatted(TEXT))).isEmpty();
    assertThat(sent("Book: {properties: {title: <%s|{anyOf: [%s, {type: 'null'}]}>}}".formatted(TEXT, TEXT))).isEmpty();
    assertThat(sent("Book: {properties: {by: <%s|{allOf: [%s]}>}}, Author: %s".formatted(ref("Author"), ref("Author"), NAME))).isEmpty();
    assertThat(unused("Book: {properties: {<due_date|dueDate>: %s}}".formatted(TEXT))).isEmpty();
  }

  @Test
  void breaks_that_other_rules_report_are_not_repeated() {
    assertThat(operation("parameters: [<%s,|> %s]".formatted(query("from", "false"), query("to", "false")))).isEmpty();
    assertThat(changes("/loans: {get: {operationId: <list|search>, responses: {'200': %s}}}".formatted(json(NAME)), "")).isEmpty();
    assertThat(sent("Book: {properties: {by: %s}}, <Author|Writer>: %s".formatted(ref("<Author|Writer>"), NAME))).isEmpty();
    assertThat(sent("Book: {properties: {id: {type: <string|boolean>}, cover: {type: string, enum: [hard<, soft|>]}}}")).isEmpty();
    assertThat(sent("Book: {allOf: [%s, %s]}, Item: {properties: {id: %s<, size: %s|>}}".formatted(ref("Item"), NAME, TEXT, TEXT))).isEmpty();
  }

  @Test
  void a_reported_break_does_not_hide_another_one() {
    assertThat(operation("parameters: [<%s,|> {name: days, in: query, schema: {type: integer, format: <int32|int64>}}]"
        .formatted(query("from", "false")))).containsExactly("lend: void lend(String from, Integer days) -> void lend(Long days)");
  }

  @Test
  void unused_schemas_may_be_circular_or_have_broken_references() {
    assertThat(unused("Tree: {type: array, items: %s}, Loop: {allOf: [%s]}, Book: {properties: {a: %s, size: {type: <integer|string>}}}"
        .formatted(ref("Tree"), ref("Loop"), ref("Missing")))).containsExactly("Book.size: Integer -> String");
  }
}

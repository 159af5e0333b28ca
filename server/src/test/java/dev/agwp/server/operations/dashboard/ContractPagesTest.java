package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A queue's contract on its page and in the forms. */
@CiTier
final class ContractPagesTest {
  private static final String ENQUEUE = "Enqueue a job";
  private static final String VIOLATION = "The job does not fit the queue's contract.";
  private static final String ORDERS = """
      {"openapi": "3.1.0", "info": {"title": "Orders", "version": "1"},
       "paths": {
         "/charge": {"post": {"summary": "Charge a <b>customer</b>",
           "requestBody": {"content": {"application/json": {"schema": {"$ref": "#/components/schemas/Charge"}}}},
           "responses": {"200": {"$ref": "#/components/responses/Paid"}}}},
         "/refund": {"$ref": "#/components/pathItems/Refund"},
         "/": {"post": {"responses": {"200": {"description": "Done"}}}}},
       "components": {
         "pathItems": {"Refund": {"post": {"summary": "Refund a payment", "requestBody": {"$ref": "#/components/requestBodies/Refund"},
           "responses": {"200": {"description": "Done"}}}}},
         "requestBodies": {"Refund": {"content": {"application/json": {"example": {"payment": 12345678901234567890},
           "schema": {"type": "object", "required": ["payment"], "properties": {"payment": {"type": "integer"}}}}}}},
         "responses": {"Paid": {"description": "The payment", "content": {"application/json": {"schema":
           {"type": "object", "required": ["paid_at"], "properties": {"paid_at": {"type": "string", "format": "date-time"}}}}}}},
         "schemas": {
           "Order": {"type": "object", "required": ["order"], "properties": {"order": {"type": "string", "pattern": "^o-[0-9]{4}$"}}},
           "Line": {"type": "object", "required": ["amount"], "properties": {
             "amount": {"type": "string", "format": "decimal", "description": "The price <img src=x> with tax"},
             "count": {"type": "integer", "minimum": 1, "maximum": 9007199254740993}}},
           "Charge": {"allOf": [{"$ref": "#/components/schemas/Order"}, {"required": ["currency", "lines"], "properties": {
             "currency": {"type": "string", "enum": ["eur", "usd"]},
             "lines": {"type": "array", "minItems": 1, "items": {"$ref": "#/components/schemas/Line"}},
             "note": {"anyOf": [{"type": "string", "maxLength": 80}, {"type": "null"}]}}}]}}}}
      """;

  private static Browser browser;
  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();

  @BeforeAll
  static void openBrowser() {
    browser = Browser.open();
  }

  @AfterEach
  void stopServer() {
    browser.script("location = 'about:blank'");
    database.close();
  }

  @AfterAll
  static void closeBrowser() {
    if (browser != null) {
      browser.close();
    }
  }

  @Test
  void queue_page_lists_fields_and_loads_each_revision_once() throws IOException {
    setContract("orders", ORDERS, 0);
    open("queues/orders");
    assertThat(browser.text()).contains("Revision 1, set by local", "charge Charge a <b>customer</b>", "refund Refund a payment", "No type");

    browser.clickOn("#type-charge");
    browser.awaitText("paid_at");
    assertThat(rows("Payload of charge")).containsExactly(
        "order|string|Yes|Pattern ^o-[0-9]{4}$",
        "currency|string|Yes|Allowed: \"eur\", \"usd\"",
        "lines|array of object|Yes|Minimum items 1",
        "lines[].amount|string (decimal)|Yes|The price <img src=x> with tax",
        "lines[].count|integer|No|At least 1 · At most 9007199254740993",
        "note|string or null|No|Maximum length 80");
    assertThat(rows("Result of charge")).containsExactly("paid_at|string (date-time)|Yes|");
    browser.checkLooks("queue-contract");
    api.patch("/v1/queues/orders", "{\"paused\": true}").ok();
    refresh("Resume");
    assertThat(contractRequests()).isEqualTo(1);

    setContract("orders", ORDERS.replace("\"usd\"", "\"chf\""), 1);
    refresh("Revision 2");
    assertThat(browser.text()).contains("\"eur\", \"chf\"");
    assertThat(browser.count(".job-type details[open]")).isEqualTo(1);

    api.post("/v1/queues/orders/contract/remove", "").ok();
    refresh("None. Add one with agwp queues contract set.");
    assertThat(contractRequests()).isEqualTo(2);
    assertThat(browser.page("audit")).contains("Contract updated", "Contract removed", "revision=2");
  }

  @Test
  void form_follows_the_queue_and_the_type_and_keeps_edits() {
    setContract("orders", ORDERS, 0);
    open("jobs");
    browser.ask(ENQUEUE);
    browser.fill("queue", "plain");
    await().until(() -> browser.count("select#type") == 0 && payload().equals("{}"));
    browser.fill("queue", "orders");
    await().untilAsserted(() -> assertThat(payload()).contains("\"order\": \"o-1111\""));

    browser.clickOn("#type [value=refund]");
    assertThat(payload()).isEqualToIgnoringWhitespace("{\"payment\": 12345678901234567890}");
    browser.fill("payload", "{\"mine\": 1}");
    browser.clickOn("#type [value=charge]");
    browser.clickOn("#type [value=refund]");
    assertThat(payload()).isEqualTo("{\"mine\": 1}");
    assertThat(browser.asked()).contains("Your payload was kept.");

    browser.click("Replace with the example");
    browser.answer(ENQUEUE);
    browser.awaitText("Enqueued refund");
    assertThat(api.get("/v1/jobs").text()).contains("\"type\":\"refund\"", "12345678901234567890");
  }

  @Test
  void errors_lead_to_their_fields_and_the_input_is_kept() throws IOException {
    setContract("orders", ORDERS, 0);
    String typed = "{\"order\": \"o-1042\", \"curency\": \"eur\", \"lines\": [" + "\n".repeat(40)
        + "{\"amount\": \"1.10\", \"count\": 9007199254740993},\n{\"amount\": 2.50},\n{}]}";
    open("queues/orders");
    browser.clickOn("#enqueue-charge");
    browser.fill("payload", typed);
    browser.answer(ENQUEUE);
    browser.awaitText(VIOLATION);

    assertThat(payload()).isEqualTo(typed);
    assertThat(browser.count("#payload[aria-invalid=true][aria-describedby=payload-error]:focus")).isEqualTo(1);
    assertThat(browser.text("#payload-error")).contains("currency is required");
    assertThat(textFrom("lines/1/amount")).startsWith("\"amount\": 2.50");
    assertThat(((Number) browser.script("return document.getElementById('payload').scrollTop")).intValue()).isPositive();
    assertThat(textFrom("lines/2/amount")).isEqualTo("}]}");
    assertThat(textFrom("curency")).startsWith("\"curency\"");
    browser.clickOn("dialog summary");
    browser.checkLooks("enqueue-contract");

    setContract("orders", ORDERS.replace("/charge", "/bill"), 1);
    browser.answer(ENQUEUE);
    browser.awaitText("charge (not in the contract)");
    assertThat(browser.text("#type-error")).startsWith("charge is not a type");
    assertThat(browser.count("#type[aria-invalid=true][aria-describedby=type-error]")).isEqualTo(1);
    assertThat(payload()).isEqualTo(typed);

    browser.clickOn("#type [value=bill]");
    browser.fill("payload", "{\"order\": \"o-1042\", \"currency\": \"eur\", \"lines\": [{\"amount\": \"1.10\", \"count\": 9007199254740993}]}");
    browser.answer(ENQUEUE);
    browser.awaitText("Enqueued bill");
    assertThat(api.get("/v1/jobs").text()).contains("9007199254740993");
  }

  @Test
  void server_accepts_generated_examples() {
    StringBuilder formats = new StringBuilder();
    for (String format : List.of("date-time", "date", "time", "duration", "decimal", "byte", "uuid", "email", "uri")) {
      formats.append("{\"type\": \"string\", \"format\": \"").append(format).append("\"}, ");
    }
    JsonNode current = enqueueExample("current", "3.1.0", """
        {"type": "array", "items": false, "prefixItems": [%s
          {"type": "string", "minLength": 12}, {"type": "string", "maxLength": 2},
          {"type": "string", "pattern": "^[A-Z]+\\\\.\\\\d{2,}x?$", "minLength": 9},
          {"type": "integer", "exclusiveMinimum": 10, "multipleOf": 7}, {"type": "integer", "minimum": 9007199254740993},
          {"type": "number", "exclusiveMinimum": 0, "exclusiveMaximum": 0.5}, {"type": "number", "maximum": -2.05, "multipleOf": 0.1},
          {"type": ["null", "boolean"]}, {"const": 0}, {"type": "string", "contentEncoding": "base64"},
          {"allOf": [{"enum": ["a", "b"]}, {"enum": ["b", "c"]}]},
          {"type": "array", "minItems": 3, "uniqueItems": true, "items": {"type": "string"}},
          {"type": "object", "minProperties": 1, "properties": {"__proto__": {"type": "integer"}}},
          {"type": "object", "properties": {"card": {"type": "string"}, "iban": {"type": "string"}},
           "oneOf": [{"required": ["card"]}, {"required": ["iban"]}]}]}
        """.formatted(formats));
    assertThat(current).hasSize(23);

    JsonNode older = enqueueExample("older", "3.0.3", """
        {"type": "object", "required": ["ratio"], "properties": {"tag": {"type": "string", "example": "rush"},
          "ratio": {"type": "integer", "nullable": true, "minimum": 5, "exclusiveMinimum": true}}}
        """);
    assertThat(older.toString()).isEqualTo("{\"tag\":\"rush\",\"ratio\":6}");
  }

  @Test
  void schedule_form_and_run_now_name_the_fields() {
    api.patch("/v1/schedules/yearly", "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"orders\", \"type\": \"refund\"}}").ok();
    api.post("/v1/queues/orders/contract", "{\"force\": true, \"document\": " + ORDERS + "}").ok();
    open("schedules");
    browser.ask("Run now");
    browser.answer("Run now");
    browser.awaitText("job.payload/payment is required");

    browser.ask("Edit");
    browser.fill("job", "{\"queue\": \"orders\", \"type\": \"refund\", \"payload\": {\"payment\": \"7\"}}");
    browser.answer("Edit");
    browser.awaitText(VIOLATION);
    assertThat(textFrom("payload/payment")).isEqualTo("\"payment\": \"7\"}}");

    browser.fill("job", "{\"queue\": \"orders\", \"type\": \"refund\", \"payload\": {\"payment\": 7}}");
    browser.answer("Edit");
    browser.awaitText("Saved yearly.");
  }

  /** Submits the form's example for a payload with one required field, and returns the value of that field. */
  private JsonNode enqueueExample(String queue, String version, String schema) {
    setContract(queue, """
        {"openapi": "%s", "info": {"title": "Examples", "version": "1"}, "paths": {"/": {"post": {"responses": {"200": {"description": "Done"}},
          "requestBody": {"content": {"application/json": {"schema": {"type": "object", "required": ["value"], "properties": {"value": %s}}}}}}}}}
        """.formatted(version, schema), 0);
    open("queues/" + queue);
    browser.awaitText("The contract does not describe a result.");
    browser.ask(ENQUEUE);
    browser.answer(ENQUEUE);
    browser.awaitText("Enqueued Job");
    return api.get("/v1/jobs?queue=" + queue).ok().at("/jobs/0/payload/value");
  }

  private void setContract(String queue, String document, int replaced) {
    api.post("/v1/queues/" + queue + "/contract", "{\"expected_revision\": " + replaced + ", \"document\": " + document + "}").ok();
  }

  private void open(String page) {
    browser.open(api.base().resolve("/ui#/" + page));
  }

  private static void refresh(String expected) {
    browser.script("dispatchEvent(new Event('agwp-changed'))");
    browser.awaitText(expected);
  }

  private static long contractRequests() {
    return (Long) browser.script("return performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('/contract')).length");
  }

  private static List<String> rows(String table) {
    Object rows = browser.script("return [...document.querySelectorAll('table[aria-label=\"" + table + "\"] tbody tr')]"
        + ".map((row) => [...row.cells].map((cell) => cell.textContent).join('|')).join('\\n')");
    return rows.toString().lines().toList();
  }

  private static String payload() {
    return (String) browser.script("return document.getElementById('payload').value");
  }

  /** Presses an error's button, and returns the focused text from the cursor on. */
  private static String textFrom(String field) {
    browser.click(field);
    return (String) browser.script("return document.activeElement.value.slice(document.activeElement.selectionStart)");
  }
}

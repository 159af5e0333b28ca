package dev.agwp.spec.diff.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.diff.gate.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A removal is located in the old document, and at its nearest surviving parent in the new one. */
final class RemovalLocationTest {
  private static final Map<String, String> SPLIT = Map.of("api.yaml", """
      openapi: 3.2.0
      servers: [{url: /shop}]
      paths:
        /health: {get: {}}
        /orders:
          $ref: orders.yaml
        /carts:
          get: {operationId: Item, responses: {'200': {content: {application/json: {schema: {$ref: carts/Item.yaml}}}}}}
          query: {operationId: Unused}
          additionalOperations:
            COPY: {$ref: copy.yaml}
            PURGE: {}
      webhooks:
        paid: {post: {}}
        shipped: {$ref: hook.yaml}
      components:
        schemas:
          Unused: {type: string}
          Legacy: {type: integer}
      """, "orders.yaml", """
      summary: Orders
      delete: {}
      get:
        responses:
          '200':
            content:
              application/jsonl:
                itemSchema:
                  properties:
                    item: {$ref: orders/Item.yaml}
                    cursor: {type: string}
      """, "hook.yaml", "summary: Shipped\npost: {}\n",
      "copy.yaml", "summary: Copy\nparameters:\n- {name: to, in: query}\n- {name: deep, in: query}\n",
      "orders/Item.yaml", "type: object\nproperties:\n  id: {type: string}\n  price: {type: number}\n",
      "carts/Item.yaml", "type: object\nproperties:\n  id: {type: string}\n  price: {type: integer}\n");
  private static final String SWAGGER = """
      swagger: '2.0'
      info: {title: Shop, version: 1.0.0}
      paths:
        /orders:
          delete: {responses: {'204': {description: Deleted}}}
          post:
            parameters:
            - {name: dry, in: query, type: boolean}
            - name: order
              in: body
              schema:
                properties:
                  order: {$ref: '#/definitions/Order'}
                  coupon: {type: string}
            responses:
              '200':
                description: Created
                schema:
                  properties:
                    id: {type: string}
                    total: {type: number}
      definitions:
        Order:
          properties:
            id: {type: string}
            note: {type: string}
      """;

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      servers:  | old/api.yaml:2
      /health:  | new/api.yaml:3 (was old/api.yaml:4)
      query:    | new/api.yaml:7 (was old/api.yaml:9)
      PURGE:    | new/api.yaml:10 (was old/api.yaml:12)
      delete:   | new/api.yaml:5 (was old/orders.yaml:2)
      shipped:  | new/api.yaml:13 (was old/hook.yaml:2)
      deep,     | new/copy.yaml:2 (was old/copy.yaml:4)
      Legacy:   | new/api.yaml:17 (was old/api.yaml:19)
      cursor:   | new/orders.yaml:8 (was old/orders.yaml:11)
      price: .*number  | new/orders/Item.yaml:2 (was old/orders/Item.yaml:4)
      price: .*integer | new/carts/Item.yaml:2 (was old/carts/Item.yaml:4)
      """)
  void removal_is_located_in_a_split_document(String removedLine, String expected) throws IOException {
    assertThat(firstLocation(SPLIT, removedLine)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      delete: | new/api.yaml:4 (was old/api.yaml:5)
      dry,    | new/api.yaml:6 (was old/api.yaml:8)
      coupon: | new/api.yaml:9 (was old/api.yaml:14)
      total:  | new/api.yaml:16 (was old/api.yaml:21)
      note:   | new/api.yaml:23 (was old/api.yaml:26)
      """)
  void removal_is_located_in_a_swagger_2_document(String removedLine, String expected) throws IOException {
    assertThat(firstLocation(Map.of("api.yaml", SWAGGER), removedLine)).isEqualTo(expected);
  }

  private String firstLocation(Map<String, String> files, String removedLine) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      write("old/" + file.getKey(), file.getValue());
      write("new/" + file.getKey(), file.getValue().replaceAll(".*" + removedLine + ".*\n", ""));
    }
    Run run = Run.in(directory, "old/api.yaml", "new/api.yaml");
    assertThat(run.status()).as(run.errors()).isEqualTo(1);
    return run.output().lines().filter(line -> line.startsWith("  at ")).findFirst().orElseThrow().substring("  at ".length());
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(directory.resolve(file).getParent());
    Files.writeString(directory.resolve(file), text);
  }
}

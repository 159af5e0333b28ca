package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Swagger 2.0 documents, compared with each other and with OpenAPI 3. */
final class SwaggerInputTest {
  private static final String HEADER = "swagger: '2.0'\ninfo: {title: Library, version: 1.0.0}\n";

  private final DocumentFiles files;

  SwaggerInputTest(@TempDir Path directory) {
    files = new DocumentFiles(directory);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {name: q, in: query, type: string, required: <false/true>}
      {name: Authorization, in: header, type: string, required: <false/true>}
      {name: Accept, in: header, type: string, enum: [v2<, v1/>]}
      {name: q, in: query, type: integer, format: int64, enum: [1, 2<, 9000000000/>]}
      {name: q, in: query, type: array, items: {type: string}, collectionFormat: <csv/multi>}
      {name: q, in: query, type: array, items: {type: string}, collectionFormat: <multi/tsv>}
      {name: q, in: header, type: array, items: {type: string}, collectionFormat: <csv/pipes>}
      {name: q, in: formData, type: array, items: {type: string}, collectionFormat: <csv/multi>}
      {name: q, in: formData, type: string, maxLength: <9/5>}
      {name: q, in: formData, type: file, required: <false/true>}
      {name: q, in: body, schema: {type: string, x-nullable: <true/false>}}
      {name: q, in: body, schema: {properties: {a: {type: object, maxProperties: <9/5>}}}}
      {name: q, in: body, schema: {allOf: [{type: object}], additionalProperties: <true/false>}}
      """)
  void a_breaking_change_to_a_shared_parameter_survives_the_conversion(String parameter) throws IOException {
    files.writeBoth("api.yaml", HEADER + "paths: {/books: {parameters: [{$ref: '#/parameters/Q'}], post: {}}}\nparameters: {Q: " + parameter + "}");

    assertThat(files.compare().errors()).isEmpty();
    assertThat(files.compare().status()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"maxLength: 1, api.yaml:7", "maxLength: 2, api.yaml:12", "maxLength: 3, api.yaml:20", "maxLength: 4, Author.yaml:2",
      "maxLength: 5, api.yaml:18"})
  void a_change_is_located_in_the_swagger_file(String limit, String location) throws IOException {
    files.writeBoth("api.yaml", HEADER + """
        paths:
          /books:
            put:
              parameters:
              - {name: note, in: formData, type: string, maxLength: 1}
            post:
              parameters:
              - name: body
                in: body
                schema: {properties: {note: {maxLength: 2}, book: {$ref: '#/definitions/Book'}, copy: {$ref: '#/responses/Id/schema'}}}
            get:
              responses:
                200:
                  schema:
                    properties:
                      note: {maxLength: 5}
        definitions:
          Book: {properties: {title: {maxLength: 3}, author: {$ref: Author.yaml}}}
        responses: {Id: {schema: {type: string}}}
        """.replace(limit, limit + "<0/>"));
    files.writeBoth("Author.yaml", "properties:\n  name: {maxLength: 4}\n  by: {$ref: 'api.yaml#/definitions/Book'}".replace(limit, limit + "<0/>"));

    assertThat(files.location()).isEqualTo("new/" + location);
  }

  @Test
  void a_document_equals_its_openapi_3_successor() throws IOException {
    files.write("old/api.yaml", HEADER + """
        host: library.example
        basePath: /v1
        schemes: [https]
        security: [{login: []}]
        securityDefinitions: {login: {type: basic}}
        paths:
          /books:
            post:
              produces: [application/json]
              parameters:
              - {name: tags, in: query, type: array, items: {type: string}}
              - {name: scan, in: formData, type: file, required: true}
              responses: {200: {$ref: '#/responses/Book'}}
        responses:
          Book: {description: ok, headers: {Shelf: {type: integer}}, schema: {$ref: '#/definitions/Book'}}
        definitions:
          Book: {type: object, discriminator: kind, properties: {kind: {type: string}, title: {type: string, x-nullable: true}}}
        """);
    String successor = """
        openapi: 3.1.0
        info: {title: Library, version: 1.0.0}
        servers: [{url: 'https://library.example/v1'}]
        security: [{login: []}]
        paths:
          /books:
            post:
              parameters: [{name: tags, in: query, explode: false, schema: {type: array, items: {type: string}}}]
              requestBody:
                required: true
                content: {multipart/form-data: {schema: {type: object, required: [scan], properties: {scan: {type: string, format: binary}}}}}
              responses:
                200:
                  description: ok
                  headers: {Shelf: {schema: {type: integer}}}
                  content: {application/json: {schema: {$ref: '#/components/schemas/Book'}}}
        components:
          securitySchemes: {login: {type: http, scheme: basic}}
          schemas:
            Book: {type: object, discriminator: {propertyName: kind}, properties: {kind: {type: string}, title: {type: [string, 'null']}}}
        """;
    files.write("new/api.yaml", successor);
    assertThat(files.rules()).isEmpty();

    files.write("new/api.yaml", successor.replace("explode: false, ", ""));
    assertThat(files.compare().status()).isEqualTo(1);
  }

  @Test
  void a_new_required_authorization_header_is_a_break() throws IOException {
    files.writeBoth("api.yaml", HEADER + "paths: {/loan: {get: {parameters: [</{name: Authorization, in: header, type: string, required: true}>]}}}");

    assertThat(files.rules()).containsExactly("parameter-required", "generated-signature-changed");
  }

  @Test
  void declaring_the_json_media_types_is_no_break() throws IOException {
    String document = HEADER + "paths: {/books: {post: {parameters: [{name: b, in: body, schema: {}}], responses: {200: {schema: {type: string}}}}}}";
    files.write("old/api.yaml", document);
    files.write("new/api.yaml", document + "\nconsumes: [application/json]\nproduces: [application/json]");

    assertThat(files.compare().status()).isZero();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      host: library.example                                             | nothing to compare
      paths: {/books: {get: {parameters: [{name: q, in: form}]}}}       | parameter q of get /books is not valid Swagger 2.0
      paths: {/books: {get: {parameters: [{$ref: '#/parameters/Q'}]}}}  | '#/parameters/Q points to a target that does not exist'
      """)
  void an_invalid_document_is_an_error(String content, String error) throws IOException {
    files.writeBoth("api.yaml", HEADER + content);

    assertThat(files.compare().status()).isEqualTo(2);
    assertThat(files.compare().errors()).contains("api.yaml", error);
  }

  @ParameterizedTest
  @CsvSource({"{$ref: '%s'}", "{get: {parameters: [{$ref: '%s'}]}}", "{get: {responses: {200: {schema: {$ref: '%s'}}}}}"})
  void a_remote_reference_is_an_error_and_is_not_fetched(String item) throws IOException {
    AtomicInteger requests = new AtomicInteger();
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> {
      requests.incrementAndGet();
      exchange.close();
    });
    server.start();
    try {
      String url = "http://localhost:" + server.getAddress().getPort() + "/part.yaml";
      files.writeBoth("api.yaml", HEADER + "paths: {/books: " + item.formatted(url) + "}");

      assertThat(files.compare().errors()).contains(url, "bundle the document first");
      assertThat(requests).hasValue(0);
    } finally {
      server.stop(0);
    }
  }
}

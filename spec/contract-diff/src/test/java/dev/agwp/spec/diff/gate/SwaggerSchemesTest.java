package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Swagger 2.0 document or operation that drops a scheme breaks the clients that use it. */
final class SwaggerSchemesTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      schemes: [https<, http/>]                      | ''                          | server-url-removed
      basePath: /v1, schemes: [https<, http/>]       | ''                          | server-url-removed
      host: a.test, schemes: [https<, http/>]        | ''                          | server-url-removed
      schemes: [https</, http>]                      | ''                          | server-url-added
      </schemes: [https]>                            | ''                          | ''
      <schemes: [https]/>                            | ''                          | ''
      host: a.test</, schemes: [https]>              | ''                          | server-url-added
      schemes: [https]</, host: a.test>              | ''                          | server-url-added
      schemes: [<http]/https], host: a.test>         | ''                          | server-url-removed server-url-added
      schemes: [https, http]                         | '</schemes: [https]>'       | server-url-removed
      host: a.test, schemes: [https, http]           | '</schemes: [https]>'       | server-url-removed
      host: a.test, basePath: /v1, schemes: [https]  | 'schemes: [https<, wss/>]'  | server-url-removed
      host: a.test, basePath: /v1, schemes: [https]  | '<schemes: [https, wss]/>'  | server-url-removed
      host: a.test, schemes: [https]                 | '</schemes: [https]>'       | ''
      """)
  void only_a_dropped_scheme_is_a_break(String document, String operation, String rules, @TempDir Path directory) throws IOException {
    DocumentFiles files = new DocumentFiles(directory);
    files.writeBoth("api.yaml", "---\n{swagger: '2.0', info: {version: 1.0.0}, paths: {/books: {get: {" + operation + "}}}, " + document + "}");

    assertThat(String.join(" ", files.rules())).isEqualTo(rules);
  }
}

package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the author of a pull request can put before the gate. */
final class HostileInputTest {
  @TempDir
  private Path folder;

  private Run compareWith(String after, String option) throws IOException {
    Files.writeString(folder.resolve("old.yaml"), "openapi: 3.1.0\npaths: {/x: {get: {}}}");
    Files.writeString(folder.resolve("new.yaml"), "openapi: 3.1.0\n" + after);
    return Run.in(folder, "old.yaml", "new.yaml", option);
  }

  @Test
  void a_gate_for_nobody_is_refused() throws IOException {
    Run run = compareWith("paths: {/y: {get: {}}}", "--breaks=,");

    assertThat(run.status()).isEqualTo(2);
    assertThat(run.errors()).contains("--breaks is empty");
  }

  @Test
  void a_reference_to_a_device_is_refused() throws IOException {
    Run run = compareWith("paths: {/x: {$ref: /dev/null}}", "--format=table");

    assertThat(run.status()).isEqualTo(2);
    assertThat(run.errors()).contains("regular file");
  }

  /** Each as openapi-generator reads it, or OpenAPI. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      1 | x-r: &r true        | {get: {parameters: [{name: q, in: query, "required":*r}]}}
      1 | x-r: &r [&r true]   | {get: {parameters: [{name: q, in: query, required: *r }]}}
      1 | x-r: none           | {get: {parameters: [{name: q, in: query, required: 'True'}]}}
      2 | x-r: none           | {get: {parameters: [{name: q, in: query, !!merge x-note: {required: true}}]}}
      2 | x-r: none           | {get: {parameters: [{name: q, in: query, <<: [{"<<": {required: false}}, {required: true}]}]}}
      1 | x-r: none           | {get: {parameters: [{name: q, in: query, <<: {required: true}}]}}
      0 | x-r: ['<<', {a: b}] | {get: {x-note: {"<<": shifts}}}
      1 | x-r: {get: {}}      | {$ref: '#/x-r', parameters: [{name: q, in: query, required: true}]}
      0 | x-r: {get: {}}      | {$ref: '#/x-r', parameters: [{name: q, in: query}]}
      1 | x-r: {}             | {get: {$ref: '#/x-r', parameters: [{name: q, in: query, required: true}]}}
      1 | x-r: {get: {parameters: [$ref: p.yaml]}}     | {$ref: '#/x-r', get: {}}
      1 | x-r: {get: {}, parameters: [$ref: p.yaml]}   | {$ref: '#/x-r', parameters: [{name: q, in: query}]}
      1 | x-r: {parameters: [{name: q, in: query}]}    | {$ref: '#/x-r', get: {}}
      0 | x-r: {get: {}}      | {$ref: '#/x-r', get: {tags: [t]}}
      1 | x-files: {p.yaml: {name: q, in: query}} | {get: {parameters: [{$ref: p.yaml}]}}
      """)
  void no_way_to_write_it_lets_a_break_pass(int status, String beside, String path) throws IOException {
    Files.writeString(folder.resolve("p.yaml"), "{name: q, in: query, required: true}");

    Run run = compareWith(beside + "\npaths: {/x: " + path + "}", "--breaks=old-clients");

    assertThat(run.status()).as(run.toString()).isEqualTo(status);
  }

  @Test
  @CiTier
  void a_file_that_is_named_as_the_base_does_not_stand_in_for_it() throws IOException {
    assumeTrue(Command.isInstalled("git") || Command.inCi(), "git is not installed");
    compareWith("paths: {/y: {get: {}}}", "--format=table");
    Command.run(folder, List.of("git", "init", "-q")).orThrow();
    Command.run(folder, List.of("git", "add", "old.yaml")).orThrow();
    Files.copy(folder.resolve("new.yaml"), folder.resolve(":old.yaml"));

    Run run = Run.in(folder, ":old.yaml", "new.yaml");

    assertThat(run.status()).isEqualTo(2);
    assertThat(run.errors()).contains("this is both a git revision and a file name");
    assertThat(Run.in(folder, "./:old.yaml", "new.yaml").status()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-", "--batch=a:b"})
  void a_reference_is_no_word_of_a_command_line(String reference) throws IOException {
    assertThat(compareWith("paths: {/x: {$ref: '" + reference + "'}}", "--format=table").errors()).contains("./" + reference + ": ");
  }

  @Test
  void a_list_where_other_files_are_to_stand_is_refused_by_name() throws IOException {
    assertThat(compareWith("x-files: [a]\npaths: {/x: {$ref: old.yaml}}", "--format=table").errors()).hasLineCount(1)
        .contains("x-files key of its own");
  }

  @Test
  void an_error_that_quotes_a_document_is_one_line_and_no_command() throws IOException {
    Run run = compareWith("paths: {/x: {$ref: \"#/x\\n::error::forged \\e[2J ##[error]too\"}}", "--format=table");

    assertThat(run.errors()).matches("[ -~]*forged[ -~]*\\R").doesNotContain("##[");
  }

  @Test
  @Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD)
  void schemas_that_each_are_all_the_others_are_refused() throws IOException {
    String all = IntStream.range(0, 14).mapToObj(i -> "{$ref: '#/components/schemas/S" + i + "'}").collect(Collectors.joining(", "));
    String schemas = IntStream.range(0, 14).mapToObj(i -> "S" + i + ": {allOf: [" + all + "]}").collect(Collectors.joining(", "));
    Files.writeString(folder.resolve("a.yaml"), "openapi: 3.1.0\ncomponents: {schemas: {" + schemas + "}}");
    Files.writeString(folder.resolve("b.yaml"), "openapi: 3.1.0\ncomponents: {schemas: {" + schemas.replace("]}", "], maxLength: 1}") + "}}");

    assertThat(Run.in(folder, "a.yaml", "b.yaml").errors()).contains("too many schemas include each other through allOf");
  }

  @Test
  void aliases_of_a_long_text_are_refused_before_they_take_the_memory() throws IOException {
    StringBuilder aliases = new StringBuilder("x-0: &a0 " + "x".repeat(2_000));
    for (int level = 1; level <= 6; level++) {
      aliases.append("\nx-%d: &a%d [%s]".formatted(level, level, ("*a" + (level - 1) + ", ").repeat(10)));
    }

    assertThat(compareWith(aliases + "\npaths: {}", "--format=table").errors()).contains("expand to more than 64000000 characters");
  }

  @Test
  void a_heap_that_is_too_small_does_not_pass_for_a_break() throws IOException {
    Files.writeString(folder.resolve("a.json"), "{\"openapi\": \"3.1.0\", \"paths\": {}, \"x-a\": [" + "[],".repeat(1_000_000) + "[]]}");

    Command.Finished run = Command.run(folder,
        Command.java("-Xmx32m", "-cp", System.getProperty("java.class.path"), ContractDiffCommand.class.getName(), "a.json", "a.json"));

    assertThat(run.status()).as(run.output()).isEqualTo(2);
    assertThat(run.output()).hasLineCount(1).contains("try java -Xmx2g");
  }

  @Test
  void a_title_makes_no_link_and_calls_nobody_in_a_comment() throws IOException {
    Run run = compareWith("info: {title: 'WWW.agwp.example @team #7', version: '1'}\npaths: {/y: {get: {}}}", "--format=markdown");

    assertThat(run.output()).startsWith("### WWW&#46;agwp.example &#64;&#8203;team &#35;&#8203;7:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"table", "junit"})
  void a_document_cannot_forge_a_line_or_spoil_xml(String format) throws IOException {
    Run run = compareWith("info: {version: \"1\\n::error::x\"}\npaths: {\"/y\\uFFFF\": {get: {}}}", "--format=" + format);

    assertThat(run.status()).isEqualTo(1);
    assertThat(run.output()).doesNotContain("\n::error").doesNotContain("\uFFFF");
  }
}

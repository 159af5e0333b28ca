package dev.agwp.checks.file;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.attestation.Sha256;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.spec.text.InvalidInputException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChecksFileTest {
  @Test
  void checks_follow_their_dependencies() {
    ChecksFile file = read("checks:\n  ship: {queue: q, after: [unit, lint]}\n  unit: {queue: q, after: [lint]}\n  lint: {queue: q}\n");

    assertThat(file.checks()).extracting(Check::name).containsExactly("lint", "unit", "ship");
  }

  @Test
  void scalars_follow_yaml_1_2_and_keep_their_digits() {
    Check check = read("""
        checks:
          a:
            queue: q
            payload: {on: no, day: 2027-01-04, time: 1:30, ten: 10, go: 1.20, none: ~, id: 9007199254740993, ratio: 0.10000000000000000001, s: "1"}
        """).checks().get(0);

    assertThat(check.fields().get("payload")).hasToString("""
        {"on":"no","day":"2027-01-04","time":"1:30","ten":10,"go":1.20,"none":null,"id":9007199254740993,"ratio":0.10000000000000000001,"s":"1"}""");
  }

  @Test
  void anchors_share_defaults_that_a_check_can_override() {
    ChecksFile file = read("x-base: &base {queue: ci, priority: 1}\nchecks:\n  a: {priority: 2, <<: *base}\n  b: *base\n");

    assertThat(file.checks()).extracting(check -> check.queue() + check.fields().get("priority")).containsExactly("ci2", "ci1");
  }

  @Test
  void digest_depends_on_the_checks_and_not_on_layout_or_encoding() {
    String digest = read("checks: {a: {queue: q, payload: {n: 1, m: 2}}}").digest();
    String windows = "# Checks\r\nchecks:\r\n  a:\r\n    payload: {m: 2, n: 1}\r\n    queue: 'q'\r\n";

    assertThat(ChecksFile.parse(windows.getBytes(UTF_16), "windows.yaml").digest()).isEqualTo(digest);
    for (String payload : List.of("{n: 1, m: 3}", "{n: 1.0, m: 2}")) {
      assertThat(read("checks: {a: {queue: q, payload: " + payload + "}}").digest()).as(payload).isNotEqualTo(digest);
    }
  }

  @Test
  void digest_of_canonical_payloads_still_finds_the_runs_of_1_9_0() {
    assertThat(read("checks: {b: {queue: q, payload: {go: 1.2}}, a: {queue: q}}").digest())
        .isEqualTo(Sha256.of("{\"a\":{\"queue\":\"q\"},\"b\":{\"payload\":{\"go\":1.2},\"queue\":\"q\"}}".getBytes(UTF_8)));
  }

  @Test
  void number_in_scientific_notation_is_accepted() {
    assertThat(read("checks: {a: {queue: q, payload: {rate: 1.5e-7}}}").checks().get(0).payload()).hasToString("{\"rate\":1.5E-7}");
  }

  @ParameterizedTest
  @CsvSource({"01234, 1234", "1234e56, 1.234E+59", "0x1F, 31", "0o17, 15", "+49, 49", ".5, 0.5", "True, true", "NULL, null", "! rg x, rg x"})
  void payload_value_that_yaml_would_change_is_rejected(String source, String changed) {
    String file = "x-shared: &shared\n  ids: [%s]\nchecks:\n  a: {queue: q, payload: {nested: {<<: *shared}}}\n";

    assertThatThrownBy(() -> read(file.formatted(source)))
        .hasMessageContaining(":2: YAML would change the payload value " + source + " to " + changed);
    assertThat(read(file.formatted("'" + source + "'")).checks().get(0).payload().at("/nested/ids/0").textValue()).isEqualTo(source);
  }

  @Test
  void run_checks_combine_defaults_and_keep_the_text_of_values() {
    List<Check> checks = read("""
        defaults: {timeout_seconds: 60, network: true, env: {MODE: 0755, ID: 0123456}}
        checks:
          unit:
            run: true
            matrix: {PYTHON: [3.10, 3.1], OS: [a/b]}
            env: {ID: 1234e56}
            retries: 1
          legacy: {queue: ci, after: [unit]}
        """).checks();

    assertThat(checks).extracting(Check::name).containsExactly("unit:3.10:a-b", "unit:3.1:a-b", "legacy");
    assertThat(checks.get(0).queue()).isEqualTo("checks");
    assertThat(checks.get(0).payload()).hasToString("""
        {"agwp_run_v1":{"script":"true","timeout_seconds":60,"env":{"ID":"1234e56","MODE":"0755","OS":"a/b","PYTHON":"3.10"},\
        "network":true,"retries":1}}""");
    assertThat(checks.get(0).fields().get("timeout_seconds").asInt()).isGreaterThan(120);
    assertThat(checks.get(2).fields()).hasToString("{\"timeout_seconds\":60,\"queue\":\"ci\",\"after\":[\"unit:3.10:a-b\",\"unit:3.1:a-b\"]}");
  }

  @Test
  void queue_and_image_use_matrix_values_and_names_omit_the_digest() {
    String digest = "@sha256:" + "a".repeat(64);
    List<Check> checks = read("""
        defaults: {queue: "ci-${OS}-x", image: $IMAGE}
        checks:
          unit: {run: x, matrix: {OS: [linux, arm], IMAGE: [node:22DIGEST]}}
          tag: {run: x, queue: ci, image: "debian@sha256:$HEX", matrix: {HEX: [OTHER]}}
          host: {run: x, queue: $OS, image: "", matrix: {OS: [mac]}}
        """.replace("DIGEST", digest).replace("OTHER", "b".repeat(64))).checks();

    assertThat(checks).extracting(check -> check.name() + " " + check.queue() + " " + RunSpec.of(check.payload()).image()).containsExactly(
        "unit:linux:node-22 ci-linux-x node:22" + digest, "unit:arm:node-22 ci-arm-x node:22" + digest,
        "tag:bbbbbbbbbbbb ci debian@sha256:" + "b".repeat(64), "host:mac mac ");
  }

  @Test
  void images_that_differ_only_in_their_digests_have_distinct_names_and_other_values_keep_their_digests() {
    String matrix = "matrix: {V: [node@sha256:%s, node@sha256:%s]}".formatted("a".repeat(64), "b".repeat(64));

    assertThat(read("checks: {a: {run: x, image: $V, " + matrix + "}}").checks()).extracting(Check::name).doesNotHaveDuplicates()
        .allMatch(name -> name.matches("a:node-[0-9a-f]{8}"));
    assertThat(read("checks: {a: {run: x, " + matrix + "}}").checks().get(0).name()).isEqualTo("a:node-sha256-" + "a".repeat(64));
  }

  @Test
  void services_keep_their_order_and_extend_the_timeout_of_the_job() {
    List<Check> checks = read("""
        defaults:
          retries: 1
          services:
            db: {run: postgres, ready: pg_isready, timeout_seconds: 100}
            cache: {run: redis-server, ready: true}
        checks:
          unit: {run: x}
          lint: {run: x, services: {}}
        """).checks();

    assertThat(RunSpec.of(checks.get(0).payload()).services())
        .containsExactly(new RunSpec.Service("db", "postgres", "pg_isready", 100), new RunSpec.Service("cache", "redis-server", "true", 60));
    assertThat(RunSpec.of(checks.get(1).payload()).services()).isEmpty();
    assertThat(checks.get(0).fields().get("timeout_seconds").asInt()).isEqualTo(checks.get(1).fields().get("timeout_seconds").asInt() + 2 * 160);
  }

  @Test
  void folded_lines_get_a_warning() {
    ChecksFile file = read("checks:\n  a:\n    run: >\n      one\n      two\n  b:\n    run: >\n      one\n");

    assertThat(file.warnings()).satisfiesExactly(warning -> assertThat(warning).contains(":3: YAML joins these lines"));
  }

  @Test
  void matrix_names_are_distinct_and_valid_for_any_values() {
    List<Check> checks = read("checks: {a: {run: x, matrix: {V: [x/y, x y, é, " + "v".repeat(200) + "]}}}").checks();

    assertThat(checks).extracting(Check::name).hasSize(4).doesNotHaveDuplicates().allMatch(CheckEntry.NAME.asMatchPredicate());
  }

  @ParameterizedTest
  @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
      `` => 1: checks must be a mapping
      checks: {} => 1: checks must be a mapping
      checks:|  a: {queue: q}|jobs: {} => 3: unknown key jobs
      checks:|  a:|    queue: q|    timeout: 5 => 4: unknown key timeout in check a; did you mean timeout_seconds?
      checks:|  a:|    queue: q|    after:|      - b => 5: after of check a names b, which is not a check
      checks:|  a: {queue: q, after: [b]}|  b: {queue: q, after: [c]}|  c: {queue: q, after: [b]} => 4: dependency cycle: b -> c -> b
      checks:|  a: {queue: q, after: [a]} => 2: dependency cycle: a -> a
      checks:|  a: {queue: q}|  a: {queue: r} => 3: duplicate key a
      checks:|  a: {payload: {}} => 2: check a has no queue
      checks:|  a:|    queue: c i => 3: queue of check a must be 1 to 128
      checks:|  a: => 2: check a must be a mapping
      checks:|  a b: {queue: q} => 2: the check name "a b" must be
      checks:|  a: {queue: q, after: b} => 2: after of check a must be a list of strings
      checks:|  a: {queue: q, timeout_seconds: 10m} => 2: timeout_seconds of check a must be an integer
      checks:|  a: {queue: q, unique_key: k} => 2: check a cannot set unique_key
      checks:|  a: {queue: q, payload: {n: .inf}} => 2: .inf is not a number that JSON can represent
      checks:|  a: {queue: !env QUEUE} => 2: the tag !env is not supported
      checks:|  a: &a {queue: q, payload: *a} => 2: an alias contains itself
      checks:|  a:|    run: x|    netwrok: true => 4: unknown key netwrok in check a; did you mean network?
      checks:|  a: {run: x, needs: [b]} => 2: unknown key needs in check a; did you mean after?
      defaults:|  retrys: 1|checks:|  a: {run: x} => 2: unknown key retrys in defaults; did you mean retries?
      defaults:|  run: x|checks:|  a: {queue: q} => 2: defaults cannot set run
      defaults:|  retries: 11|checks:|  a: {run: x} => 2: retries of check a must be an integer from 0 to 10
      checks:|  a:|    run: x|    payload: {} => 4: payload of check a cannot be combined with run
      checks:|  a:|    queue: q|    network: true => 4: network of check a applies only to a check with run
      checks:|  a:|    run: => 3: run of check a must be a script
      checks:|  a:|    run: [x, y] => 3: run of check a must be a script
      checks:|  a:|    run: ! grep x file => 3: YAML would drop the !
      checks:|  a:|    run:|      echo building|      false => 3: run of check a has several lines
      checks:|  a: {run: x, inputs: [src], checkout: [history]} => 2: inputs of check a cannot be combined with checkout
      checks:|  a:|    run: x|    artifacts:|      - ../up => 5: the path ../up in artifacts of check a must be a relative path
      checks:|  a: {run: x, artifacts: ["!docs"]} => 2: the path !docs in artifacts of check a cannot exclude files
      checks:|  a: {run: x, network: yes} => 2: network of check a must be true or false
      checks:|  a: {run: x, checkout: [submodule]} => 2: checkout of check a has the unknown value submodule; did you mean submodules?
      checks:|  a:|    run: x|    env:|      AGWP_COMMIT: x => 5: AGWP_COMMIT cannot be a variable
      checks:|  a: {run: x, env: {A: [1]}} => 2: the value must be a string or a number
      checks:|  a: {run: x, env: {A: 1}, secrets: [A]} => 2: secrets of check a names A, which env or matrix also sets
      checks:|  a: {run: x, matrix: {A: []}} => 2: matrix of check a must map each variable to a list
      checks:|  a: {run: x, matrix: {A: [1]}}|  "a:1": {run: x} => 3: two checks are named a:1
      checks:|  a:|    run: x|    image: node:22 => 4: image of check a must be pinned by digest
      checks:|  a:|    run: x|    matrix: {V: [22]}|    image: node:$V => 5: image of check a must be pinned by digest
      checks:|  a:|    run: x|    image: {name: node} => 4: image of check a must be a string
      checks:|  a:|    run: x|    matrix: {OS: [a]}|    image: ${SO} => 5: image of check a uses $SO, but its matrix has only OS
      defaults:|  queue: ci-$OS|checks:|  a: {run: x} => 2: queue of check a uses $OS, but the check has no matrix
      checks:|  a:|    queue: $OS => 3: queue of check a uses $OS, but the check has no matrix
      checks:|  a:|    run: x|    matrix: {OS: [a/b]}|    queue: $OS => 5: queue of check a must be 1 to 128 characters
      checks:|  a:|    run: x|    services: [db] => 4: services of check a must be a mapping
      checks:|  a:|    run: x|    services:|      db: {run: x} => 5: service db of check a needs both run and ready
      checks:|  a:|    run: x|    services:|      d b: {run: x, ready: x} => 5: the service name "d b" must be
      checks:|  a:|    run: x|    services:|      db:|        image: redis => 6: unknown key image in service db of check a; a service is a command
      checks:|  a: {run: x, services: {db: {run: x, ready: ""}}} => 2: ready of service db of check a must be a script
      checks:|  a: {run: x, services: {db: {run: x, ready: x, timeout_seconds: 0}}} => 2: timeout_seconds of service db of check a must be an integer
      checks:|  a: {run: x, optional: true} => 1: every check is optional
      checks:|  a: {run: x, optional: true}|  b: {run: x, after: [a]} => 3: check b needs the optional check a to pass
      checks:|  a: {queue: q, payload: {agwp_run_v1: {}}} => 2: payload of check a has a key that starts with agwp_run_
      checks:|  a: {queue: q|  b: {queue: q} => 3: invalid YAML
      checks: {a: {queue: q}}|---|checks: {b: {queue: q}} => 3: expected a single document
      """)
  void an_error_names_its_line(String lines, String error) {
    assertThatThrownBy(() -> read(lines.replace('|', '\n'))).isInstanceOf(InvalidInputException.class)
        .hasMessageStartingWith("checks.yaml:" + error);
  }

  private static ChecksFile read(String yaml) {
    return ChecksFile.parse(yaml.getBytes(UTF_8), "checks.yaml");
  }
}

package dev.agwp.cli.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.cli.Agwp;
import dev.agwp.server.gate.resource.GateCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@CiTier
final class GatesCommandTest {
  private static final String UNIT = "{name: unit, queue: ci}";

  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();
  private final GateCalls gate = new GateCalls(api, 1);

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void list_filters_and_limits() {
    gate.tryCreate(UNIT, "repository: shop, branch: main, author: bot, subject_line: \"Fix the total\"").ok();
    gate.enqueue("unit", "ci", "").complete("ci", "passed", "");
    GateCalls newer = new GateCalls(api, 2).create(UNIT);

    assertThat(gates("list").out()).containsSubsequence(newer.id(), "undecided", "0/1", gate.id(), "passed", "1/1", "shop", "main", "Fix the total");
    assertThat(gates("list", "--limit", "1", "--json").out()).isEqualTo(api.get("/v1/gates").ok().at("/gates/0") + "\n");
    Stream.of("--repository=shop", "--branch=main", "--author=bot", "--text=THE TOTAL", "--commit=" + gate.commit().substring(0, 4))
        .forEach(filter -> assertThat(gates("list", filter).out()).contains(gate.id()).doesNotContain(newer.id()));
    assertThat(gates("list", "--limit", "0").status()).isEqualTo(2);
  }

  @Test
  void show_prints_checks_and_failed_tests_by_id_or_commit() {
    gate.create(UNIT + ", {name: docs, queue: ci, optional: true}").enqueue("unit", "ci", "").complete("ci", "failed",
        "result: {tests: {total: 297, failed: 1, failures: [{name: test_total, message: \"expected 1\\n\\u001b[2Jgot 2\"}]}}");

    Ran shown = gates("show", gate.id());

    assertThat(shown.status()).isZero();
    assertThat(shown.out()).doesNotContain("\033").containsSubsequence(gate.commit(), "unit", "failed", "docs", "not_started", "optional",
        "Failed tests of unit:", "test_total", "expected 1", "got 2", "Gate failed");
    assertThat(gates("show", gate.commit().substring(0, 7))).isEqualTo(shown);
    assertThat(gates("show", gate.commit(), "--json").out()).isEqualTo(gate.get() + "\n");
  }

  @Test
  void show_rejects_an_unknown_or_ambiguous_commit_and_names_older_gates() {
    gate.create(UNIT);
    GateCalls newer = new GateCalls(api, 2).create(UNIT);
    assertThat(gates("show", "0000")).isEqualTo(new Ran(1, "", "No gate was found for commit 0000.\n"));
    assertThat(gates("show", "no-such-revision").status()).isEqualTo(2);

    database.change("update gate set commit_id = 'abcd' || substr(commit_id, 5)");
    assertThat(gates("show", "abcd").err()).startsWith("Several commits start with abcd.")
        .contains("\n  abcd" + gate.commit().substring(4), "\n  abcd" + newer.commit().substring(4));

    database.change("update gate set commit_id = '" + gate.commit() + "'");
    Ran shown = gates("show", gate.commit());
    assertThat(shown.out()).contains(newer.id());
    assertThat(shown.err()).contains("older gate " + gate.id());
  }

  private Ran gates(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int status = new CommandLine(Agwp.class).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
        .execute(Stream.of(new String[] {"gates"}, args, new String[] {"--server", api.base().toString()}).flatMap(Stream::of)
            .toArray(String[]::new));
    return new Ran(status, out.toString(), err.toString());
  }
}

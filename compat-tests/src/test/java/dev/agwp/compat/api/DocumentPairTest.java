package dev.agwp.compat.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.diff.Rule;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Keeps the pairs of {@link GeneratorVerdictTest} complete, without running a generator. */
@CiTier
final class DocumentPairTest {
  private static Map<String, DocumentPair> pairs = Map.of();

  @BeforeAll
  static void readPairs() throws IOException {
    pairs = DocumentPair.all().stream().collect(Collectors.toMap(DocumentPair::name, Function.identity()));
  }

  @ParameterizedTest
  @EnumSource
  void every_rule_has_a_pair_that_triggers_it(Rule rule, @TempDir Path scratch) throws IOException {
    DocumentPair pair = Objects.requireNonNull(pairs.get(rule.id()), "api/generators/pairs.yaml needs a pair named " + rule.id());

    assertThat(DiffVerdict.of(pair, pair.options(), scratch).rules()).contains(rule.id());
  }

  @Test
  void the_documents_of_each_pair_differ() {
    assertThat(pairs.values()).noneMatch(pair -> pair.before().equals(pair.after()));
  }

  @Test
  void the_sample_has_twenty_pairs() {
    assertThat(pairs.values()).filteredOn(DocumentPair::sample).hasSize(20);
  }
}

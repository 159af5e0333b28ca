package dev.agwp.compat.api;

import dev.agwp.spec.diff.Breaks;
import java.util.List;

/**
 * The verdict of contract-diff on a pair, beside what happens to its client in one language.
 *
 * @param findings the changes that break the client
 */
record GeneratorResult(String language, DocumentPair pair, DiffVerdict verdict, List<String> findings) {
  enum Outcome { AGREEMENT, MISS, EXTRA_ALARM }

  Outcome outcome() {
    if (findings.isEmpty()) {
      return verdict.breaks().equals(List.of(Breaks.GENERATED_SOURCE)) ? Outcome.EXTRA_ALARM : Outcome.AGREEMENT;
    }
    return verdict.fails() ? Outcome.AGREEMENT : Outcome.MISS;
  }

  @Override
  public String toString() {
    return pair + ": " + findings;
  }
}

package dev.agwp.server.contract.schema;

import java.util.BitSet;
import java.util.List;

/** The syntax tree of a pattern. */
sealed interface Regex {
  record Symbols(BitSet members) implements Regex {}

  record Sequence(List<Regex> parts) implements Regex {}

  record Union(List<Regex> parts) implements Regex {}

  record Repeat(Regex body, int min, int max) implements Regex {
    static final int UNBOUNDED = Integer.MAX_VALUE;
  }
}

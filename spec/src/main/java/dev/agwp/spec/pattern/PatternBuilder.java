package dev.agwp.spec.pattern;

import java.util.BitSet;
import java.util.List;

/** Receives the parts of a pattern from {@link EcmaParser}, the innermost first. Each method can reject a pattern that is too large. */
public interface PatternBuilder<T> {
  /** One symbol of the {@link Alphabet}, which can be an anchor. */
  T symbol(char symbol) throws PatternException;

  T anyOf(BitSet symbols) throws PatternException;

  T union(List<T> parts) throws PatternException;

  T sequence(List<T> parts) throws PatternException;

  T atLeast(T part, int min) throws PatternException;

  T between(T part, int min, int max) throws PatternException;
}

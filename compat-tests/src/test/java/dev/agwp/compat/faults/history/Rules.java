package dev.agwp.compat.faults.history;

import java.util.stream.Stream;

/**
 * What a call may do to a thing when no other runs beside it.
 *
 * @param <S> how the thing stands, comparable by equals
 */
interface Rules<S> {
  S first();

  /** How the thing may stand after the call; nothing when the call could not have been answered so. */
  Stream<S> after(S before, Call call);

  /** Whether a call that nobody knows of can no longer change anything, whatever comes. */
  boolean isTooLate(S now, Call call);
}

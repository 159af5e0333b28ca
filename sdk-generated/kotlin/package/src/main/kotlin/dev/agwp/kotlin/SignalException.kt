package dev.agwp.kotlin

/** [ClaimedJob.waitForSignal] has no value to return. Every later attempt sees the same, so the job becomes dead unless the handler catches this. */
sealed class SignalException(internal val original: RuntimeException) : RuntimeException(original.message)

/** No signal arrived before the timeout. If the handler does not catch this exception, the job becomes dead with the reason `signal_timeout`. */
class SignalTimeoutException internal constructor(original: RuntimeException) : SignalException(original)

/** The signal's value does not fit the type. If the handler does not catch this exception, the job becomes dead with the reason `invalid_signal`. */
class InvalidSignalException internal constructor(original: RuntimeException) : SignalException(original)

/** Returns the end of a handler to the Java runtime, which recognizes only its own signal exceptions. */
internal inline fun <T> forJavaRuntime(handler: () -> T): T =
  try {
    handler()
  } catch (uncaught: SignalException) {
    throw uncaught.original.apply { stackTrace = uncaught.stackTrace }
  }

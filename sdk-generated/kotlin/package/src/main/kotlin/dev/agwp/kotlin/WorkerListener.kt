package dev.agwp.kotlin

/** Hears what a [Worker] does, for logs and metrics. Called on the worker's own threads; be quick. What it throws is logged. */
interface WorkerListener {
  /** A job was claimed and its handler begins. */
  fun claimed(jobId: String) {}

  /** The server has taken the outcome: the handler's, or one without a verdict that says what it threw, or why the server refused its own. */
  fun reported(jobId: String, outcome: Outcome) {}

  /** The claim went back unused, since the worker ends or the handler postponed the job. */
  fun released(jobId: String) {}

  /** The claim was lost or the job timed out, so the handler was cancelled and nothing is reported; [why] says it in words. */
  fun lost(jobId: String, why: String) {}

  /** No answer to the outcome, so whether the server has it is not known; the lease will tell. */
  fun unknown(jobId: String, outcome: Outcome) {}

  /** The server cannot be reached for a claim; the worker tries again. */
  fun unavailable(problem: AgwpException) {}
}

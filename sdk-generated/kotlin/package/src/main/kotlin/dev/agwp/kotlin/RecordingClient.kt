package dev.agwp.kotlin

import dev.agwp.kotlin.models.EnqueueJobRequest

/**
 * A client for unit tests of producers, which needs no server. It records the jobs of [enqueue], [enqueueJob] and [enqueueJobs], and returns them as
 * queued. It does not deduplicate or run jobs. Every other operation throws an [UnsupportedOperationException]. Thread-safe.
 */
class RecordingClient private constructor(private val java: dev.agwp.sdk.RecordingClient) : AgwpClient(Transport(java)) {
  /** Creates a client without jobs. Clients that derive from it, such as [withIdempotentEnqueue], record into the same list. */
  constructor() : this(dev.agwp.sdk.RecordingClient())

  /** The enqueued requests in order. Each job of a batch is one request. */
  val requests: List<EnqueueJobRequest>
    get() = java.requests().map { request ->
      // The payload is converted separately, because the mapper would drop its nulls.
      val payload = request.payload?.withRoundedDecimals()?.withItsNulls()
      ROUNDING_MAPPER.convertValue(request, EnqueueJobRequest::class.java).copy(payload = payload)
    }

  /**
   * Returns the payloads of the jobs with the queue and the name of this type, in order, as a handler would receive them.
   *
   * @throws IllegalStateException if a payload does not decode
   */
  fun <P : Any> payloads(type: JobType<P>): List<P> =
    java.requests().filter { it.queue == type.queue && it.type == type.name }.map { request ->
      type.decode(request.payload.orEmpty()).getOrElse {
        throw IllegalStateException("a recorded job of queue ${type.queue} does not decode: ${it.message}", it)
      }
    }

  /** Returns the payloads of a job type that declares its result. */
  fun <P : Any> payloads(type: JobTypeWithResult<P, *>): List<P> = payloads(type.jobType)

  /** Forgets the recorded jobs. */
  fun clear() = java.clear()
}

package dev.agwp.kotlin

import dev.agwp.kotlin.models.DependencyFailure
import dev.agwp.kotlin.models.EnqueueJobRequest
import dev.agwp.kotlin.models.SequenceMode
import java.time.OffsetDateTime

/** The options of a typed job. [EnqueueJobRequest] documents the meaning, range and default of each. A null option is not sent. */
class JobOptions internal constructor() {
  var priority: Int? = null
  var runAt: OffsetDateTime? = null
  var maxAttempts: Long? = null
  var uniqueKey: String? = null
  var subject: String? = null
  var subjectDigest: String? = null
  var concurrencyKey: String? = null
  var traceparent: String? = null
  var labels: List<String>? = null
  var retryDelaySeconds: Int? = null
  var retryDelayMaxSeconds: Int? = null
  var retryJitterPercent: Int? = null
  var nonRetryableReasons: String? = null
  var name: String? = null
  var after: List<String>? = null
  var onDependencyFailure: DependencyFailure? = null
  var timeoutSeconds: Int? = null
  var requestId: String? = null
  var sequenceKey: String? = null
  var sequenceMode: SequenceMode? = null
  var sequenceVersion: Long? = null
  var haltOnFailure: Boolean? = null
  var maxDelaySeconds: Int? = null
  var startBy: OffsetDateTime? = null
  var delaySeconds: Int? = null

  internal fun request(queue: String, payload: Map<String, Any>) =
    EnqueueJobRequest(
      queue, payload, priority, runAt, maxAttempts, uniqueKey, subjectDigest, concurrencyKey, traceparent, labels, retryDelaySeconds,
      retryDelayMaxSeconds, nonRetryableReasons, name, after, onDependencyFailure, retryJitterPercent, timeoutSeconds, subject, requestId,
      sequenceKey, sequenceMode, sequenceVersion, maxDelaySeconds, startBy, delaySeconds, haltOnFailure = haltOnFailure,
    )
}

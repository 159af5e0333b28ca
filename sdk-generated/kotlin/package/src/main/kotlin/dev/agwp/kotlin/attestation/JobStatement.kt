package dev.agwp.kotlin.attestation

import dev.agwp.kotlin.ClaimedJob
import dev.agwp.kotlin.inPlainJson
import dev.agwp.sdk.JobStatement

/**
 * Builds this claim's in-toto Statement with the predicate `https://agwp.dev/attestation/job/v1`, as UTF-8 JSON for [DsseEnvelope.sign]. The payload
 * digest covers the job's whole payload, including fields that the job type does not have.
 *
 * @param passed whether the statement's result is `PASSED` or `FAILED`
 * @param extra additional fields of the predicate, whose values can be typed and are converted like a result
 * @throws IllegalArgumentException if the job has neither `subject` nor `subject_digest`, or if [extra] has a standard field or is not JSON
 */
fun ClaimedJob.statement(passed: Boolean, extra: Map<String, Any?> = emptyMap()): ByteArray {
  val statement = if (passed) JobStatement.passed(claim) else JobStatement.failed(claim)
  extra.inPlainJson("predicate").forEach(statement::with)
  return statement.toJson()
}

package dev.agwp.kotlin

import dev.agwp.kotlin.models.FieldError
import dev.agwp.kotlin.models.Problem

/**
 * A call that was refused, or whose fate is not known: decide by [code], and for a call on a job, a lease or an integration by [reason]. Words
 * this release does not know are given as they came.
 */
open class AgwpException internal constructor(refusal: Refusal, cause: Throwable?) : RuntimeException(refusal.detail, cause) {
  constructor(status: Int, problem: Problem?, requestId: String?) : this(
    Refusal(
      status,
      problem?.code,
      problem?.reason,
      problem?.detail ?: "HTTP status $status without a problem of AGWP",
      problem?.errors.orEmpty(),
      requestId,
      problem,
    ),
    null,
  )

  /** The HTTP status; 0 when no answer came. */
  val status: Int = refusal.status

  /** The kind of problem, for example `invalid_argument`. When something in between answered it is `internal`. */
  val code: String? = refusal.code

  /**
   * Why a call on a job, a lease or an integration was refused, for example `stale_fencing_token`; any call can have `slow_body` or
   * `server_too_old`. Null where the code says all.
   */
  val reason: String? = refusal.reason

  /** The fields at fault; empty where no field is. */
  val fieldErrors: List<FieldError> = refusal.fieldErrors

  /** What the server's log calls the request; null when no answer came. */
  val requestId: String? = refusal.requestId

  /** All that the server said; null when no answer came, or one that is not of the contract, so that it came from something in between. */
  val problem: Problem? = refusal.problem
}

/** The server said that the caller does not hold the job (any more). Stop working on it: somebody else may. */
class LostClaimException internal constructor(refusal: Refusal, cause: Throwable?) : AgwpException(refusal, cause)

/** The server does not know the caller, code `unauthenticated`, or does not let it do this, `permission_denied`. Give the client another token. */
class AccessRefusedException internal constructor(refusal: Refusal, cause: Throwable?) : AgwpException(refusal, cause)

/**
 * The server applied the request without fields that it does not know. Do not retry the call; upgrade the server. The code is `unimplemented`,
 * the reason is `ignored_fields`, and the status is that of the successful response.
 *
 * @property fields the ignored fields and query parameters by their names on the wire, such as `jobs[0].timezone`. A last item `...` stands for more
 * @property result the operation's response, such as a `Job`
 */
class IgnoredFieldsException internal constructor(refusal: Refusal, val fields: List<String>, val result: Any?) : AgwpException(refusal, null)

/**
 * No answer came, so whether the server did what was asked is not known; the code is `unavailable`. The client has repeated the call already
 * where the contract makes that safe.
 */
class NoAnswerException internal constructor(refusal: Refusal, cause: Throwable?) : AgwpException(refusal, cause)

/** A [Worker] requires fencing, but the server does not report that it checks fencing tokens. The worker has released the jobs that it claimed. */
class UnfencedServerException internal constructor(message: String?) : RuntimeException(message)

internal class Refusal(
  val status: Int,
  val code: String?,
  val reason: String?,
  val detail: String,
  val fieldErrors: List<FieldError>,
  val requestId: String?,
  val problem: Problem?,
)

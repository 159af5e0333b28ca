# Answers of today that differ from those of a release, and why that is right. ReplayTest accepts these differences and no others, and
# fails when an entry allows nothing any more. Exchanges and places are regular expressions for whole names; `is` is how the new answer begins.

- releases: [1.0.0, 1.1.0, 1.2.0, 1.3.0, 1.4.0, 1.5.0]
  exchanges: json\..*\.\.format/method (PUT|DELETE|OPTIONS)
  place: allow
  was: GET, HEAD, POST, PATCH
  justification: >
    Until 1.6.0 Allow named every method that any path has, which told a caller to try what is not there. It names what this path has
    (RFC 9110, 10.2.1). The status is 405 as before.

- releases: [1.0.0, 1.1.0, 1.2.0, 1.3.0, 1.4.0, 1.5.0]
  exchanges: json\.beside\.health/07-posted to
  place: allow
  was: GET,OPTIONS
  is: GET, HEAD
  justification: OPTIONS was named and is refused; HEAD was not named and is served.

- releases: [1.0.0, 1.1.0, 1.2.0, 1.3.0, 1.4.0, 1.5.0]
  exchanges: json\.beside\.health/.*
  place: status
  was: "406"
  is: "200"
  justification: A probe asks whether the server is there. That it accepts only what the answer is not is no reason to call the server dead.

- releases: [1.0.0, 1.1.0, 1.2.0, 1.3.0, 1.4.0, 1.5.0]
  exchanges: json\.beside\.unknown-paths/07-the root
  place: status
  was: "404"
  is: "200"
  justification: There was nothing at the root; now it says where the API is.

- releases: [1.0.0, 1.1.0, 1.2.0, 1.3.0, 1.4.0, 1.5.0]
  exchanges: json\.beside\.unknown-paths/08-a parameter twice
  place: status
  was: "200"
  is: "400 invalid_argument"
  justification: >
    The first one counted and the other was dropped in silence, so that a caller got another page or queue than it had asked for. No SDK writes one twice.
    It is the one thing that 1.6.0 refuses newly in a well-formed request, and the upgrade notes say so.

- releases: [1.4.0, 1.5.0]
  exchanges: (json|protobuf)\.(attestation\.(not-held-against-a-job|envelopes)|many\.attestations)/.*
  place: status
  was: "400"
  is: "200"
  justification: 1.4.0 refused on a queue that requires nothing what 1.0.0 to 1.3.0 had taken; it is taken again (ADR-0025).

- releases: [1.4.0, 1.5.0]
  exchanges: (json|protobuf)\.attestation\.(not-held-against-a-job|envelopes)/.*served as it came
  place: status
  was: "404"
  is: "200"
  justification: What follows from it, what was taken is served.

- releases: [1.4.0, 1.5.0]
  exchanges: (json|protobuf)\.listAuditEvents\..*
  place: status
  was: "500"
  is: "200"
  justification: Audit events could not be had in Protobuf, a fault that these releases had (ADR-0026).

- releases: [1.6.0, 1.7.0, 1.8.0, 1.9.0, 1.10.0]
  exchanges: json\.beside\.unknown-paths/07-the root
  place: body\.version
  is: '"1.'
  justification: It tells the version of the server.

- releases: [1.0.0, 1.1.0, 1.2.0, 1.3.0, 1.4.0, 1.5.0, 1.6.0, 1.7.0, 1.8.0]
  exchanges: json\.enqueueJobs?\.(jobs\.)?run_at/2099-12-01 10:00:00Z
  place: status
  was: "400"
  is: "201"
  justification: A time may have a space instead of the T, as RFC 3339 permits. Every time that was accepted keeps its meaning.

- releases: [1.7.0, 1.8.0]
  exchanges: (json|protobuf)\.(listJobs\.|countJobs\.|changeJobs)\.(created_after|created_before)/2099-12-01 10:00:00Z
  place: status
  was: "400"
  is: "20"
  justification: The same applies to times in searches and bulk operations.

- releases: [1.7.0, 1.8.0]
  exchanges: json\.changeJobs\.run_at/2099-12-01 10:00:00Z
  place: body\.errors\[0]\.field
  was: '"run_at"'
  is: '"change"'
  justification: The time is valid now. The request is still rejected with 400, because only the change `move` accepts run_at.

- releases: [1.7.0, 1.8.0]
  exchanges: (json|protobuf)\.updateSchedule\.job\.after/one-beyond
  place: body\.errors\[0]\.field
  was: '"job.after"'
  is: '"job"'
  justification: A list of 101 dependencies is within the limit now. The request is still rejected with 400, because a template must not set `after`.

- releases: [1.7.0, 1.8.0]
  exchanges: (json|protobuf)\.(listJobs|countJobs)\.\.labels/(a\|b|é☃𝄞|with-a-space)
  place: status
  was: "400"
  is: "200"
  justification: Labels may contain any character except commas, double quotes, backslashes and control characters, so filters accept them too.

- releases: [1.4.0, 1.5.0, 1.6.0, 1.7.0, 1.8.0]
  exchanges: (json|protobuf)\.queue\.requires-attestations/07-completed with an old Statement
  place: status
  was: "400"
  is: "200"
  justification: Queues that require attestations accept Statement v0.1, which cosign and the SLSA generators write.

- releases: [1.4.0, 1.5.0, 1.6.0, 1.7.0, 1.8.0]
  exchanges: (json|protobuf)\.queue\.requires-attestations/10-completed rightly
  place: status
  was: "200"
  is: "409 failed_precondition"
  justification: The accepted Statement v0.1 has already completed the same job.

- releases: [1.0.0, 1.1.0, 1.2.0, 1.3.0, 1.4.0, 1.5.0, 1.6.0, 1.7.0, 1.8.0, 1.9.0]
  exchanges: (json|protobuf)\.claimJob\.max_jobs/one-beyond
  place: status
  was: "400"
  is: "200"
  justification: A claim for 101 jobs is within the limit now.

- releases: [1.0.0, 1.1.0, 1.2.0, 1.3.0, 1.4.0, 1.5.0, 1.6.0, 1.7.0, 1.8.0, 1.9.0]
  exchanges: (json|protobuf)\.claimJob\.max_jobs/most
  place: body\.jobs
  justification: The accepted claim for 101 jobs has already claimed the remaining jobs.

- releases: [1.3.0, 1.4.0, 1.5.0, 1.6.0, 1.7.0, 1.8.0, 1.9.0]
  exchanges: (json|protobuf)\.(completeJobs\.completions|failJobs\.failures)/one-beyond
  place: body\.errors\[0]\.field
  justification: A list of 101 entries is within the limit now. The request is still rejected with 400, because the entries name the same job.

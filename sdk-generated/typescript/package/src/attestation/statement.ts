import { createHash } from 'node:crypto';
import { writeJson } from '../json.js';
import type { ClaimedJob } from '../worker/worker.js';
import { canonicalJson } from './canonical-json.js';

/** The media type of an unsigned in-toto Statement. */
export const STATEMENT_MEDIA_TYPE = 'application/vnd.in-toto+json';

/**
 * Builds the in-toto Statement of a claimed job, with the predicate `https://agwp.dev/attestation/job/v1`, as UTF-8 JSON.
 *
 * The payload digest is of `job.payload`, with the exact decimals that the server sent, so do not modify that object.
 *
 * @param outcome the outcome that the handler will report
 * @param extra additional fields of the predicate, whose values are written as a result is
 * @throws TypeError if the job has neither `subject` nor `subjectDigest`, or `extra` has a field that this function sets
 */
export function jobStatement(job: ClaimedJob, outcome: 'passed' | 'failed', extra: Record<string, unknown> = {}): Uint8Array {
  if (outcome !== 'passed' && outcome !== 'failed') {
    throw new TypeError(`outcome must be passed or failed, got ${outcome}`);
  }
  const { queue, type, name, subject, subjectDigest, claimedBy = '' } = job.job;
  const subjects = [...new Set([subject, subjectDigest])].filter((each) => each !== undefined).map((each) => each.split(':'));
  if (subjects.length === 0) {
    throw new TypeError(`job ${job.id} has nothing to attest: enqueue it with a subject or subjectDigest`);
  }
  // A principal can contain a bar, but a worker's label cannot.
  const bar = claimedBy.lastIndexOf('|');
  const predicate = {
    job_id: job.id,
    queue,
    ...(type === undefined ? {} : { job_type: type }),
    check: name,
    fencing_token: job.fencingToken,
    principal: claimedBy.slice(0, bar),
    worker: claimedBy.slice(bar + 1),
    result: outcome.toUpperCase(),
    payload_digest: { sha256: createHash('sha256').update(canonicalJson(job.payload)).digest('hex') },
  };
  const reserved = Object.keys(extra).find((field) => Object.hasOwn(predicate, field));
  if (reserved !== undefined) {
    throw new TypeError(`the predicate field ${reserved} is set by jobStatement and cannot be overridden`);
  }
  const statement = {
    _type: 'https://in-toto.io/Statement/v1',
    subject: subjects.map(([algorithm, hex]) => ({ name: job.id, digest: { [algorithm]: hex } })),
    predicateType: 'https://agwp.dev/attestation/job/v1',
    predicate: { ...predicate, ...extra },
  };
  return new TextEncoder().encode(writeJson(statement));
}

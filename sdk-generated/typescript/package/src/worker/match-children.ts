import { canonicalJson } from '../attestation/canonical-json.js';
import { parseJson, writeJson } from '../json.js';
import type { EnqueueJobRequest } from '../models/EnqueueJobRequest.js';
import type { Job } from '../models/Job.js';

/** Returns the stored children in the order of the requests, or else a description of the difference. Equal requests keep their order. */
export function matchChildren(requests: readonly EnqueueJobRequest[], stored: readonly Job[]): Job[] | string {
  const byIdentity = new Map<string, Job[]>();
  for (const child of stored) {
    const identity = identityOf(child, child.payload ?? {});
    const equal = byIdentity.get(identity) ?? [];
    equal.push(child);
    byIdentity.set(identity, equal);
  }
  const matched: Job[] = [];
  const missing: string[] = [];
  for (const [index, request] of requests.entries()) {
    const child = byIdentity.get(identityOf(request, parseJson(writeJson(request.payload ?? {})) as object))?.shift();
    if (child === undefined) {
      missing.push(`jobs[${index}] ${describe(request)} is not stored`);
    } else {
      matched.push(child);
    }
  }
  const requested = new Set(matched);
  const extra = stored.filter((child) => !requested.has(child)).map((child) => `the stored child ${child.jobId} ${describe(child)} is not requested`);
  const differences = [missing, extra].filter((kind) => kind.length > 0).map(([first, ...more]) => first + andMore(more.length));
  return differences.length === 0 ? matched : differences.join('; ');
}

function identityOf({ queue, type, name }: EnqueueJobRequest | Job, payload: object): string {
  return `${queue} ${type ?? ''} ${name ?? ''} ${canonicalJson(payload, true)}`;
}

function describe({ queue, type }: EnqueueJobRequest | Job): string {
  return `(queue ${queue}, ${type === undefined ? 'no type' : `type ${type}`})`;
}

function andMore(count: number): string {
  return count === 0 ? '' : ` (and ${count} more)`;
}

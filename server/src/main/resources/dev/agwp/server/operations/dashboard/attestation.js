import { blob, parse } from './api.js';
import { badge, code, facts, h } from './elements.js';
import { command, downloadButton } from './widgets.js';

const ENVELOPE = /^application\/vnd\.(dsse\.envelope\.v1\+json|in-toto(\.[^+]+)?\+dsse)\s*(;|$)/;
const BUNDLE = /^application\/vnd\.dev\.sigstore\.bundle(\.v0\.[123])?\+json\s*(;|$)/;

const MISMATCH = 'The response does not match the digest of the attestation. Check any proxy in front of the server.';

const pathOf = (job) => `/v1/jobs/${encodeURIComponent(job.job_id)}/attestation`;

/** Saves the file under the name that `agwp gate --attestations` uses. */
export const attestationDownload = (job) =>
  downloadButton('Download attestation', `${job.name ?? job.job_id}.json`, async () => {
    const body = await blob(pathOf(job));
    if (crypto.subtle && (await digest(await body.arrayBuffer())) !== job.attestation_digest) {
      throw new Error(MISMATCH);
    }
    return body;
  });

/** The evidence of a job: whose signature the server verified, whether these are the bytes that the job names, and what they say. */
export async function attestation(job) {
  let body;
  try {
    body = await blob(pathOf(job));
  } catch (refused) {
    return [h('p', { class: 'muted' }, refused.message)];
  }
  const isNamed = (await digest(await body.arrayBuffer())) === job.attestation_digest;
  if (!isNamed && crypto.subtle) {
    return [h('p', { role: 'alert' }, MISMATCH)];
  }
  return [
    facts({
      Signature: job.attestation_key_id ? badge('Verified by the server', 'passed') : badge('Not verified', 'warning'),
      Key: job.attestation_key_id && h('code', {}, job.attestation_key_id),
      Digest: [h('code', {}, job.attestation_digest), isNamed && ' matches the content below'],
    }),
    !job.attestation_key_id && notVerifiedHelp(job),
    code(statement(await body.text(), body.type)),
  ];
}

/** Explains "Not verified", with the commands that get a rerun verified. */
function notVerifiedHelp({ claimed_by }) {
  const principal = /^([\w.:@/-]+)\|/.exec(claimed_by ?? '')?.[1] ?? 'PRINCIPAL';
  return [
    h(
      'p',
      {},
      'Not verified means that the attestation is unsigned, that its key was not registered for the worker when the job finished, or that it ',
      "is not a statement about this job. To create a key and register it, run these commands with the server's database:",
    ),
    command('test -e worker.pem || openssl genpkey -algorithm ed25519 -out worker.pem'),
    command('openssl pkey -in worker.pem -pubout -out worker.pub'),
    command(`agwp-server key add --principal ${principal} --public-key worker.pub`),
    h('p', {}, 'Then start ag-worker with ', h('code', {}, '--key worker.pem'), ' and rerun the job. The server verifies only new results.'),
  ];
}

/** The browser has a digest on a safe connection only. */
export async function digest(body) {
  const sum = new Uint8Array(await crypto.subtle?.digest('SHA-256', body));
  return `sha256:${Array.from(sum, (byte) => byte.toString(16).padStart(2, '0')).join('')}`;
}

/** Of an envelope what was signed, which stands there in Base64. Only what the server has opened is opened: what lies deeper nobody has checked. */
function statement(text, mediaType) {
  try {
    const evidence = parse(text);
    if (BUNDLE.test(mediaType)) {
      return statement(decoded(evidence.dsseEnvelope.payload), '');
    }
    return ENVELOPE.test(mediaType) ? statement(decoded(evidence.payload), '') : evidence;
  } catch {
    return text;
  }
}

const decoded = (base64) => new TextDecoder().decode(Uint8Array.from(atob(base64.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0)));

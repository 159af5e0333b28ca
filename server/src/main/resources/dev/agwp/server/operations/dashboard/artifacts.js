/** @import { Artifact, Job } from './types.js' */
import { all, get } from './api.js';
import { digest } from './attestation.js';
import { h, numeric, table } from './elements.js';
import { jobPath } from './job-text.js';
import { card, downloadButton } from './widgets.js';

/**
 * The files of the job's latest attempt, or nothing if it has none.
 *
 * @param {Job} job
 * @returns {Promise<HTMLElement | undefined>}
 */
export async function artifactsCard(job) {
  const artifacts = job.attempts === 0 ? [] : await artifactsOf(job);
  const rows = artifacts.map((artifact) => [
    h('code', {}, artifact.name),
    artifact.size,
    h('code', { title: artifact.digest }, artifact.digest.slice(0, 'sha256:'.length + 12)),
    download(artifact),
  ]);
  return rows.length === 0 ? undefined : card('Artifacts', table('Artifacts', ['Name', numeric('Bytes'), 'Digest', 'Actions'], rows));
}

/**
 * @param {{ job_id: string }} job
 * @returns {Promise<Artifact[]>}
 */
export const artifactsOf = (job) => all(`${jobPath(job.job_id)}/artifacts`, 'artifacts', {});

/** @param {Artifact} artifact */
export function download(artifact) {
  // A browser would save the target's name as the content of a file.
  if (artifact.kind === 'symlink') return h('span', { class: 'muted' }, 'Symbolic link');
  const button = downloadButton('Download', artifact.name.slice(artifact.name.lastIndexOf('/') + 1), () => content(artifact));
  button.setAttribute('aria-label', `Download ${artifact.name}`);
  return button;
}

/** @param {Artifact} artifact */
async function content(artifact) {
  const parts = [];
  for (let offset = 0; offset < artifact.size; ) {
    const chunk = await get(`${jobPath(artifact.job_id)}/artifacts/content`, { name: artifact.name, offset });
    parts.push(new Blob([bytesOf(chunk.data ?? '')]));
    offset = chunk.data ? chunk.next_offset : artifact.size;
  }
  const file = new Blob(parts);
  // Browsers compute digests only on HTTPS and localhost.
  if (file.size !== artifact.size || (crypto.subtle && (await digest(await file.arrayBuffer())) !== artifact.digest)) {
    throw new Error(`${artifact.name} does not match its digest, and was not saved.`);
  }
  return file;
}

/** @param {string} base64 */
function bytesOf(base64) {
  const text = atob(base64);
  return new Uint8Array(text.length).map((_, i) => text.charCodeAt(i));
}

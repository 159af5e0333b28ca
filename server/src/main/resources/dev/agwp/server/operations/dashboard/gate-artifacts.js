/** @import { Artifact, GateCheck } from './types.js' */
import { artifactsOf, download } from './artifacts.js';
import { count, h, numeric, table } from './elements.js';
import { checkLink } from './gate-checks.js';
import { jobAddress } from './job-text.js';
import { remember } from './page-state.js';
import { card } from './widgets.js';

/** Each check costs a request. */
const CHECKS_MAX = 50;
const FILES_PER_CHECK = 10;

/** The files of the finished checks, including reused ones, or nothing if they have none. @param {GateCheck[]} checks */
export async function gateArtifactsCard(checks) {
  const finished = checks.filter(({ finished_at, attempts }) => finished_at && attempts);
  const rows = (await Promise.all(finished.slice(0, CHECKS_MAX).map(rowsOf))).flat();
  const columns = ['Check', { label: 'Name', kind: 'text' }, numeric('Bytes'), { label: 'File', kind: 'buttons' }];
  const content = [
    rows.length > 0 && table('Artifacts', columns, rows),
    finished.length > CHECKS_MAX && h('p', { class: 'muted' }, `Only the first ${CHECKS_MAX} checks are covered. Open another check for its files.`),
  ];
  return content.some(Boolean) && card('Artifacts', content);
}

/** @param {GateCheck} check */
async function rowsOf(check) {
  const job_id = check.job_id ?? '';
  // The files of a finished attempt do not change.
  const loaded = remember(`artifacts ${job_id} ${check.attempts}`, () => /** @type {{ files?: Artifact[] }} */ ({}));
  loaded.files ??= await artifactsOf({ job_id });
  const rows = loaded.files.slice(0, FILES_PER_CHECK).map((file) => [checkLink(check), h('code', {}, file.name), file.size, download(file)]);
  const more = loaded.files.length - rows.length;
  return more > 0 ? [...rows, [checkLink(check), h('a', { href: jobAddress(job_id) }, count(more, 'more file')), '', '']] : rows;
}

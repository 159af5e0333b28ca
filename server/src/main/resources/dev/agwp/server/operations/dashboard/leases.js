import { latestEvents } from './activity.js';
import { get, ifAllowed, query } from './api.js';
import { badge, field, h, link, search, table, when, words } from './elements.js';
import { card, emptyState } from './widgets.js';

const SHOWN_MAX = 100;
const STATES = { held: 'running', accepted: 'passed', validated: 'passed', rejected: 'failed' };

/** Leases of files of a repo, and the changes that were integrated under them. */
export async function leases(_, { repo }) {
  if (!repo) {
    const names = await latestRepos();
    const links = names?.map((name) => h('a', { class: 'label', href: `#/leases${query({ repo: name })}` }, name)) ?? [];
    const source = names
      ? `The latest 3,000 audit events name ${links.length ? 'these repositories' : 'no repository'}, but older leases can still be held.`
      : 'Your token cannot read the audit log, which names the repositories.';
    const content = [
      h('p', {}, `${source} Enter a repository above to see its leases.`),
      links.length ? h('p', {}, links) : emptyState('To run a command under a lease:', 'ag-lease --repo acme/site --path docs/ -- make docs'),
    ];
    return { title: 'Leases', content: [form(''), card('Repositories', content)] };
  }
  const [{ leases = [] }, { integrations = [] }] = await Promise.all([
    get('/v1/leases', { repo, page_size: SHOWN_MAX }),
    get('/v1/integrations', { repo, page_size: SHOWN_MAX }),
  ]);
  const leaseTable = table(
    'Leases',
    ['Holder', 'Status', { label: 'Paths', kind: 'text' }, 'Fencing token', 'Acquired', 'Expires'],
    leases.map((each) => [
      each.holder,
      state(each),
      paths(each),
      `${each.fencing_token}`,
      when(each.acquired_at),
      each.state === 'held' && when(each.expires_at),
    ]),
    'The server has no leases for this repository.',
  );
  const integrationTable = table(
    'Integrations',
    ['Sequence', 'Status', { label: 'Change', kind: 'text' }, { label: 'Paths', kind: 'text' }, 'Fencing tokens', 'Job', 'Integrated'],
    integrations.map((each) => [
      `${each.sequence}`,
      state(each),
      h('code', {}, each.change_digest),
      paths(each),
      each.fencing_tokens.join(', '),
      each.job_id ? link(each.job_id.slice(-8), 'jobs', each.job_id) : '',
      when(each.created_at),
    ]),
    'The server has no integrations for this repository.',
  );
  return { title: 'Leases', content: [form(repo), card('Latest leases', leaseTable), card('Latest integrations', integrationTable)] };
}

const state = (each) => badge(words(each.state), STATES[each.state] ?? 'neutral');

const paths = (each) =>
  h(
    'ul',
    {},
    each.paths.map((path) => h('li', {}, h('code', {}, path))),
  );

const form = (repo) => search('leases', 'Show', field('Repository', 'repo', repo, { required: true, placeholder: 'acme/site' }));

/** Returns the repositories that the latest events name, or undefined if the token cannot read the audit log. */
async function latestRepos() {
  const { events } = (await ifAllowed(latestEvents())) ?? {};
  const names = events?.filter((event) => /^(lease|integration)_/.test(event.kind)).map((event) => /^repo=(\S+)/.exec(event.detail)?.[1] ?? '');
  return names && [...new Set(names)].filter(Boolean).sort();
}

import { latestEvents } from '/ui/activity.js';
import { get, ifAllowed, query } from '/ui/api.js';
import { badge, field, h, link, search, table, when } from '/ui/elements.js';

const SHOWN_MAX = 100;
const STATES = { held: 'good', accepted: 'good', validated: 'good', rejected: 'bad' };

/** Leases of files of a repo, and the changes that were integrated under them. */
export async function leases(_, { repo }) {
  if (!repo) {
    const names = await latestRepos();
    return {
      title: 'Leases',
      content: [
        form(''),
        names.length ? h('p', {}, 'Lately used:') : '',
        h(
          'ul',
          {},
          names.map((name) => h('li', {}, h('a', { href: `#/leases${query({ repo: name })}` }, name))),
        ),
      ],
    };
  }
  const [{ leases = [] }, { integrations = [] }] = await Promise.all([
    get('/v1/leases', { repo, page_size: SHOWN_MAX }),
    get('/v1/integrations', { repo, page_size: SHOWN_MAX }),
  ]);
  return {
    title: 'Leases',
    content: [
      form(repo),
      table(
        'The latest leases',
        ['Is', 'Holder', 'Paths', 'Token', 'Given', 'Ends'],
        leases.map((each) => [state(each), each.holder, paths(each), `${each.fencing_token}`, when(each.acquired_at), when(each.expires_at)]),
        'No file of this repo was leased.',
      ),
      table(
        'The latest changes',
        ['Is', 'Number', 'Change', 'Paths', 'Tokens', 'Job', 'Integrated'],
        integrations.map((each) => [
          state(each),
          `${each.sequence}`,
          each.change_digest,
          paths(each),
          each.fencing_tokens.join(', '),
          each.job_id ? link(each.job_id, 'jobs', each.job_id) : '',
          when(each.created_at),
        ]),
        'No change of this repo was integrated.',
      ),
    ],
  };
}

const state = (each) => badge(each.state, STATES[each.state] ?? 'plain');

const paths = (each) =>
  h(
    'ul',
    {},
    each.paths.map((path) => h('li', {}, path)),
  );

const form = (repo) => search('leases', 'Show', field('Repo', 'repo', repo, { required: true, placeholder: 'acme/site' }));

/** Those that the latest events name. */
async function latestRepos() {
  const { events = [] } = (await ifAllowed(latestEvents())) ?? {};
  const names = events.filter((event) => /^(lease|integration)_/.test(event.kind)).map((event) => /^repo=(\S+)/.exec(event.detail)?.[1] ?? '');
  return [...new Set(names)].filter(Boolean).sort();
}

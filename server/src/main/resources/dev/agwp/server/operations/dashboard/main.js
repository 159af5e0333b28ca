import { Refused, credential, watch } from './api.js';
import { audit } from './audit.js';
import { h, visible } from './elements.js';
import { gatePage } from './gate.js';
import { gatesPage } from './gates.js';
import { insightsPage } from './insights.js';
import { jobOrMatchesPage, jobsPage } from './jobs.js';
import { leases } from './leases.js';
import { overviewPage } from './overview.js';
import { forgetPageState, mount } from './page-state.js';
import { CannotRead, denial, forgetPermissions, loadPermissions } from './permissions.js';
import { queuePage } from './queue.js';
import { schedules } from './schedules.js';
import { webhooks } from './webhooks.js';
import { card, command } from './widgets.js';
import { workersPage } from './workers.js';

// By the first part of the address behind #/, and whether more follows.
const PAGES = new Map([
  ['queues', overviewPage],
  ['queues/', queuePage],
  ['gates', gatesPage],
  ['gates/', gatePage],
  ['insights', insightsPage],
  ['jobs', jobsPage],
  ['jobs/', jobOrMatchesPage],
  ['workers', workersPage],
  ...Object.entries({ schedules, webhooks, leases, audit }),
]);
/** What a page needs besides the scope `read`. */
const REQUIREMENTS = new Map([
  ['webhooks', { scope: 'operate' }],
  ['audit', { allQueues: true }],
]);
/** A page is shown anew so soon after an event, and without one when its ages are old. */
const SOON_MS = 2_000;
const REFRESH_MS = 10_000;
// Whoever is at one of these would lose what they are doing.
const IN_USE = 'input:not([type=checkbox]):focus, select:focus, pre:focus, td input:checked, main :active, .u-over:hover, dialog[open]';

const content = document.getElementById('content');
const signOut = document.getElementById('sign-out');
let shown = 0;
let shownAddress;
let timer;
let stream;
let staleAt = 0;

/** Shows the page of the address. Each gets what is in its path and its parameters, and answers its title and elements. */
async function show(isNew) {
  const mine = ++shown;
  clearTimeout(timer);
  staleAt = Date.now() + REFRESH_MS;
  const [path, parameters] = location.hash.replace(/^#\/?/, '').split('?');
  const [name, ...rest] = path.split('/');
  const page = PAGES.get(rest.length ? `${name}/` : name) ?? overviewPage;
  if (isNew) {
    forgetPageState();
  }
  content.setAttribute('aria-busy', 'true');
  // The buttons of the page before would seem to be about the new address.
  content.inert = shownAddress !== undefined && shownAddress !== location.hash;
  let answer;
  try {
    await loadPermissions();
    if (mine !== shown) {
      return;
    }
    answer = forbiddenPage(name) ?? (await page(decodeURIComponent(rest.join('/')), Object.fromEntries(new URLSearchParams(parameters))));
  } catch (failed) {
    answer = mine === shown && failure(failed);
  }
  if (mine !== shown) {
    return;
  }
  if (answer.redirect) {
    location.replace(answer.redirect);
    return;
  }
  content.removeAttribute('aria-busy');
  content.inert = false;
  document.title = visible(`${answer.title} – AGWP`);
  for (const item of document.querySelectorAll('header nav a')) {
    item.ariaCurrent = item.hash === `#/${name || 'queues'}` ? 'page' : null;
    item.hidden = Boolean(forbiddenPage(item.hash.slice('#/'.length)));
  }
  signOut.hidden = !credential.isGiven();
  replace(h('div', { class: 'page' }, heading(answer), answer.content));
  dispatchEvent(new Event('agwp-shown'));
  if (isNew) {
    content.focus({ preventScroll: true });
    scrollTo(0, 0);
  }
  if (!answer.isStill) {
    timer = setTimeout(refresh, SOON_MS);
  }
}

function forbiddenPage(name) {
  const denied = denial('This page', REQUIREMENTS.get(name));
  return denied && { title: 'Your token does not allow this page', content: h('p', {}, denied), isStill: true };
}

const heading = ({ parent, title, status, actions }) =>
  h(
    'div',
    { class: 'page-head' },
    parent && h('p', { class: 'parent' }, parent),
    h('div', { class: 'title' }, h('h1', {}, title), status),
    h('div', { class: 'actions' }, actions),
  );

function refresh() {
  if (!document.hidden && !stream) {
    listen();
  }
  if (Date.now() < staleAt || document.hidden || document.querySelector(IN_USE) || !getSelection().isCollapsed) {
    timer = setTimeout(refresh, SOON_MS);
  } else {
    show(false);
  }
}

function stale() {
  staleAt = 0;
}

/** When the stream breaks, the page that is shown next says why. */
function listen() {
  stream = new AbortController();
  watch(stale, stream.signal)
    .catch(stale)
    .finally(() => {
      stream = undefined;
    });
}

/** Whoever goes by keyboard stays where they were, and what they have typed to search for is kept. */
function replace(page) {
  const at = document.activeElement;
  const place = content !== at && content.contains(at) && placeOf(at);
  if (shownAddress === location.hash) {
    content
      .querySelectorAll('[role=search] [name]')
      .forEach(({ name, value }) => page.querySelectorAll(`[role=search] [name="${name}"]`).forEach((field) => (field.value = value)));
  }
  shownAddress = location.hash;
  mount(content, page);
  if (place) {
    ([...page.querySelectorAll('[id], a, button')].find((each) => placeOf(each) === place) ?? content).focus({ preventScroll: true });
  }
}

/** What tells an element from the others of its page. Each row of a table has the same buttons. */
function placeOf(element) {
  const row = element.closest('tr');
  const ofRow = row && [row.closest('table').ariaLabel, row.querySelector('[id]')?.id, row.cells[0].textContent, element.closest('td')?.cellIndex];
  return element.id || `${ofRow} ${element.hash ?? element.textContent}`;
}

function failure(failed) {
  if (failed instanceof CannotRead || (failed instanceof Refused && failed.code === 'unauthenticated')) {
    return signIn(failed);
  }
  const why = failed instanceof URIError ? 'This address is invalid: it has an incomplete % escape.' : failed.message;
  return { title: 'This page could not be loaded', content: [h('p', { role: 'alert' }, why)], isStill: failed instanceof Refused && !failed.mayPass };
}

function signIn(refused) {
  const token = h('input', { id: 'token', name: 'token', type: 'password', autocomplete: 'off', required: true, spellcheck: 'false' });
  const give = (event) => {
    event.preventDefault();
    // What is pasted may bring characters that nobody sees, and that no header can have.
    credential.give(token.value.replace(/[^!-~]/g, ''));
    show(true);
  };
  const wrong = credential.isGiven() && h('p', { role: 'alert' }, refused.message);
  credential.forget();
  forgetPermissions();
  return {
    title: 'Sign in',
    content: card('Access token', [
      wrong,
      h('form', { submit: give }, h('label', {}, 'Token', token), h('button', { class: 'primary' }, 'Sign in')),
      h(
        'p',
        { class: 'muted' },
        'Viewing needs the scope read. Enqueueing, signals and schedules also need enqueue, and other actions need operate.',
      ),
      h('p', { class: 'muted' }, 'The token stays in this tab. To create one that allows everything here:'),
      command('agwp-server token create --principal YOU --scope read,enqueue,operate'),
    ]),
    isStill: true,
  };
}

signOut.addEventListener('click', () => {
  credential.forget();
  location.reload();
});
// A browser has few connections for one server, and tabs that nobody sees would use them up.
document.addEventListener('visibilitychange', () => stream?.abort());
// As a link it would name another page.
document.querySelector('.skip').addEventListener('click', (event) => {
  event.preventDefault();
  content.focus();
});
addEventListener('hashchange', () => show(true));
addEventListener('agwp-stale', stale);
addEventListener('agwp-changed', () => show(false));
show(false);

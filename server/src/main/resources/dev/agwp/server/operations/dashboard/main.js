import { Refused, credential, watch } from '/ui/api.js';
import { audit } from '/ui/audit.js';
import { h } from '/ui/elements.js';
import { job, jobs } from '/ui/jobs.js';
import { leases } from '/ui/leases.js';
import { queue, queues } from '/ui/queues.js';
import { schedules } from '/ui/schedules.js';
import { webhooks } from '/ui/webhooks.js';
import { workers } from '/ui/workers.js';

// By the first part of the address behind #/, and whether more follows.
const PAGES = { queues, 'queues/': queue, jobs, 'jobs/': job, schedules, webhooks, workers, leases, audit };
/** A page is shown anew so soon after an event, and without one when its ages are old. */
const SOON_MS = 2_000;
const REFRESH_MS = 30_000;
// Whoever is at one of these would lose what they are doing.
const IN_USE = 'input:focus, select:focus, pre:focus, .longer, .u-over:hover, dialog[open]';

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
  const page = PAGES[rest.length ? `${name}/` : name] ?? queues;
  content.setAttribute('aria-busy', 'true');
  // The buttons of the page before would seem to be about the new address.
  content.inert = shownAddress !== undefined && shownAddress !== location.hash;
  let answer;
  try {
    answer = await page(decodeURIComponent(rest.join('/')), Object.fromEntries(new URLSearchParams(parameters)));
  } catch (failed) {
    answer = mine === shown && failure(failed);
  }
  if (mine !== shown) {
    return;
  }
  content.removeAttribute('aria-busy');
  content.inert = false;
  document.title = `${answer.title} – AGWP`;
  for (const item of document.querySelectorAll('nav a')) {
    item.ariaCurrent = item.hash === `#/${name || 'queues'}` ? 'page' : null;
  }
  signOut.hidden = !credential.isGiven();
  replace(h('div', {}, h('h1', {}, answer.title), answer.content));
  if (isNew) {
    content.focus({ preventScroll: true });
    scrollTo(0, 0);
  }
  if (!answer.isStill) {
    timer = setTimeout(refresh, SOON_MS);
  }
}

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

/** When the stream breaks, the page that is shown next says why. */
function listen() {
  const stale = () => {
    staleAt = 0;
  };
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
  content.replaceChildren(page);
  if (place) {
    ([...page.querySelectorAll('[id], a, button')].find((each) => placeOf(each) === place) ?? content).focus({ preventScroll: true });
  }
}

/** What tells an element from the others of its page. Each row of a table has the same buttons. */
const placeOf = (element) => element.id || element.hash || `${element.closest('tr')?.cells[0].textContent} ${element.textContent}`;

function failure(failed) {
  if (failed instanceof Refused && failed.code === 'unauthenticated') {
    return signIn(failed);
  }
  const why = failed instanceof URIError ? 'This address is damaged: a % in it stands for nothing.' : failed.message;
  return { title: 'That did not work', content: [h('p', { role: 'alert' }, why)], isStill: failed instanceof Refused && !failed.mayPass };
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
  return {
    title: 'Sign in',
    content: [
      wrong,
      h('form', { submit: give }, h('label', { for: 'token' }, 'Token'), token, h('button', {}, 'Sign in')),
      h(
        'p',
        {},
        'One with the scope read shows everything, and with operate it can change something too: ',
        h('code', {}, 'agwp-server token create --principal YOU --scope read,operate'),
        '. This tab keeps it until you close it.',
      ),
    ],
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
addEventListener('agwp-changed', () => show(false));
show(false);

import { h, visible } from './elements.js';
import { denial } from './permissions.js';

const SHOWN_MS = 15_000;

const note = document.getElementById('note');
let timer;

/** Says how something went, and reads it out to those who do not see it. */
export function tell(...words) {
  note.replaceChildren(...words.filter(Boolean).map((word) => (typeof word === 'string' ? visible(word) : word)));
  clearTimeout(timer);
  if (!note.childElementCount && note.textContent) {
    timer = setTimeout(tell, SHOWN_MS);
  }
}

// What was done on one page says nothing of the next. What still goes on stays, with its button.
addEventListener('hashchange', () => note.childElementCount || tell());
// A question would seem to be about the page that is now behind it.
addEventListener('hashchange', () => document.querySelector('dialog[open]')?.close());

/** A button for what takes a while, and may be refused. */
export function button(label, run, kind) {
  const click = async ({ currentTarget }) => {
    currentTarget.disabled = true;
    await run().catch((failed) => tell(failed.message));
    currentTarget.disabled = false;
    // It lost the focus when it was disabled.
    if (document.activeElement === document.body) {
      currentTarget.focus({ preventScroll: true });
    }
  };
  return h('button', { type: 'button', class: kind, click }, label);
}

/**
 * A button that says what it would do, and does it after a yes.
 *
 * @param question answers what will happen, to how many, and who would be refused; with fields where there is something to choose
 * @param run gets the fields and answers what was done
 * @param kind `primary` or `danger`
 * @param scope what the token needs; without it, the button is disabled and explains why
 */
export function action(label, question, run, kind, scope = 'operate') {
  const denied = denial(`“${label}”`, { scope });
  if (denied) {
    // Unlike `disabled`, this keeps the explanation reachable by keyboard and by touch.
    return h('button', { type: 'button', 'aria-disabled': 'true', title: denied, click: () => tell(denied) }, label);
  }
  const confirm = async () => {
    const page = location.hash;
    const asked = await question();
    tell('');
    const fields = location.hash === page && (await ask(label, asked, kind));
    if (fields) {
      // Also after a failure: what was not answered may have been done.
      tell(await run(fields).finally(() => dispatchEvent(new Event('agwp-changed'))));
    }
  };
  return button(label, confirm, kind);
}

/** Answers the fields, or nothing after a no. */
export function ask(label, question, kind) {
  return new Promise((answer) => {
    const form = h(
      'form',
      { method: 'dialog' },
      h('h2', { id: 'asked' }, label),
      question,
      h(
        'div',
        { class: 'actions' },
        h('button', { type: 'button', click: () => dialog.close() }, 'Go back'),
        h('button', { value: 'yes', class: kind === 'danger' ? 'primary danger' : 'primary' }, label),
      ),
    );
    const close = () => {
      dialog.remove();
      answer(dialog.returnValue === 'yes' ? Object.fromEntries(new FormData(form)) : undefined);
    };
    const dialog = h('dialog', { 'aria-labelledby': 'asked', close }, form);
    document.body.append(dialog);
    dialog.showModal();
  });
}

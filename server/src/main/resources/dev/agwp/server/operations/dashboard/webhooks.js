import { list, patch } from '/ui/api.js';
import { action } from '/ui/ask.js';
import { badge, count, field, h, table, when } from '/ui/elements.js';

/** All webhooks. */
export async function webhooks() {
  const all = await Array.fromAsync(list('/v1/webhooks', 'webhooks'));
  const rows = all.map((each) => [
    each.webhook,
    each.paused ? badge('paused', 'warning') : each.failures ? badge('fails', 'bad') : badge('ok', 'good'),
    each.queue ?? 'all',
    each.url,
    each.after,
    each.last_error && [`${count(each.failures, 'time')}: ${each.last_error}`, each.next_attempt_at && '; again ', when(each.next_attempt_at)],
    actions(each),
  ]);
  return {
    title: 'Webhooks',
    content: table(
      'Where events are sent',
      ['Webhook', 'Is', 'Queue', 'Address', 'After event', 'Failed', 'Actions'],
      rows,
      'There is none. agwp-server webhooks set makes one.',
    ),
  };
}

function actions({ webhook, paused, after }) {
  const set = (settings, done) => patch(`/v1/webhooks/${encodeURIComponent(webhook)}`, settings).then(() => `${webhook} ${done}.`);
  return h(
    'div',
    { class: 'actions' },
    !paused &&
      action(
        'Pause',
        () => h('p', {}, `Events for ${webhook} wait until it is resumed.`),
        () => set({ paused: true }, 'is paused'),
      ),
    action(
      paused ? 'Resume' : 'Replay',
      () => [
        h('p', {}, 'Sends at once. An earlier number sends events again, a later one skips them.'),
        field('After event', 'after', after, { type: 'number', min: 0, required: true }),
      ],
      // Without a number a resume that comes twice sends nothing twice.
      (chosen) => set({ paused: false, after: paused && chosen.after === `${after}` ? undefined : Number(chosen.after) }, 'goes on'),
    ),
  );
}

import { get } from '/ui/api.js';
import { h, mood, svg } from '/ui/elements.js';

const JOBS_MAX = 120;
const NAME_MAX = 18;
const BOX = { width: 170, height: 48 };
const STEP = { x: 230, y: 62 };

/** A job and all that it comes after, from left to right: the gate of a release. */
export async function graph(last) {
  const { jobs, isAll } = await before(last);
  const columns = [];
  const places = new Map();
  const drawn = (job) => (job.after ?? []).filter((id) => jobs.has(id));
  const place = (id) => {
    if (!places.has(id)) {
      const column = Math.max(-1, ...drawn(jobs.get(id)).map((each) => place(each).column)) + 1;
      columns[column] = (columns[column] ?? 0) + 1;
      places.set(id, { column, x: 2 + column * STEP.x, y: 2 + (columns[column] - 1) * STEP.y });
    }
    return places.get(id);
  };
  place(last.job_id);
  const edges = [...jobs.values()].flatMap((job) => drawn(job).map((id) => edge(place(id), place(job.job_id))));
  const passed = [...jobs.values()].filter((job) => job !== last && job.outcome === 'passed').length;
  return h(
    'figure',
    { class: 'graph' },
    h('figcaption', {}, `${passed} of ${jobs.size - 1} passed.`, !isAll && ' There are more: open a job to see what is before it.'),
    svg(
      'svg',
      { width: columns.length * STEP.x, height: Math.max(...columns) * STEP.y },
      edges,
      [...places].map(([id, at]) => box(jobs.get(id), at)),
    ),
  );
}

async function before(last) {
  const jobs = new Map([[last.job_id, last]]);
  for (;;) {
    const next = [...new Set([...jobs.values()].flatMap((job) => job.after ?? []))].filter((id) => !jobs.has(id));
    if (next.length === 0 || jobs.size === JOBS_MAX) {
      return { jobs, isAll: next.length === 0 };
    }
    for (const job of await Promise.all(next.slice(0, JOBS_MAX - jobs.size).map(ifKept))) {
      jobs.set(job.job_id, job);
    }
  }
}

const ifKept = (id) =>
  get(`/v1/jobs/${encodeURIComponent(id)}`).catch((refused) => {
    if (refused.code !== 'not_found') {
      throw refused;
    }
    return { job_id: id, name: id, state: 'removed or hidden' };
  });

function edge(from, to) {
  const [x1, y1, y2] = [from.x + BOX.width, from.y + BOX.height / 2, to.y + BOX.height / 2];
  const bend = (STEP.x - BOX.width) / 2;
  const curve = (x, y, toY) => `C${x + bend} ${y} ${x + bend} ${toY} ${x + 2 * bend} ${toY}`;
  // One that passes columns goes between their boxes.
  const between = from.y + (BOX.height + STEP.y) / 2;
  const way =
    to.column === from.column + 1 ? curve(x1, y1, y2) : `${curve(x1, y1, between)} H${to.x - 2 * bend} ${curve(to.x - 2 * bend, between, y2)}`;
  return svg('path', { d: `M${x1} ${y1} ${way}` });
}

function box(job, { x, y }) {
  const name = job.name ?? job.queue;
  const is = job.outcome ?? (job.waiting_for === 'after' ? 'waits' : job.state);
  return svg(
    'a',
    { href: `#/jobs/${encodeURIComponent(job.job_id)}`, class: mood(job) },
    svg('title', {}, `${name} ${is}`),
    svg('rect', { x, y, ...BOX, rx: 6 }),
    svg('text', { x: x + 10, y: y + 20, class: 'name' }, name.length > NAME_MAX ? `${name.slice(0, NAME_MAX - 1)}…` : name),
    svg('text', { x: x + 10, y: y + 39 }, is),
  );
}

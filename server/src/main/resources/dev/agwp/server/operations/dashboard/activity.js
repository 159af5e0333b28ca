import { get, now } from '/ui/api.js';
import { h, length } from '/ui/elements.js';

// A large file may be refused while many fetch such; all else is worth most just then.
const uPlot = await import('/ui/uplot.js').then(
  (module) => module.default,
  () => null,
);

const EVENTS_MAX = 3_000;
const PAGE = 1_000;
const HEIGHT = 150;
const BARS_MAX = 60;
const STEPS_SECONDS = [1, 5, 10, 30, 60, 300, 600, 1_800, 3_600, 21_600, 86_400];
const LINES = [
  ['completed', '--good', ['job_completed']],
  ['failed, or lease ran out', '--bad', ['job_failed', 'job_lease_expired']],
];
/** Steps of the axis of jobs, of which there are no halves. */
const WHOLE = [1, 10, 100, 1_000].flatMap((power) => [power, 2 * power, 5 * power]);

let events = [];
let latestChart;

// A plot has the colours that it was drawn with.
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => latestChart?.redraw(false));

/** The latest events of the audit log, the oldest first. Each is asked for once. */
export async function latestEvents() {
  const head = await get('/v1/audit/head');
  // The database was restored.
  events = events.at(-1)?.seq > head.seq ? [] : events;
  const from = Math.max(events.at(-1)?.seq ?? 0, head.seq - EVENTS_MAX);
  const starts = Array.from({ length: Math.ceil((head.seq - from) / PAGE) }, (_, i) => from + i * PAGE);
  const pages = await Promise.all(starts.map((after) => get('/v1/audit/events', { after, limit: PAGE })));
  // Where old events were removed a page begins later, and goes on into the next.
  const fresh = pages.flatMap((page, i) => (page.events ?? []).filter((event) => event.seq <= starts[i] + PAGE));
  events = [...events.filter((event) => event.seq <= from), ...fresh].slice(-EVENTS_MAX);
  return { head, events };
}

/** How many jobs were completed, and how many tries failed, over the time that the latest events tell of. */
export function activity(all, queue) {
  const first = Date.parse(all[0]?.at ?? 0) / 1000;
  const last = now() / 1000;
  const step = STEPS_SECONDS.find((seconds) => (last - first) / seconds <= BARS_MAX) ?? STEPS_SECONDS.at(-1);
  const begin = Math.floor(first / step) * step;
  const times = Array.from({ length: Math.floor((last - begin) / step) + 1 }, (_, i) => begin + i * step);
  const ours = all.filter((event) => !queue || event.queue === queue);
  const lines = LINES.map(([, , kinds]) => {
    const counts = times.map(() => 0);
    for (const event of ours.filter(({ kind }) => kinds.includes(kind))) {
      // Events of one moment are not quite in the order of their times, and the server tells its own by the second.
      const at = Math.floor((Date.parse(event.at) / 1000 - begin) / step);
      counts[Math.min(Math.max(at, 0), counts.length - 1)]++;
    }
    return counts;
  });
  const totals = lines.map((counts, i) => `${counts.reduce((sum, count) => sum + count, 0).toLocaleString()} ${LINES[i][0]}`).join('; ');
  const text = all.length ? `In the last ${length(last - first)}: ${totals}.` : 'Nothing happened yet.';
  return h('figure', {}, h('figcaption', {}, text), all.length && uPlot ? plot([times, ...lines], step) : '');
}

function plot(data, step) {
  const box = h('div', { class: 'plot', 'aria-hidden': 'true' });
  const colour = (name) => () => getComputedStyle(document.documentElement).getPropertyValue(name);
  const ofADay = { timeStyle: step < 60 ? 'medium' : 'short' };
  const clock = new Intl.DateTimeFormat([], step < 3_600 ? ofADay : { month: 'short', day: 'numeric', hour: 'numeric' });
  const time = (seconds) => (seconds === null ? '' : clock.format(seconds * 1000));
  const axis = { stroke: colour('--quiet'), grid: { stroke: colour('--line'), width: 1 }, ticks: { show: false } };
  const axes = [
    { ...axis, values: (_, ticks) => ticks.map(time), space: 90 },
    { ...axis, size: 44, incrs: WHOLE },
  ];
  const scales = { y: { range: (_, low, high) => [0, Math.max(high, 1)] } };
  const paths = uPlot.paths.stepped({ align: 1 });
  // The second is dashed: where both are the same, it would hide the first.
  const series = [
    { value: (_, at) => time(at) },
    ...LINES.map(([label, name], i) => ({
      label: `${label} in ${length(step)}`,
      stroke: colour(name),
      width: 2,
      dash: i ? [6, 4] : [],
      points: { show: false },
      paths,
    })),
  ];
  let chart;
  new ResizeObserver(([{ contentRect }]) => {
    const size = { width: Math.floor(contentRect.width), height: HEIGHT };
    if (chart) {
      chart.setSize(size);
    } else {
      chart = new uPlot({ ...size, scales, series, axes, cursor: { drag: { x: false } } }, data, box);
      latestChart = chart;
    }
  }).observe(box);
  return box;
}

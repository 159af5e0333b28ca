/** @import { Queue, Worker } from './types.js' */
import { now } from './api.js';
import { badge } from './elements.js';

/** Longer than any long poll. */
const SILENT_MS = 90_000;
const BEHIND_SECONDS = 300;
/** A new worker is listed a few seconds after it starts. */
const NO_WORKER_SECONDS = 5;

/** The server lists a worker for 10 minutes after it has stopped. @param {Worker} worker */
export const isAlive = ({ claims, last_seen_at }) => claims > 0 || now() - Date.parse(last_seen_at) <= SILENT_MS;

/**
 * @param {Queue} queue
 * @param {Worker[]} workers
 */
export const workersOf = ({ queue }, workers) => workers.filter((worker) => worker.queues.includes(queue) && isAlive(worker));

/**
 * Returns the names of the queues that copy their dead jobs to this queue.
 *
 * @param {Queue} queue
 * @param {Queue[]} queues
 */
export const deadLetterSources = ({ queue }, queues) => queues.filter((each) => each.dead_letter_queue === queue).map((each) => each.queue);

/**
 * Returns how many seconds the oldest job has waited, ignoring jobs that wait for a limit of their key.
 *
 * @param {Queue} queue
 */
export const readyAge = (queue) => queue.oldest_ready_age_seconds ?? 0;

/**
 * @param {Queue} queue
 * @param {Worker[]} workers
 * @param {Queue[]} queues all queues, whose settings name the dead-letter queues
 */
export function conditionOf(queue, workers, queues) {
  const age = readyAge(queue);
  if (queue.paused) {
    return 'Paused';
  }
  if (age >= NO_WORKER_SECONDS && !workersOf(queue, workers).length) {
    return deadLetterSources(queue, queues).length ? 'Dead letters' : 'No worker';
  }
  return age > BEHIND_SECONDS ? 'Behind' : 'Active';
}

/** @param {ReturnType<typeof conditionOf>} condition */
export const conditionBadge = (condition) => badge(condition, ['Active', 'Dead letters'].includes(condition) ? 'neutral' : 'warning');

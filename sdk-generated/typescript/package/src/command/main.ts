import { AgwpError } from '../errors.js';
import { maskSecrets } from '../mask.js';
import { stackTraceOf } from '../worker/stack-trace.js';
import { Worker } from '../worker/worker.js';
import { loadRouter } from './load-router.js';
import { loggingListener, startLog } from './logging.js';
import type { Log } from './logging.js';
import { HELP, parseOptions } from './options.js';
import { containRejections } from './rejections.js';

/** The exit statuses are those of ag-worker. */
const EXIT = { stopped: 0, usage: 2, rejected: 4, internal: 70 };

type Options = NonNullable<ReturnType<typeof parseOptions>>;

/** Runs `agwp-worker` and ends the process, even if the application's module keeps timers or connections open. */
export async function main(args: string[]): Promise<never> {
  const status = await run(args);
  // Writes to a pipe can be asynchronous.
  await Promise.all([process.stdout, process.stderr].map((stream) => new Promise((flushed) => stream.on('error', flushed).write('', flushed))));
  process.exit(status);
}

async function run(args: string[]): Promise<number> {
  let options: Options | undefined;
  try {
    options = parseOptions(args);
  } catch (error) {
    console.error(`agwp-worker: ${(error as Error).message}\nRun agwp-worker --help for the options.`);
    return EXIT.usage;
  }
  if (options === undefined) {
    process.stdout.write(HELP);
    return EXIT.stopped;
  }
  const log = startLog(options.logLevel, options.logFormat);
  let worker: Worker;
  try {
    worker = await newWorker(options, log);
  } catch (error) {
    const { message, cause } = error as Error;
    log('error', message, { detail: cause === undefined ? undefined : maskSecrets(stackTraceOf(cause)) });
    return EXIT.usage;
  }
  return work(worker, options, log);
}

async function newWorker(options: Options, log: Log): Promise<Worker> {
  const router = await loadRouter(options.target);
  const client = options.newClient();
  const queues = [...new Set(options.queues ?? router.queues)];
  const unknown = queues.find((queue) => !router.queues.includes(queue));
  if (unknown !== undefined) {
    throw new Error(`the router has no handler for the queue ${unknown}; choose from ${router.queues.join(', ')}`);
  }
  const traceOf = (thrown: unknown) => client.connection.bearer.mask(stackTraceOf(thrown));
  const handler = containRejections(router.handler, (reason, jobId) => {
    log('error', `unhandled rejection${jobId === undefined ? '' : ` in the handler of job ${jobId}`}`, { job_id: jobId, detail: traceOf(reason) });
  });
  const worker = new Worker(client, { ...options.worker, queues, handler, listener: loggingListener(log, traceOf) });
  log('info', `worker ${options.worker.label} claims from ${queues.join(', ')} with concurrency ${options.worker.concurrency}`);
  return worker;
}

async function work(worker: Worker, { worker: { label, graceSeconds } }: Options, log: Log): Promise<number> {
  const logDraining = () => log('info', `worker ${label} is stopping; running jobs have ${graceSeconds} s to finish`);
  process.on('SIGTERM', logDraining).on('SIGINT', logDraining);
  try {
    await worker.runUntilSignal();
    log('info', `worker ${label} stopped`);
    return EXIT.stopped;
  } catch (error) {
    // The worker has logged the error.
    return error instanceof AgwpError ? EXIT.rejected : EXIT.internal;
  }
}

// tag::worker
import { readFile } from 'node:fs/promises';
import { AgwpClient, defineJob, JobFailed, Router, Worker } from '@agwp/sdk';

/** @type {import('@agwp/sdk').JobType<{ path: string }>} */
const CheckFile = defineJob({ queue: 'validate', type: 'check-file' });
const router = new Router().handle(CheckFile, async ({ path }, job) => {
  job.progress(50, `reading ${path}`);
  const text = await readFile(path, { encoding: 'utf8', signal: job.signal });
  if (text === '') throw new JobFailed('the file is empty');
  return { lines: text.split('\n').length };
});
const client = new AgwpClient(process.env.AGWP_SERVER ?? 'http://127.0.0.1:8080');
await new Worker(client, { label: 'checker-1', router, concurrency: 2 }).runUntilSignal();
// end::worker

// tag::typed
import { AgwpClient, defineJob, JobFailed, Router, Worker } from '@agwp/sdk';
import { z } from 'zod';

const Divide = defineJob({
  queue: 'math',
  type: 'divide',
  schema: z.object({ a: z.number(), b: z.number() }),
  result: z.object({ quotient: z.number() }),
  defaults: { maxAttempts: 3 },
});

const client = new AgwpClient(process.env.AGWP_SERVER ?? 'http://127.0.0.1:8080');
const { jobId } = await client.enqueue(Divide, { a: 6, b: 3 }, { priority: 5 });
await client.enqueueJobs({ jobs: [Divide.request({ a: 1, b: 2 }), Divide.request({ a: 1, b: 0 })] });
console.log(jobId);

const router = new Router().handle(Divide, ({ a, b }, job) => {
  job.log.write(`dividing ${a} by ${b}\n`);
  if (b === 0) throw new JobFailed('division by zero');
  return { quotient: a / b };
});
await new Worker(client, { label: 'divider-1', router, concurrency: 4 }).runUntilSignal();
// end::typed

// tag::quickstart
import { AgwpClient, Outcome, Worker } from '@agwp/sdk';

const client = new AgwpClient(process.env.AGWP_SERVER ?? 'http://127.0.0.1:8080');
const { jobId } = await client.enqueueJob({ queue: 'greetings', payload: { name: 'Ada' } });

const worker = new Worker(client, { label: 'greeter-1', queues: ['greetings'], handler: (job) => Outcome.passed(`Hello, ${job.payload.name}`) });
worker.run();
const job = await client.getJob(jobId, { waitSeconds: 30 });
await worker.close();
console.log(job.state, job.summary);
// end::quickstart

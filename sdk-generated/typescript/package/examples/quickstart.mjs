// tag::quickstart
import { AgwpClient, defineJob, Router, unchecked, Worker } from '@agwp/sdk';

/** @type {import('@agwp/sdk').JobType<{ name: string }, { name: string }, string>} */
const Greet = defineJob({ queue: 'greetings', type: 'greet', result: unchecked() });

const client = new AgwpClient(process.env.AGWP_SERVER ?? 'http://127.0.0.1:8080');
const { jobId } = await client.enqueue(Greet, { name: 'Ada' });

const router = new Router().handle(Greet, ({ name }) => `Hello, ${name}`);
const worker = new Worker(client, { label: 'greeter-1', router });
const running = worker.runUntilSignal();

const greeting = await client.awaitResult(Greet, jobId, { timeoutSeconds: 30 });
console.log(greeting);
await Promise.all([worker.close(), running]);
// end::quickstart

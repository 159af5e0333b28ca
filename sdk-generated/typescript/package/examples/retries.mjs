import { AgwpClient, defineJob } from '@agwp/sdk';

const server = process.env.AGWP_SERVER ?? 'http://127.0.0.1:8080';
const Report = defineJob({ queue: 'reports', type: 'report' });

// tag::retries
const client = new AgwpClient(server, { triesMax: 10 });
// Your own requestId also prevents a second job if the program runs again.
// The signal aborts all tries.
const { jobId } = await client.enqueue(Report, {}, { requestId: 'sales:2026-12' }, { signal: AbortSignal.timeout(60_000) });
console.log((await client.getJob(jobId, { requestTimeoutSeconds: 5, triesMax: 1 })).state);
// end::retries

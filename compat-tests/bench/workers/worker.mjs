// The TypeScript SDK's worker with a handler that does nothing. Prints how long the jobs took, then runs until it is terminated.
import { pathToFileURL } from 'node:url';

const [sdk, server, queue, ...rest] = process.argv.slice(2);
const [concurrency, warmUpJobs, jobs] = rest.map(Number);
const { AgwpClient, Outcome, Worker } = await import(pathToFileURL(sdk).href);

let reports = 0;
let start = 0;

function reported() {
  reports += 1;
  if (reports === warmUpJobs) {
    start = performance.now();
  } else if (reports === warmUpJobs + jobs) {
    console.log(`RESULT Node.js ${process.versions.node}: ${jobs} ${(performance.now() - start) / 1000}`);
  }
}

const handler = () => Outcome.passed();
await new Worker(new AgwpClient(server), { label: 'w1', queues: [queue], concurrency, listener: { reported }, handler }).run();

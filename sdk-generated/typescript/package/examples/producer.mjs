// tag::producer
import { AgwpClient, AgwpError, defineJob } from '@agwp/sdk';

const CheckFile = defineJob({ queue: 'validate', type: 'check-file' });
const client = new AgwpClient(process.env.AGWP_SERVER ?? 'http://127.0.0.1:8080');
try {
  const job = await client.enqueue(CheckFile, { path: 'package.json' }, { uniqueKey: 'check-file:package.json' });
  console.log(job.jobId, job.state);
} catch (error) {
  if (!(error instanceof AgwpError)) throw error;
  console.error(error.code, error.message, error.fieldErrors);
  process.exitCode = 1;
}
// end::producer

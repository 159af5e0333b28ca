import { AgwpClient, AgwpError, NoAnswer } from '@agwp/sdk';

const client = new AgwpClient(process.env.AGWP_SERVER ?? 'http://127.0.0.1:8080');
const jobId = process.argv[2];
// tag::errors
try {
  console.log((await client.getJob(jobId)).state);
} catch (error) {
  if (error instanceof NoAnswer) console.log('retry later:', error.message);
  else if (error instanceof AgwpError && error.code === 'not_found') console.log('no such job');
  else throw error;
}
// end::errors

import { AgwpClient, AgwpError, NoAnswer } from '@agwp/sdk';

const client = new AgwpClient(process.env.AGWP_SERVER ?? 'http://127.0.0.1:8080');
const jobId = process.argv[2];
// tag::errors
try {
  console.log((await client.getJob(jobId)).state);
} catch (failed) {
  if (failed instanceof NoAnswer) console.log('ask again later:', failed.message);
  else if (failed instanceof AgwpError && failed.code === 'not_found') console.log('no such job');
  else throw failed;
}
// end::errors

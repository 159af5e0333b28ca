// tag::recording
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RecordingClient } from '@agwp/sdk/testing';
import { Greet } from './jobs.mjs';

/** @param {import('@agwp/sdk').AgwpClient} client @param {string} name */
const signUp = (client, name) => client.enqueue(Greet, { name }, { delaySeconds: 60 });

test('a new user is greeted after a minute', async () => {
  const client = new RecordingClient();

  await signUp(client, 'Ada');

  assert.deepEqual(await client.payloads(Greet), [{ name: 'Ada' }]);
  assert.equal(client.requests[0].delaySeconds, 60);
});
// end::recording

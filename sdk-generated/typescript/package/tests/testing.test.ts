import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { TestServer } from '@agwp/sdk/testing';
import { aFolder, aJava } from './support.js';

const JAR = process.env['AGWP_SERVER_JAR'] ?? '';

async function assertRefused(environment: Record<string, string>, message: RegExp): Promise<void> {
  const before = { ...process.env };
  const given = { AGWP_SERVER_JAR: '', JAVA_HOME: '', PATH: aFolder(), TMPDIR: aFolder(), ...environment };
  Object.assign(process.env, given);
  try {
    await assert.rejects(TestServer.start('--wrong'), { message });
  } finally {
    Object.keys(given).forEach((name) => delete process.env[name]);
    Object.assign(process.env, before);
  }
  assert.deepEqual(readdirSync(given.TMPDIR), []);
}

test('without_a_jar_the_program_on_the_path_is_run_and_tells_why_it_does_not_start', async () => {
  const home = aJava('agwp-server', `-XX:TieredStopAtLevel=1 -jar "${JAR}"`);
  await assertRefused({ PATH: join(home, 'bin') }, /did not start; it said:\nUnknown option: '--wrong'/);
});

test('what_is_missing_is_named', async () => {
  await assertRefused({}, /set AGWP_SERVER_JAR to the path of agwp-server.jar, or put agwp-server on the PATH/);
  await assertRefused({ AGWP_SERVER_JAR: 'none.jar' }, /there is no file \/.*none\.jar/);
  await assertRefused({ AGWP_SERVER_JAR: JAR }, /needs Java 17/);
});

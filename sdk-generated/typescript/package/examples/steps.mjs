import { readdir } from 'node:fs/promises';
import { defineJob, JobFailed, Router } from '@agwp/sdk';
import { z } from 'zod';

// tag::steps
export const CheckFile = defineJob({ queue: 'validate', type: 'check-file', schema: z.object({ path: z.string() }) });
export const CheckDirectory = defineJob({ queue: 'directories', type: 'check-directory', schema: z.object({ directory: z.string() }) });

export const router = new Router().handle(CheckDirectory, async ({ directory }, job) => {
  const names = await job.step('list', () => readdir(directory), z.array(z.string()));
  const requests = names.map((name) => CheckFile.request({ path: `${directory}/${name}` }));
  const children = await job.children('check', requests);
  const invalid = names.filter((_name, index) => children[index].outcome !== 'passed');
  if (invalid.length > 0) throw new JobFailed(`these files did not pass: ${invalid.join(', ')}`);
});
// end::steps

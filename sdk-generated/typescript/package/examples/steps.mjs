import { readdir } from 'node:fs/promises';
import { Outcome } from '@agwp/sdk';

// tag::steps
/** @type {import('@agwp/sdk').JobHandler} */
export async function checkDirectory(job) {
  const names = await job.step('list', () => readdir(job.payload.directory));
  const requests = names.map((name) => ({ queue: 'validate', payload: { path: `${job.payload.directory}/${name}` } }));
  const children = await job.children('check', requests);
  return children.every((child) => child.outcome === 'passed') ? Outcome.passed() : Outcome.failed('a file is invalid');
}
// end::steps

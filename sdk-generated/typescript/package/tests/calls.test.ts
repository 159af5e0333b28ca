import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NoAnswer } from '@agwp/sdk';
import type { AgwpClient, ListJobsResponse } from '@agwp/sdk';
import { CHECKS_ELAPSED_TIME, aClient, answerJson, aQueue, aStub, FaultProxy, JOB } from './support.js';

async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const seen: T[] = [];
  for await (const item of items) {
    seen.push(item);
  }
  return seen;
}

test('iterating_gives_every_item_and_asks_for_no_page_before_it_is_needed', async (t) => {
  const queue = aQueue();
  const { jobs } = await aClient().enqueueJobs({ jobs: Array.from({ length: 5 }, () => ({ queue })) });
  const proxy = await FaultProxy.start(t);
  const seen: [string, number][] = [];
  for await (const job of aClient(proxy.url).listJobs({ queue, pageSize: 2 })) {
    seen.push([job.jobId, proxy.seen.length]);
  }
  assert.deepEqual(seen.map(([id]) => id).sort(), jobs.map((job) => job.jobId).sort());
  assert.deepEqual(
    seen.map(([, calls]) => calls),
    [1, 1, 2, 2, 3],
  );
});

test('a_mock_of_a_list_method_is_awaited_and_iterated', async () => {
  const page: ListJobsResponse = { jobs: [await aClient().enqueueJob({ queue: aQueue() })] };
  // tag::mock
  const mock: Pick<AgwpClient, 'listJobs'> = {
    listJobs: () =>
      Object.assign(Promise.resolve(page), {
        async *[Symbol.asyncIterator]() {
          yield* page.jobs;
        },
      }),
  };
  // end::mock
  assert.equal(await mock.listJobs(), page);
  assert.deepEqual(await all(mock.listJobs()), page.jobs);
});

test('an_empty_page_is_not_the_last_when_it_names_another', async (t) => {
  const stub = await aStub(t, ({ url }, response) =>
    answerJson(response, url.includes('page_token=t') ? `{"jobs":[${JOB}]}` : '{"jobs":[],"next_page_token":"t"}'),
  );
  assert.equal((await all(aClient(stub.url).listJobs())).length, 1);
});

test('the_audit_log_goes_on_after_its_last_event', async (t) => {
  const stub = await aStub(t, ({ url }, response) =>
    answerJson(response, url.includes('after') ? '{"events":[]}' : '{"events":[{"seq":1},{"seq":9007199254740993}]}'),
  );
  assert.equal((await all(aClient(stub.url).listAuditEvents())).length, 2);
  assert.deepEqual(
    stub.seen.map(({ url }) => url),
    ['/v1/audit/events', '/v1/audit/events?after=9007199254740993'],
  );
});

test('a_page_that_comes_again_ends_a_list_and_no_item_comes_twice', async (t) => {
  const cache = await aStub(t, (_seen, response) => answerJson(response, `{"jobs":[${JOB}],"next_page_token":"t"}`));
  const jobs = aClient(cache.url).listJobs()[Symbol.asyncIterator]();
  await jobs.next();
  await assert.rejects(jobs.next(), { name: 'NoAnswer', message: /the same page came again/ });
});

test('a_signal_breaks_off_later_pages_too', async (t) => {
  const stub = await aStub(t, (_seen, response) => answerJson(response, `{"jobs":[${JOB}],"next_page_token":"t"}`));
  const stop = new AbortController();
  const jobs = aClient(stub.url).listJobs({}, { signal: stop.signal })[Symbol.asyncIterator]();
  await jobs.next();
  stop.abort();
  await assert.rejects(jobs.next(), NoAnswer);
});

test('jobs_are_found_by_labels_and_times_and_waited_for_beside_the_time_limit', async () => {
  const client = aClient();
  const queue = aQueue();
  const job = await client.enqueueJob({ queue, labels: ['team=a'] });
  await client.enqueueJob({ queue });
  assert.deepEqual(await all(client.listJobs({ queue, labels: 'team=a', createdAfter: new Date(0) })), [job]);
  assert.deepEqual(await all(client.listJobs({ queue, createdBefore: new Date(1000) })), []);
  const beganMs = performance.now();
  assert.deepEqual(await client.getJob(job.jobId, { waitSeconds: 3, requestTimeoutSeconds: 2.5, triesMax: 1 }), job);
  if (CHECKS_ELAPSED_TIME) {
    assert.ok(performance.now() - beganMs > 2500);
  }
});

test('a_missing_parameter_and_a_mistyped_field_within_a_schedule_are_refused', async () => {
  // @ts-expect-error
  await assert.rejects(aClient().listLeases({}), new TypeError('listLeases needs repo'));
  // @ts-expect-error
  await assert.rejects(aClient().updateSchedule('s', { job: { queue: 'q', prio: 1 } }), /has no field prio/);
});

test('a_response_must_have_its_first_required_field_but_no_optional_one', async (t) => {
  let body = '{"next_offset":0,"size":0}';
  const { url } = await aStub(t, (_seen, response) => answerJson(response, body));
  assert.equal((await aClient(url).getJobArtifact('j1', { name: 'empty.txt' })).size, 0);

  body = '{"status":"ok"}';
  await assert.rejects(aClient(url).getJobArtifact('j1', { name: 'empty.txt' }), /it has no nextOffset/);
  await assert.rejects(aClient(url).getJob('j1'), NoAnswer);
});

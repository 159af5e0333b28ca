/** The driver's commands for typed jobs, which compat-tests/drivers.md specifies. */
import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { AgwpClient, defineJob, JobFailed, JobNotFinished, JobNotPassed, openTelemetry, Outcome, ResultError, Router, Worker } from '@agwp/sdk';
import type { ClaimedJob, Middleware } from '@agwp/sdk';
import { ENVELOPE_MEDIA_TYPE, InvalidEnvelope, jobStatement, SigningKey, VerificationKey } from '@agwp/sdk/attestation';
import { context, trace } from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import { z } from 'zod';
import { describeSample, enqueueSample, sampleType } from './sample.js';
import { handleWireTypes } from './wire-types.js';

export type Command = { id: unknown; server: string } & (
  | { do: 'enqueue_sum'; queue: string; a: number; b: number; priority?: number; via?: 'outbox' | 'idempotent' | 'unidentified' }
  | { do: 'enqueue_sample'; queue: string; strict: boolean; field: string; value: string }
  | { do: 'await_job'; job_id: string; timeout_seconds: number }
  | { do: 'enqueue_named'; queue: string; type: string; a: number; b: number }
  | { do: 'await_result'; queue: string; type: string; job_id: string; timeout_seconds: number }
  | ({ do: 'send_signal'; name: string; quotient: number; remainder: number } & ({ job_id: string } | { queue: string; unique_key: string }))
  | { do: 'schedule_sum'; queue: string; schedule: string; cron: string; a: number; b: number }
  | { do: 'sign'; statement: string; key: string }
  | { do: 'verify'; envelope: string; key: string }
  | { do: 'serve'; sum_queue: string; script_queue: string; sample_queue: string; wire_queue?: string; grace_seconds: number }
);
type Emit = (event: Record<string, unknown>) => void;

const Script = z.object({ action: z.string(), until: z.string().default(''), key: z.string().default('') });
const Operands = z.object({ a: z.int(), b: z.int() });
export const Division = z.object({ quotient: z.int(), remainder: z.int() });
const sumOn = (queue: string) => defineJob({ queue, schema: Operands, defaults: { priority: 7, maxAttempts: 3 } });
const productOn = (queue: string) => defineJob({ queue, type: 'product', schema: Operands, result: z.int() });
const quotientOn = (queue: string) => defineJob({ queue, type: 'quotient', schema: Operands, result: Division });
const named = ({ queue, type }: { queue: string; type: string }) => (type === 'product' ? productOn(queue) : quotientOn(queue));

export async function obey(command: Command, emit: Emit): Promise<void> {
  try {
    emit({ event: 'answer', id: command.id, body: await perform(command, emit) });
  } catch (error) {
    emit({ event: 'invalid', id: command.id, message: String(error) });
  }
}

async function perform(command: Command, emit: Emit): Promise<object> {
  switch (command.do) {
    case 'enqueue_sum': {
      const { queue, a, b, priority, via } = command;
      if (via === 'outbox') {
        return { row: sumOn(queue).outboxJson({ a, b }, { sequenceKey: 'sums' }) };
      }
      const client = new AgwpClient(command.server, via === 'unidentified' ? { idempotentEnqueue: false } : {});
      if (via === 'idempotent') {
        const request = sumOn(queue).request({ a, b });
        const { jobId } = await client.enqueueJob(request);
        await client.enqueueJobs({ jobs: [request, request] });
        return { job_id: jobId };
      }
      return { job_id: (await client.enqueue(sumOn(queue), { a, b }, { priority })).jobId };
    }
    case 'enqueue_sample':
      return enqueueSample(new AgwpClient(command.server), command);
    case 'await_job':
      return { state: (await new AgwpClient(command.server).awaitJob(command.job_id, { timeoutSeconds: command.timeout_seconds })).state };
    case 'enqueue_named':
      return { job_id: (await new AgwpClient(command.server).enqueue(named(command), { a: command.a, b: command.b })).jobId };
    case 'await_result':
      return new AgwpClient(command.server)
        .awaitResult<unknown>(named(command), command.job_id, { timeoutSeconds: command.timeout_seconds })
        .then((result) => ({ result }), describeResultError);
    case 'send_signal': {
      const { name, quotient, remainder } = command;
      const target = 'job_id' in command ? { jobId: command.job_id } : { queue: command.queue, uniqueKey: command.unique_key };
      return { job_id: (await new AgwpClient(command.server).sendSignal(target, name, { quotient, remainder }, Division)).jobId };
    }
    case 'schedule_sum': {
      const { queue, schedule, cron, a, b } = command;
      return { schedule: (await new AgwpClient(command.server).updateSchedule(schedule, { cron, job: sumOn(queue).scheduled({ a, b }) })).schedule };
    }
    case 'sign':
      return { envelope: new TextDecoder().decode(new SigningKey(command.key).sign(command.statement)) };
    case 'verify':
      return { signed: isSigned(command.envelope, new VerificationKey(command.key)) };
    case 'serve': {
      context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
      const router = new Router()
        .use(openTelemetry({ context, trace }))
        .use(logging('outer'))
        .use(logging('inner'))
        .handle(sumOn(command.sum_queue), ({ a, b }, job) => {
          job.log.write('sum');
          return a + b;
        })
        .handle(productOn(command.sum_queue), ({ a, b }) => a * b)
        .handle(quotientOn(command.sum_queue), ({ a, b }) => {
          if (b === 0) {
            throw new JobFailed('division by zero');
          }
          return { quotient: Math.trunc(a / b), remainder: a % b };
        })
        .handle(defineJob({ queue: command.script_queue, type: 'signed', schema: Script, result: Division }), ({ key }, job) => {
          const output = { quotient: 3, remainder: 1 };
          const envelope = new SigningKey(readFileSync(key)).sign(jobStatement(job, 'passed', { output }));
          return Outcome.passedWith(output).withAttestation(ENVELOPE_MEDIA_TYPE, envelope);
        })
        .handle(sampleType(command.sample_queue, true), describeSample)
        .handle(defineJob({ queue: command.script_queue, schema: Script }), (script, job) => runScript(script, job, emit));
      if (command.wire_queue !== undefined) {
        handleWireTypes(router, command.wire_queue);
      }
      const options = { label: 'typed', router, concurrency: 2, leaseSeconds: 3, graceSeconds: command.grace_seconds };
      return new Worker(new AgwpClient(command.server), options).runUntilSignal().then(
        () => process.exit(0),
        () => process.exit(1),
      );
    }
  }
}

function describeResultError(error: unknown): object {
  if (!(error instanceof ResultError)) {
    throw error;
  }
  return {
    error: error instanceof JobNotFinished ? 'timeout' : error instanceof JobNotPassed ? 'not_passed' : 'invalid_result',
    message: error.message,
  };
}

function isSigned(envelope: string, key: VerificationKey): boolean {
  try {
    key.verify(envelope);
    return true;
  } catch (error) {
    if (error instanceof InvalidEnvelope) {
      return false;
    }
    throw error;
  }
}

function logging(name: string): Middleware {
  return async (job, next) => {
    job.log.write(`${name}(`);
    try {
      return await next();
    } catch (error) {
      job.log.write('!');
      throw error;
    } finally {
      job.log.write(')');
    }
  };
}

async function runScript({ action, until, key }: z.output<typeof Script>, job: ClaimedJob, emit: Emit): Promise<unknown> {
  switch (action) {
    case 'object':
      return { ok: true };
    case 'list':
      return [1, 2];
    case 'nothing':
      return;
    case 'return_failed':
      return Outcome.failed('found 2 problems');
    case 'raise_failed':
      throw new JobFailed('found 2 problems');
    case 'error':
      throw new Error('disk full');
    case 'leak':
      throw new Error(key);
    case 'huge':
      return 'x'.repeat(300_000);
    case 'nan':
      return Number.NaN;
    case 'nul':
      return 'a\0b';
    case 'trace':
      return trace.getSpanContext(context.active())?.traceId;
    case 'wait':
      emit({ event: 'claimed', job_id: job.id });
      while (!existsSync(until)) {
        await sleep(20, undefined, { signal: job.signal });
      }
      return;
    case 'attest':
      return Outcome.passed().withAttestation(ENVELOPE_MEDIA_TYPE, new SigningKey(readFileSync(key)).sign(jobStatement(job, 'passed')));
    default:
      throw new Error(`unknown action ${action}`);
  }
}

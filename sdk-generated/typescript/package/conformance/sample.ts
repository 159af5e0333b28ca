/** The job type Sample of compat-tests/drivers.md. */
import { defineJob } from '@agwp/sdk';
import type { AgwpClient, JobType } from '@agwp/sdk';
import { z } from 'zod';

class Subscribe {
  constructor(readonly topic: string) {}
}

class Unsubscribe {
  constructor(readonly topic: string) {}
}

const schema = z.object({
  field: z.string(),
  ratio: z.number().optional(),
  id: z.bigint().optional(),
  text: z.string().optional(),
  time: z.date().optional(),
  bytes: z.base64().optional(),
  untyped: z.record(z.string(), z.unknown()).optional(),
  union: z.union([z.instanceof(Subscribe), z.instanceof(Unsubscribe)]).optional(),
});
type Sample = z.infer<typeof schema>;

const BUILDERS: Record<string, (value: string) => unknown> = {
  ratio: Number,
  id: BigInt,
  text: String,
  time: (value) => new Date(Number(value)),
  bytes: (value) => Buffer.from(value).toString('base64'),
  untyped: (value) => ({ n: Number.isSafeInteger(Number(value)) ? Number(value) : BigInt(value) }),
  union: (value) => new Unsubscribe(value),
};
const types = new Map<string, JobType<Sample>>();

export function sampleType(queue: string, strict: boolean): JobType<Sample> {
  const type = types.get(`${queue} ${strict}`) ?? (strict ? defineJob({ queue, schema }) : defineJob({ queue, schema, strict: false }));
  types.set(`${queue} ${strict}`, type);
  return type;
}

export async function enqueueSample(client: AgwpClient, order: { queue: string; strict: boolean; field: string; value: string }): Promise<object> {
  const { queue, strict, field, value } = order;
  try {
    return { job_id: (await client.enqueue(sampleType(queue, strict), { field, [field]: BUILDERS[field](value) })).jobId };
  } catch (error) {
    if (error instanceof TypeError || error instanceof RangeError) {
      return { rejected: error.message };
    }
    throw error;
  }
}

export function describeSample({ ratio, id, text, time, bytes, untyped }: Sample): string {
  return String(ratio ?? id ?? text ?? time?.getTime() ?? untyped?.n ?? Buffer.from(bytes ?? '', 'base64'));
}

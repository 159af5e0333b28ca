/** The wire types of compat-tests/drivers.md, with the schemas that the README recommends. */
import { defineJob } from '@agwp/sdk';
import type { Router } from '@agwp/sdk';
import { z } from 'zod';

const DURATION = /^-?P(?=.)(-?\d+D)?(T(?=.)(-?\d+H)?(-?\d+M)?(-?\d+(\.\d+)?S)?)?$/;

export function handleWireTypes(router: Router, queue: string): void {
  const handle = <T>(type: string, value: z.ZodType<T>, text: (value: T) => string = String) => {
    const result = z.object({ text: z.string(), echo: value });
    router.handle(defineJob({ queue, type, schema: z.object({ value }), result }), (payload) => ({ text: text(payload.value), echo: payload.value }));
  };
  handle('integer', z.int64());
  handle('double', z.number());
  handle('boolean', z.boolean());
  handle('string', z.string());
  handle('enum', z.enum(['red', 'green', 'blue']));
  handle('time', z.date(), (time) => String(time.getTime()));
  handle('duration', z.string().regex(DURATION), () => '-');
  handle('decimal', z.string());
  handle('bytes', z.base64(), (base64) => Buffer.from(base64, 'base64').toString('hex'));
  handle('list', z.array(z.int64()));
  handle('nested', z.object({ n: z.int64() }), ({ n }) => String(n));
  handle('optional', z.string().nullish(), (text) => text ?? 'absent');
}

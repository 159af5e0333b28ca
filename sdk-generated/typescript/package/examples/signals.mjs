import { defineJob, Router } from '@agwp/sdk';
import { z } from 'zod';

// tag::signals
export const Order = defineJob({ queue: 'orders', type: 'order', schema: z.object({ id: z.string() }) });
const Payment = z.object({ cents: z.int() });

export const router = new Router().handle(Order, async ({ id }, job) => {
  const { cents } = await job.waitForSignal('payment', { timeoutSeconds: 86_400 }, Payment);
  await job.sleep('cancellation-period', { seconds: 3_600 });
  return { shipped: id, cents };
});

/** Pays an order that was enqueued with its ID as `uniqueKey`. @param {import('@agwp/sdk').AgwpClient} client @param {string} id */
export const pay = (client, id) => client.sendSignal({ queue: Order.queue, uniqueKey: id }, 'payment', { cents: 999 }, Payment);
// end::signals

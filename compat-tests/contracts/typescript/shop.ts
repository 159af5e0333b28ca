// Enqueues, runs or reads charges with the generated schemas. Usage: shop.js enqueue [NOTE] | work | read JOB_ID
import { AgwpClient, defineJob, Router, Worker } from '@agwp/sdk';
import { zCharge, zPayment } from './generated/zod.gen.js';

const Charge = defineJob({ queue: 'orders', type: 'charge', schema: zCharge, result: zPayment });

const router = new Router().handle(Charge, (charge) => ({
  amount: charge.amount,
  currency: charge.currency,
  expires_at: new Date(charge.placed_at.getTime() + 86_400_000),
  held_for: charge.hold_for,
  receipt: Buffer.from(charge.signature, 'base64').reverse().toString('base64'),
  note: charge.note,
}));

const client = new AgwpClient(String(process.env.AGWP_SERVER));
const [command, argument] = process.argv.slice(2);
if (command === 'enqueue') {
  const job = await client.enqueue(Charge, {
    order_id: 'o-1042',
    amount: '0.000000123456789012345678900',
    currency: 'eur',
    placed_at: new Date('2027-03-27T09:00:00.123+05:30'),
    hold_for: 'P400DT0.5S',
    signature: Buffer.from('fbff00fe', 'hex').toString('base64'),
    note: argument,
  });
  console.log(job.jobId);
} else if (command === 'work') {
  await new Worker(client, { label: 'typescript', router }).runUntilSignal();
} else {
  const { amount, currency, expires_at, held_for, receipt, note } = await client.awaitResult(Charge, argument, { timeoutSeconds: 30 });
  const receiptHex = Buffer.from(receipt, 'base64').toString('hex');
  console.log(JSON.stringify([amount, currency, String(expires_at.getTime()), held_for, receiptHex, note ?? 'absent']));
}

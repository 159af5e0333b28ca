// tag::jobs
import { defineJob, Router } from '@agwp/sdk';

export const Greet = defineJob({ queue: 'greetings', type: 'greet' });
export const router = new Router().handle(Greet, ({ name }) => `Hello, ${name}`);
// end::jobs

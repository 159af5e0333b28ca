import { randomBytes } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { hostname } from 'node:os';
import { parseArgs } from 'node:util';
import { AgwpClient } from '../client.js';
import { isSafeAt } from '../token.js';
import { LEVELS } from './logging.js';

export const HELP = `Usage: agwp-worker [OPTION]... MODULE[:EXPORT]

Runs the handlers of a Router until SIGTERM or SIGINT. MODULE is the path of an
ES or CommonJS module. EXPORT defaults to router, or else the default export.

  --server URL            Server URL. Default: AGWP_SERVER, or else
                          http://127.0.0.1:8080.
  --token-file FILE       File that contains the bearer token, read for every
                          request. Default: the token in AGWP_TOKEN, if set.
  --allow-insecure-token  Allow the token over plain http to another machine.
  --ca-file FILE          PEM certificates of the CAs to trust for https.
                          Default: AGWP_CA_FILE, or else the CAs of Node.js.
  --queue NAME            Claim only from this queue. Repeatable. Default: all
                          queues of the router.
  --label LABEL           Worker label, unique among concurrent workers.
                          Default: host name, process ID and a random suffix.
  --concurrency N         Number of jobs to run concurrently, 1..1000.
                          Default: 1.
  --no-batching           Claim only for free slots, and wait for each
                          acknowledgement. Default: batch quick jobs.
  --lease SECONDS         Time until a claim expires without a heartbeat,
                          1..86400. Default: 60.
  --drain DURATION        Time for running jobs to finish after a signal, such
                          as 30s or 10m. Default: 10s. Alias: --grace.
  --log-level LEVEL       error, warn, info or debug. Default: info.
  --log-format FORMAT     text or json, on standard error. Default: text.
  --json                  The same as --log-format json.
  -h, --help              Show this help and exit.

After --drain, the worker cancels the remaining handlers and waits for them to
return. Another signal during that wait abandons them.

Exit status: 0 stopped by a signal, 2 usage error or unusable module, 4 claims
or token rejected, 70 abandoned handler or internal error.
`;

const DAY_SECONDS = 86_400;
const UNIT_SECONDS: Record<string, number> = { '': 1, s: 1, m: 60, h: 3_600, d: DAY_SECONDS };
const OPTIONS = {
  server: { type: 'string' },
  'token-file': { type: 'string' },
  'allow-insecure-token': { type: 'boolean' },
  'ca-file': { type: 'string' },
  queue: { type: 'string', multiple: true },
  label: { type: 'string' },
  concurrency: { type: 'string' },
  'no-batching': { type: 'boolean' },
  lease: { type: 'string' },
  drain: { type: 'string' },
  grace: { type: 'string' },
  'log-level': { type: 'string' },
  'log-format': { type: 'string' },
  json: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

/** Returns the settings of a command line, or undefined for `--help`. Throws an error with a message for the user if an argument is invalid. */
export function parseOptions(args: string[]) {
  const { tokens } = parseArgs({ args, options: OPTIONS, strict: false, tokens: true });
  for (const token of tokens) {
    // The message of parseArgs suggests passing the option as a positional argument.
    if (token.kind === 'option' && !Object.hasOwn(OPTIONS, token.name)) {
      throw new Error(`unknown option ${token.rawName}`);
    }
  }
  const { values, positionals } = parseArgs({ args, options: OPTIONS, allowPositionals: true });
  if (values.help) {
    return undefined;
  }
  if (positionals.length !== 1) {
    throw new Error('specify one module, such as ./jobs.js or ./jobs.js:router');
  }
  return {
    target: positionals[0],
    queues: values.queue,
    logLevel: choice('--log-level', values['log-level'] ?? 'info', LEVELS),
    logFormat: choice('--log-format', values['log-format'] ?? (values.json ? 'json' : 'text'), ['text', 'json']),
    worker: {
      label: values.label ?? uniqueLabel(),
      concurrency: positiveInteger('--concurrency', values.concurrency ?? '1', 1_000),
      leaseSeconds: positiveInteger('--lease', values.lease ?? '60', DAY_SECONDS),
      graceSeconds: values.grace === undefined ? seconds('--drain', values.drain ?? '10s') : seconds('--grace', values.grace),
      ...(values['no-batching'] ? { prefetch: 0, maxPendingReports: 0 } : {}),
    },
    // Called after the import of the module, which may load a .env file.
    newClient: () => newClient(values),
  };
}

function newClient(values: { server?: string; 'token-file'?: string; 'ca-file'?: string; 'allow-insecure-token'?: boolean }): AgwpClient {
  const { AGWP_SERVER, AGWP_TOKEN, AGWP_CA_FILE } = process.env;
  const server = values.server ?? (AGWP_SERVER || 'http://127.0.0.1:8080');
  const token = values['token-file'] === undefined ? AGWP_TOKEN?.trim() || undefined : tokenFile(values['token-file']);
  const client = new AgwpClient(server, { token, allowInsecureToken: true, caFile: values['ca-file'] ?? (AGWP_CA_FILE || undefined) });
  // The client's own message names its option, not that of the command.
  if (token !== undefined && !values['allow-insecure-token'] && !isSafeAt(new URL(server))) {
    throw new Error(`the token would be sent unencrypted to ${server}; use https, or allow it with --allow-insecure-token`);
  }
  return client;
}

/** The function returns the last token while the file is missing or empty, as it can be during a rotation. */
function tokenFile(file: string): () => string {
  const read = () => {
    try {
      return readFileSync(file, 'utf8').trim();
    } catch {
      return '';
    }
  };
  let last = read();
  if (last === '') {
    throw new Error(`--token-file: ${file} is unreadable or empty`);
  }
  // Opening a pipe again would wait for another writer.
  const isRegular = statSync(file).isFile();
  return () => {
    last = (isRegular && read()) || last;
    return last;
  };
}

function choice<T extends string>(option: string, text: string, choices: readonly T[]): T {
  if (!choices.includes(text as T)) {
    throw new Error(`${option} must be one of ${choices.join(', ')}; got ${text}`);
  }
  return text as T;
}

function positiveInteger(option: string, text: string, max: number): number {
  if (!/^[1-9]\d*$/.test(text) || Number(text) > max) {
    throw new Error(`${option} must be an integer 1..${max}; got ${text}`);
  }
  return Number(text);
}

function seconds(option: string, text: string): number {
  const [, count, unit] = /^(\d+(?:\.\d+)?)([smhd]?)$/.exec(text) ?? [];
  const total = Number(count) * UNIT_SECONDS[unit];
  if (!(total <= DAY_SECONDS)) {
    throw new Error(`${option} must be a duration such as 30s or 10m, and at most 1d; got ${text}`);
  }
  return total;
}

function uniqueLabel(): string {
  // Containers can share both the host name and the process ID.
  const host = hostname().replace(/[^A-Za-z0-9._-]/g, '-');
  return `${host.slice(0, 100)}-${process.pid}-${randomBytes(3).toString('hex')}`;
}

/** Calls and recodes as the code says that is generated from one release, which lies beside it: one JSON object a line, in and out. */
import { createInterface } from 'node:readline';
import { fromBinary, fromJson, toBinary, toJson } from '@bufbuild/protobuf';
import type { DescMessage } from '@bufbuild/protobuf';
import * as protobuf from './agwp_pb.js';
import * as apis from './apis/index.js';
import { parseJson, writeJson } from './json.js';
import * as models from './models/index.js';
import { Configuration, ResponseError } from './runtime.js';

type Fields = { [name: string]: any };

const PROTOBUF = 'application/x-protobuf';

class Invalid extends Error {}

const camel = (name: string): string => name.replace(/_([a-z])/g, (_match, letter: string) => letter.toUpperCase());
const first = (name: string): string => `${name[0]!.toLowerCase()}${name.slice(1)}`;

function model(name: string): { read: (json: unknown) => unknown; write: (message: unknown) => Fields } {
  const all: Fields = models;
  if (all[`${name}FromJSON`] === undefined) {
    throw new Invalid(`there is no ${name}`);
  }
  return { read: all[`${name}FromJSON`], write: all[`${name}ToJSON`] };
}

function schema(name: string): DescMessage {
  const all: Fields = protobuf;
  return all[`${name}Schema`];
}

// What a model writes, as JSON has it: absent fields are left out.
const asJson = (message: Fields): Fields => parseJson(writeJson(message)) as Fields;

function typed(name: string, request: Fields): unknown {
  const { read, write } = model(name);
  const message = read(request);
  const dropped = droppedOf(request, asJson(write(message)));
  if (dropped.length > 0) {
    throw new Invalid(`${name} has no ${dropped}`);
  }
  return message;
}

function droppedOf(given: any, sent: any): string[] {
  if (typeof given !== 'object' || given === null) {
    return [];
  }
  return Object.keys(given).flatMap((name) => (sent?.[name] === undefined ? [name] : droppedOf(given[name], sent[name])));
}

async function callJson(order: Fields): Promise<Fields> {
  const parameters = Object.entries({ ...order['path_parameters'], ...order['query'] });
  const given = Object.fromEntries(parameters.map(([name, value]) => [camel(name), value]));
  if (order['request'] !== undefined) {
    given[first(order['request_message'])] = typed(order['request_message'], order['request']);
  }
  const operation: string = order['operation'];
  const all: Fields = apis;
  const found = Object.keys(all).find((name) => all[name]?.prototype?.[operation] !== undefined)!;
  const api: Fields = new all[found](new Configuration({ basePath: order['server'] }));
  try {
    const answer = await api[operation](given);
    if (answer instanceof Blob) {
      return { event: 'answer', body: { body: Buffer.from(await answer.arrayBuffer()).toString('base64') } };
    }
    return { event: 'answer', body: asJson(model(order['response_message']).write(answer)) };
  } catch (refused) {
    if (!(refused instanceof ResponseError)) {
      throw refused;
    }
    return refusal(refused.response.status, (await refused.response.json()) as Fields);
  }
}

async function callProtobuf(order: Fields): Promise<Fields> {
  const headers: { [name: string]: string } = { Accept: order['response_message'] === undefined ? '*/*' : PROTOBUF };
  const call: RequestInit = { method: order['method'], headers };
  if (order['request'] !== undefined) {
    const type = schema(order['request_message']);
    call.body = Buffer.from(
      toBinary(
        type,
        asInvalid(() => fromJson(type, order['request'])),
      ),
    );
    headers['Content-Type'] = PROTOBUF;
  }
  const answer = await fetch(order['server'] + order['address'], call);
  const bytes = new Uint8Array(await answer.arrayBuffer());
  if (!answer.ok) {
    return refusal(
      answer.status,
      answer.headers.get('Content-Type') === PROTOBUF ? messageOf('Error', bytes) : JSON.parse(Buffer.from(bytes).toString()),
    );
  }
  return {
    event: 'answer',
    body: order['response_message'] === undefined ? { body: Buffer.from(bytes).toString('base64') } : messageOf(order['response_message'], bytes),
  };
}

const messageOf = (name: string, bytes: Uint8Array): Fields =>
  toJson(schema(name), fromBinary(schema(name), bytes), { useProtoFieldName: true }) as Fields;

const refusal = (status: number, problem: Fields): Fields => ({
  event: 'refused',
  status,
  code: problem['code'],
  reason: problem['reason'],
});

function recodeJson(bytes: Buffer, message: string): Buffer {
  const { read, write } = model(message);
  return Buffer.from(writeJson(write(read(parseJson(bytes.toString())))));
}

function recodeProtobuf(bytes: Buffer, message: string): Buffer {
  // Without its unknown fields, else what the release does not know would go through unread.
  return Buffer.from(toBinary(schema(message), fromBinary(schema(message), bytes, { readUnknownFields: false })));
}

function asInvalid<T>(read: () => T): T {
  try {
    return read();
  } catch (malformed) {
    throw new Invalid(malformed instanceof Error ? malformed.message : String(malformed));
  }
}

async function obey(order: Fields): Promise<Fields> {
  const inJson = order['format'] === 'json';
  if (order['do'] === 'call') {
    return inJson ? callJson(order) : callProtobuf(order);
  }
  const recode = inJson ? recodeJson : recodeProtobuf;
  const recoded = asInvalid(() => recode(Buffer.from(order['bytes'], 'base64'), order['message']));
  return { event: 'recoded', bytes: recoded.toString('base64') };
}

const tell = (event: Fields): boolean => process.stdout.write(`${writeJson(event)}\n`);

tell({ event: 'ready' });
for await (const line of createInterface({ input: process.stdin })) {
  const order = parseJson(line) as Fields;
  try {
    tell({ ...(await obey(order)), id: order['id'] });
  } catch (invalid) {
    if (!(invalid instanceof Invalid)) {
      throw invalid;
    }
    tell({ event: 'invalid', id: order['id'], message: invalid.message });
  }
}

/** `@agwp/sdk/testing`: claimed jobs and a client without a server, and a real server, for the tests of your handlers and producers. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import process from 'node:process';
import { AgwpClient } from './client.js';
import { settlesWithin } from './pause.js';

export type { TestHistory } from './memory-steps.js';
export { RecordingClient } from './recording-client.js';
export { TestJob } from './test-job.js';
export type { TestRun } from './test-job.js';

const SERVES = /^agwp-server .* serves (https?:\/\/\S+)\r?\n/m;
const START_MS_MAX = 120_000;
// A server gives the requests in flight 10 seconds.
const STOP_MS_MAX = 15_000;

/**
 * An `agwp-server` with an empty SQLite file in a temporary folder, on a free port of 127.0.0.1.
 *
 * It is the jar that the environment variable `AGWP_SERVER_JAR` names, run by the Java of `JAVA_HOME` or the `PATH`; else the program
 * `agwp-server` on the `PATH`. A start takes seconds, so let tests share one, each with queues of its own. Close it, or declare it with
 * `await using`: else the process of the tests does not end by itself. Where that is killed, as by Vitest, the server stops by
 * itself, and its folder stays. The server inherits no `AGWP_*` or `OTEL_*` variable.
 */
export class TestServer {
  /** Where it is reached, for example `http://127.0.0.1:41873`. */
  readonly url: string;
  /** A client of it, without a token. */
  readonly client: AgwpClient;
  readonly #process: ServerProcess;

  private constructor(started: ServerProcess, url: string) {
    this.url = url;
    this.client = new AgwpClient(url);
    this.#process = started;
  }

  /**
   * Resolves when the server answers.
   *
   * @param options more options of `agwp-server serve`, for example `'--require-fencing'`
   * @throws Error when no server is found, or when it ends or does not answer within 2 minutes; the message says what to do, or what the
   *   server said
   */
  static async start(...options: string[]): Promise<TestServer> {
    const started = new ServerProcess(options);
    try {
      return new TestServer(started, await started.url());
    } catch (failed) {
      await started.stop();
      throw failed;
    }
  }

  /** What the server has written so far; with `'--log-level', 'debug'` a line for each request. */
  log(): string {
    return this.#process.output;
  }

  /** Stops the server and removes its folder. A second call does nothing. */
  close(): Promise<void> {
    return this.#process.stop();
  }

  /** As `close()`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

class ServerProcess {
  output = '';
  readonly #folder: string;
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;
  readonly #serves: Promise<string>;

  constructor(options: string[]) {
    const jar = jarOfEnvironment();
    this.#folder = mkdtempSync(join(tmpdir(), 'agwp-'));
    const [program, ...flags] = jar === undefined ? ['agwp-server'] : javaWith(jar, this.#folder);
    const serve = ['serve', '--port', '0', '--db', `jdbc:sqlite:${join(this.#folder, 'agwp.db')}`, ...options];
    // These variables configure a real server, whose files and collector a test must not use.
    const inherited = Object.entries(process.env).filter(([name]) => !/^(AGWP|OTEL)_/.test(name));
    const env = { ...Object.fromEntries(inherited), AGWP_STOP_WITH_PID: String(process.pid) };
    const child = (this.#child = spawn(program, [...flags, ...serve], { env, stdio: ['ignore', 'pipe', 'pipe'] }));
    process.once('exit', this.#remove);
    this.#ended = new Promise((ended) => child.once('exit', ended).once('error', ended));
    this.#serves = new Promise((serves, fails) => {
      let url: string | undefined;
      const heard = (text: string) => {
        this.output += text;
        if ((url ??= SERVES.exec(this.output)?.[1]) !== undefined) {
          serves(url);
        }
      };
      [child.stdout, child.stderr].forEach((stream) => stream?.setEncoding('utf8').on('data', heard));
      child.on('error', (cause) => fails(new Error(jar === undefined ? NO_SERVER : NO_JAVA, { cause })));
      child.once('close', () => fails(new Error(`agwp-server did not start; it said:\n${this.output}`)));
    });
  }

  async url(): Promise<string> {
    if (!(await settlesWithin(START_MS_MAX, this.#serves))) {
      throw new Error(`agwp-server did not start within ${START_MS_MAX / 1000} s; it said:\n${this.output}`);
    }
    return this.#serves;
  }

  async stop(): Promise<void> {
    this.#signal('SIGTERM');
    if (!(await settlesWithin(STOP_MS_MAX, this.#ended))) {
      this.#signal('SIGKILL');
      await this.#ended;
    }
    process.off('exit', this.#remove);
    this.#remove();
  }

  // At an exit nothing can be waited for.
  readonly #remove = (): void => {
    this.#signal('SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true });
  };

  #signal(signal: NodeJS.Signals): void {
    // One that could not be started has no number to send it to.
    if (this.#child.pid !== undefined) {
      this.#child.kill(signal);
    }
  }
}

const NO_SERVER = 'no server to test with: set AGWP_SERVER_JAR to the path of agwp-server.jar, or put agwp-server on the PATH';
const NO_JAVA = 'AGWP_SERVER_JAR needs Java 17 or later: set JAVA_HOME to its folder, or unset that and put java on the PATH';

function jarOfEnvironment(): string | undefined {
  const jar = process.env['AGWP_SERVER_JAR'] || undefined;
  if (jar !== undefined && !existsSync(jar)) {
    throw new Error(`AGWP_SERVER_JAR must be the path of agwp-server.jar, and there is no file ${resolve(jar)}`);
  }
  return jar;
}

function javaWith(jar: string, folder: string): string[] {
  const home = process.env['JAVA_HOME'];
  // The first two make a short life cheap. The third has what the server unpacks removed with the folder.
  return [home ? join(home, 'bin', 'java') : 'java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', `-Djava.io.tmpdir=${folder}`, '-jar', jar];
}

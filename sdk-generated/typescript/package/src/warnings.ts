const INTERVAL_MS = 60_000;

/** Emits a process warning of the type `AgwpWarning`, or writes to the console in a browser. */
export function warn(message: string, detail?: string): void {
  const runtime: Partial<typeof process> | undefined = globalThis.process;
  if (typeof runtime?.emitWarning === 'function') {
    runtime.emitWarning(message, { type: 'AgwpWarning', detail });
  } else {
    console.warn(`AgwpWarning: ${message}`);
  }
}

/** Emits a process warning of the type `AgwpError`, which stands for the error level. For workers only. */
export function logError(message: string, detail?: string): void {
  process.emitWarning(message, { type: 'AgwpError', detail });
}

/** Returns a function that warns at most once a minute. */
export function throttledWarning(): (message: string) => void {
  let nextMs = 0;
  return (message) => {
    if (performance.now() >= nextMs) {
      nextMs = performance.now() + INTERVAL_MS;
      warn(message);
    }
  };
}

/** Returns a function that warns of a failed request at most once a minute. */
export function unreachableWarning(): (error: Error) => void {
  const throttled = throttledWarning();
  return (error) => throttled(`the server is unreachable or busy, retrying: ${error.message}`);
}

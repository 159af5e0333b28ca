import { parseJson } from './json.js';

/** An HTTP response with its complete body. */
export interface Reply {
  readonly status: number;
  readonly headers: Headers;
  readonly body: Uint8Array;
  /** Whether a browser received it from another origin. */
  readonly crossOrigin: boolean;
}

/** Returns the body as a JSON object. It is empty for any other body, such as a proxy's error page. */
export function objectIn(body: Uint8Array): Record<string, unknown> {
  try {
    const json = parseJson(new TextDecoder().decode(body));
    return typeof json === 'object' && json !== null ? (json as Record<string, unknown>) : {};
  } catch {
    return {};
  }
}

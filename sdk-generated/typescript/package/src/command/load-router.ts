import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Router } from '../worker/router.js';

/** Imports the router that `MODULE[:EXPORT]` names. If the module fails to load, the `cause` of the error is the module's own. */
export async function loadRouter(target: string): Promise<Router> {
  const [, path = target, name] = /^(.+):([\p{ID_Continue}$]+)$/u.exec(target) ?? [];
  const namespace = await import(pathToFileURL(fileOf(path)).href).catch((cause: unknown) => {
    throw new Error(`cannot load ${path}`, { cause });
  });
  // The default export of a CommonJS module is its module.exports, in which Node.js does not detect every name.
  const exported = { default: namespace.default, ...namespace, ...namespace.default };
  const chosen = name ?? ('router' in exported ? 'router' : 'default');
  if (!isRouter(exported[chosen])) {
    const routers = Object.keys(exported).filter((each) => isRouter(exported[each]));
    const hint = routers.length === 0 ? '' : `; use ${routers.map((each) => `${path}:${each}`).join(' or ')}`;
    throw new Error(`${path} does not export a Router as ${name ?? 'router or default'}${hint}`);
  }
  if (exported[chosen].queues.length === 0) {
    throw new Error(`the router of ${path} has no handlers`);
  }
  return exported[chosen];
}

/** Resolves a path as `node PATH` does, so the extension .js is optional. */
function fileOf(path: string): string {
  try {
    return createRequire(import.meta.url).resolve(resolve(path));
  } catch {
    throw new Error(`cannot find the module ${resolve(path)}`);
  }
}

/** Unlike `instanceof`, this recognizes a router from the package's other module format. */
function isRouter(value: Partial<Router> | undefined): boolean {
  return Array.isArray(value?.queues) && typeof value.handler === 'function';
}

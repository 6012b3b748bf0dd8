import type { Operation, Options } from "./call.js";
import { keyedRoutes } from "./modules.js";
import type { Call } from "./retry.js";

const gaps = /\{\w+\}/g;
const keyed = new RegExp(`^(${keyedRoutes.join("|").replace(gaps, "[^/?]+")})(\\?|$)`);
const optionNames = ["idempotencyKey", "dryRun", "signal"];

/** Returns the call for an operation, without credentials. It has an idempotency key only if its route honours one. */
export function callOf(operation: Operation, options: Options): Call {
  checkOptions(options, operation.body ?? {});
  const { method, body } = operation;
  if (!["GET", "POST", "PUT", "PATCH", "DELETE"].includes(method) || !/^\/[^#]*$/.test(operation.path)) {
    throw new TypeError("a request needs a method in capitals, and a path such as /api/auth/me");
  }
  const dryRun = method !== "GET" && Boolean(options.dryRun);
  const path = targetOf(operation, dryRun);
  if (method === "GET") {
    return { method, path, body: undefined, key: undefined, dryRun, signal: options.signal };
  }
  const key = keyOf(`${method} ${path}`, options.idempotencyKey);
  return { method, path, body: JSON.stringify(body, requireFinite), key, dryRun, signal: options.signal };
}

function keyOf(route: string, given: string | undefined): string | undefined {
  if (given === undefined) {
    return keyed.test(route) ? crypto.randomUUID() : undefined;
  }
  if (!keyed.test(route)) {
    throw new TypeError("this route is not known to honour an idempotency key, so a repeat could take effect again");
  }
  if (typeof given !== "string" || !/^[!-~]{1,255}$/.test(given)) {
    throw new TypeError("an idempotency key must be 1 to 255 visible ASCII characters");
  }
  return given;
}

/** Refuses an option that is misspelt or stands in the body, where the API ignores it. A dry run would pay, or a repeat pay twice. */
function checkOptions(options: Options, body: object): void {
  if (typeof options !== "object" || typeof body !== "object") {
    throw new TypeError("the body and the options of a call must be objects");
  }
  const unknown = Object.keys(options).find((name) => !optionNames.includes(name));
  if (unknown !== undefined) {
    throw new TypeError(`${unknown} is none of the options ${optionNames.join(", ")}`);
  }
  const misplaced = optionNames.find((name) => name in body);
  if (misplaced !== undefined) {
    throw new TypeError(`${misplaced} belongs in the options, which follow the body`);
  }
}

function targetOf(operation: Operation, dryRun: boolean): string {
  const path = operation.path.replace(gaps, () => segmentOf(operation.id));
  const query = new URLSearchParams(dryRun ? { dryRun: "true" } : {});
  for (const [name, value] of Object.entries(operation.query ?? {})) {
    if (value !== undefined && value !== null) {
      query.set(name, String(typeof value === "boolean" ? Number(value) : value));
    }
  }
  return String(query) ? `${path}${path.includes("?") ? "&" : "?"}${query}` : path;
}

/** An empty id or one of dots would lead to another route. */
function segmentOf(id: unknown): string {
  if (typeof id !== "string" || /^\.{0,2}$/.test(id)) {
    throw new TypeError("the call needs an id");
  }
  return encodeURIComponent(id);
}

/** JSON would send NaN as null, and a refund without an amount gives everything back. */
function requireFinite(field: string, value: unknown): unknown {
  if (typeof value === "number" && !Number.isFinite(value)) {
    throw new TypeError(`${field} must be a finite number`);
  }
  return value;
}

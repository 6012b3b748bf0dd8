/** The last argument of every method. */
export interface Options {
  /** Up to 255 visible ASCII characters that no other call has. Unless it is given, each write gets a new one. */
  idempotencyKey?: string | undefined;
  /** Makes a write return the result that it would have, without changing anything. Charges refuse it. */
  dryRun?: boolean | undefined;
  signal?: AbortSignal | undefined;
}

/** The parameters of a query. A filter that is undefined, null or empty is refused, and a boolean is sent as 0 or 1. */
export type Query = Record<string, string | number | bigint | boolean | Date | null | undefined>;

/** The last argument of request. */
export interface RequestOptions extends Options {
  /** Is added to the query that the path may have. */
  query?: Query | undefined;
  /** A merchant's key, which is sent instead of the token and also signs the request. */
  merchantKey?: string;
}

/** A route with the arguments of one method. */
export interface Operation {
  method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  path: string;
  /** Fills the gap of the path. */
  id?: string;
  query?: object;
  /** Null is refused. It stands for an undefined that was passed where no body means all the money. */
  body?: object | null;
  merchantKey?: string;
  takesServiceKey?: boolean;
}

export type Send = <Answer>(operation: Operation, options?: Options) => Promise<Answer>;

/** Returns a secret that fits into a header. The error of fetch for one that does not would quote it. */
export function credential(name: string, value: unknown): string {
  if (typeof value !== "string" || !/^[ -~]+$/.test(value.trim())) {
    throw new TypeError(`${name} is missing, or is not one line of ASCII`);
  }
  return value.trim();
}

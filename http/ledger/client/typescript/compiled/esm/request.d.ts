import type { Query } from "./types.js";
/** Returns the JSON of a request. */
export declare function encodeBody(path: string, body: unknown): string;
/** Adds parameters to a path. They replace those of the same names that the path has. A filter without a value is refused. */
export declare function withQuery(path: string, query?: Query): string;

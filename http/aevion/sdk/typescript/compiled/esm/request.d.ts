import type { Operation, Options } from "./call.js";
import type { Call } from "./retry.js";
/** Returns the call for an operation, without credentials. It has an idempotency key only if its route honours one. */
export declare function callOf(operation: Operation, options: Options): Call;

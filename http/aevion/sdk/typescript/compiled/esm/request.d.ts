import type { Operation, Options, RequestOptions } from "./call.js";
import type { Call } from "./retry.js";
/** Turns the arguments of request into an operation, and the options that every method has. */
export declare function operationOf(method: Operation["method"], path: string, input: object | undefined, options: RequestOptions): [Operation, Options];
/** Returns the call for an operation, without credentials. It has an idempotency key only if its route honours one. */
export declare function callOf(operation: Operation, options: Options): Call;

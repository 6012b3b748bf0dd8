import type { Amount } from "./types.js";
/**
 * Divides a total of minor units in proportion to the weights. The shares add up to the total exactly: each is rounded down,
 * and the units that are left go to the shares that rounding has cut most, the earlier one first. For example,
 * split(100, [1, 1, 1]) is [34, 33, 33]. Weights are whole numbers, so write 97.5 % and 2.5 % as 975 and 25.
 */
export declare function split(total: Amount, weights: readonly number[]): Amount[];

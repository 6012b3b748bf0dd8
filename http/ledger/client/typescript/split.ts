import { LedgerError } from "./error.js";
import type { Amount } from "./types.js";

/**
 * Divides a total of minor units in proportion to the weights. The shares add up to the total exactly: each is rounded down,
 * and the units that are left go to the shares that rounding has cut most, the earlier one first. For example,
 * split(100, [1, 1, 1]) is [34, 33, 33]. Weights are whole numbers, so write 97.5 % and 2.5 % as 975 and 25.
 */
export function split(total: Amount, weights: readonly number[]): Amount[] {
  const isWhole = (value: number): boolean => Number.isSafeInteger(value) && value >= 0;
  if (!isWhole(total)) {
    throw new LedgerError({ code: "invalid_request", field: "total", detail: "total must be a whole number of minor units, from 0 to 2^53-1" });
  }
  if (!Array.isArray(weights) || !weights.every(isWhole) || !weights.some(Boolean)) {
    throw new LedgerError({ code: "invalid_request", field: "weights", detail: "weights must be whole numbers that are not negative, and at least one must be above 0" });
  }
  const sum = weights.reduce((all: bigint, weight: number) => all + BigInt(weight), 0n);
  const parts = weights.map((weight: number) => {
    const product = BigInt(total) * BigInt(weight);
    return { share: Number(product / sum), cut: product % sum };
  });
  const left = parts.reduce((rest, part) => rest - part.share, total);
  for (const part of [...parts].sort((a, b) => Number(b.cut - a.cut)).slice(0, left)) {
    part.share++;
  }
  return parts.map((part) => part.share);
}

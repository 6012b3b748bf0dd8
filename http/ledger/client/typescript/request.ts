import { LedgerError } from "./error.js";
import { lacksValue, stringifyBody, withoutValue } from "./json.js";
import type { Query } from "./types.js";

const decisive = {
  amount: ["postings"], postings: ["amount", "payoutIds", "transactionId"], balance: ["atLeast", "atMost"], atLeast: ["balance"], atMost: ["balance"],
  overdraft: [], ceiling: [], expiresAt: [], assert: [], screening: [], types: [], from: [], through: [], overlapSeconds: [], final: [],
};

/** The routes that take all the money that remains unless the body says how much, and those that take all events or a whole line. */
const takingAllMoney = /\/(capture|reverse)$/;
const takingAllElse = /^\/webhooks(\/|$)|^\/bank\/lines\/[^/]+\/book$/;
const harmless = ["description", "reference", "metadata", "date", "force", "inheritMetadata", "also", "upTo", "url", "noPayout", "payoutIds", "transactionId"];

/** These parameters only say where a list goes on, or in which form. Without a value they are left out. */
const paging = ["cursor", "after", "limit", "order", "format", "depth", "balanceDays"];

function refuse(field: string, detail: string): LedgerError {
  return new LedgerError({ code: "invalid_request", field, detail });
}

/** Refuses numbers that are not safe integers. A larger one may have been rounded already, and JSON would send NaN as null. */
function faultOf(field: string, value: number): string | undefined {
  const units = field === "amount" ? ", in minor units: 10050 is 100.50 in a currency with two decimals" : "";
  return Number.isSafeInteger(value) ? undefined : `${field} must be a whole number of at most 2^53-1${units}`;
}

/** Refuses a collection such as a Map or URLSearchParams, whose content would be lost because it is not in its members. */
function checkMembers(name: string, value: unknown): void {
  if (typeof value !== "object" || value === null || Symbol.iterator in value) {
    throw refuse(name, `the ${name} must be a plain object, and {} if you mean everything`);
  }
}

/** Returns the JSON of a request. */
export function encodeBody(path: string, body: unknown): string {
  checkMembers("body", body);
  const [route = ""] = path.split("?");
  const nullable = route.endsWith("/adjust") ? "expiresAt" : undefined;
  const takesAll = takingAllMoney.test(route);
  return stringifyBody(body, {
    decisive: route.endsWith("/metadata") ? {} : decisive,
    harmless: takesAll || takingAllElse.test(route) ? harmless : undefined,
    takesAll, nullable, faultOf, refuse,
  });
}

/** Adds parameters to a path. They replace those of the same names that the path has. A filter without a value is refused. */
export function withQuery(path: string, query: Query = {}): string {
  checkMembers("query", query);
  const [bare = "", ...own] = path.split("?");
  const all = new URLSearchParams(own.join("?"));
  for (const [name, value] of Object.entries(query)) {
    const isEmpty = lacksValue(value) || String(value) === "";
    if (isEmpty && !paging.includes(name)) {
      throw refuse(name, withoutValue(name, lacksValue(value) ? value : ""));
    }
    if (!isEmpty) {
      all.set(name, String(value));
    }
  }
  return String(all) ? `${bare}?${all}` : bare;
}

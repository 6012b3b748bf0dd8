// Moves money with types that openapi-typescript has generated from the document of the ledger API:
// more minor units than 32 bits hold.
import createClient from "openapi-fetch";
import type { paths } from "./api.js";

declare const process: { env: Record<string, string> };

const client = createClient<paths>({ baseUrl: process.env.COFFER_URL, headers: { Authorization: `Bearer ${process.env.KEY}` } });

function must<T>({ data, error }: { data?: T; error?: unknown }): T {
  if (!data) throw new Error(JSON.stringify(error));
  return data;
}

for (const [name, type] of [["bank", "asset"], ["customers:ann", "liability"], ["fees", "revenue"]] as const) {
  must(await client.POST("/ledger/v1/accounts", { body: { name, type, currency: "EUR", metadata: { crm: "17" } } }));
}
const postings = [{ debit: "bank", credit: "customers:ann", amount: 6_000_000_000 }, { debit: "customers:ann", credit: "fees", amount: 400 }];
must(await client.POST("/ledger/v1/transactions", { body: { postings } }));
const { id } = must(await client.POST("/ledger/v1/holds", { body: { debit: "customers:ann", credit: "fees", amount: 1000 } }));
must(await client.POST("/ledger/v1/holds/{id}/capture", { params: { path: { id } }, body: { amount: 600 } }));
const ann = must(await client.GET("/ledger/v1/accounts/{name}", { params: { path: { name: "customers:ann" } } }));
if (ann.available !== 5_999_999_000) throw new Error(JSON.stringify(ann));

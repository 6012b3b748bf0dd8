/** Minor units, such as cents. A number is exact up to 2^53-1, which is also the most that one posting moves. */
export type Amount = number;
export type Limit = Amount | "unlimited";
export type Metadata = Record<string, string>;
export type AccountType = "asset" | "liability" | "equity" | "revenue" | "expense";
export type AccountStatus = "open" | "frozen" | "closed";

/** The parameters of a read, as the API names them. */
export type Query = Record<string, string | number | boolean | undefined>;

export interface NewAccount {
  name: string;
  type: AccountType;
  currency: string;
  /** Unless given, it is 0 for a liability, and otherwise unlimited. */
  overdraft?: Limit;
  ceiling?: Limit;
  metadata?: Metadata;
}

export interface AccountChange {
  status?: AccountStatus;
  overdraft?: Limit;
  ceiling?: Limit;
}

export interface Account extends Required<NewAccount> {
  status: AccountStatus;
  /** It is positive on the side on which the account grows. */
  balance: Amount;
  held: Amount;
  available: Amount;
  createdAt: string | null;
}

export interface Posting {
  debit: string;
  credit: string;
  amount: Amount;
}

/** What a request says of a transaction beside its money. */
export interface Details {
  /** It is unique in the ledger for ever. */
  reference?: string;
  /** The value date, such as 2026-11-30. It is today unless given. */
  date?: string;
  description?: string;
  metadata?: Metadata;
}

export interface Reversal extends Details {
  /** Passes overdrafts, ceilings and freezes. */
  force?: boolean;
}

export interface NewTransaction extends Reversal {
  /** With upTo, a posting books as much of its amount as fits. */
  postings: (Posting & { upTo?: boolean })[];
  assert?: { account: string; balance?: Amount; atLeast?: Amount; atMost?: Amount }[];
}

export interface Transaction {
  id: string;
  reference: string | null;
  date: string;
  description: string;
  metadata: Metadata;
  postings: Posting[];
  /** By account, as this booking has left them. */
  balances: Record<string, Amount>;
  createdAt: string;
  reverses?: string;
  reversedBy?: string;
  holdId?: string;
  force?: boolean;
}

/** A line of a statement. Its amount is positive if the account grows. */
export interface Line {
  transactionId: string;
  date: string;
  reference: string | null;
  description: string;
  amount: Amount;
  balance: Amount;
}

export interface NewHold extends Posting, Omit<Details, "date"> {
  expiresAt?: string;
}

export interface Adjustment {
  /** The whole amount, with what was captured. */
  amount?: Amount;
  /** Null for never. */
  expiresAt?: string | null;
}

/** It takes all that remains of a hold, unless it has an amount or postings. */
export interface Capture extends Details {
  amount?: Amount;
  postings?: Posting[];
  /** Unless it is false, the rest is freed. */
  final?: boolean;
}

export interface Hold {
  id: string;
  debit: string;
  credit: string | null;
  amount: Amount;
  captured: Amount;
  remaining: Amount;
  status: "held" | "captured" | "released" | "expired";
  reference: string | null;
  description: string;
  metadata: Metadata;
  expiresAt: string | null;
  createdAt: string;
  /** Of the capture that has returned the hold. */
  transactionId?: string;
}

/** One change of a ledger. A later release may add types. */
export type LedgerEvent = { id: string; createdAt: string } & (
  | { type: "transaction.created" | "transaction.updated"; data: Transaction }
  | { type: "account.created" | "account.updated"; data: Account }
  | { type: "hold.created" | "hold.adjusted" | "hold.captured" | "hold.released" | "hold.expired"; data: Hold }
);

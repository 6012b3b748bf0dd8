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
  /** Receipts and exports name the account by it. */
  id: string;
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
  /** The id of a screening that must be clear. */
  screening?: string;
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
  screening?: string;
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
  /** The id of a screening that must be clear, now and for each capture. */
  screening?: string;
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
  /** A newer screening of the same payee, in place of the hold's own. */
  screening?: string;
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
  screening?: string;
}

/** Who a party or a payee is. */
export interface Who {
  type: "person" | "company" | "any";
  name: string;
  /** A date, a year or a range of years. */
  birth?: string;
  /** Numbers of documents, BICs and crypto addresses. */
  identifiers?: string[];
}

export interface NewParty extends Who {
  accounts?: string[];
}

export interface NewScreening extends Who {
  /** Their account number or crypto address. */
  account?: string;
  /** The text of the payment. */
  text?: string;
  /** It is unique among the ledger's screenings for ever. */
  reference?: string;
}

/** How a party or a screening stands. */
export interface Standing {
  id: string;
  status: "clear" | "review" | "blocked" | "rejected";
  /** It stands for the versions of all lists, and is 0 while a check is due. */
  set: number;
}

export interface Party extends Standing, Who {
  accounts: string[];
  /** Of its latest case. */
  caseId?: string;
}

export interface Screening extends Standing, Omit<NewScreening, "reference"> {
  reference: string | null;
  /** Of its latest case. */
  caseId?: string;
}

/** What people decide about hits. */
export interface Case {
  id: string;
  kind: "party" | "screening" | "payout" | "credit" | "alert";
  /** The id of a screening, a payout or a credit's line. */
  subject: string;
  /** For the kind party, the id of that. */
  party?: string;
  status: "open" | "cleared" | "blocked" | "rejected" | "released" | "reported";
  set: number;
  openedAt: string;
  hits: { list: string; entry: string; name: string; score: number; why: string[] }[];
}

/** Where a payer sends money, and what they write on the transfer so that one account gets it. */
export interface BankReference {
  reference: string;
  /** Of the holder of the bank account. */
  name: string;
  iban: string;
  bic: string;
}

/** A line of the bank's statements. Its amount is below zero for a debit. */
export interface BankLine {
  id: string;
  bankReference: string;
  date: string;
  amount: Amount;
  currency: string;
  /** The payer of a credit, or the payee of a debit. */
  party: { name: string; account: string };
  text: string;
  status: "waiting" | "booked" | "dismissed";
  /** Why it is not booked. */
  reason: string | null;
  transactionId: string | null;
  payoutId: string | null;
  endToEndId: string;
  /** The account of the ledger that its transaction has credited or debited. It is null if there are several. */
  account: string | null;
  /** The account at the bank to which the payer has sent it, which may be a virtual one. */
  creditorAccount: string;
}

/** New postings, the payouts that the line pays or returns, or a transaction that has no line yet. */
export type LineBooking =
  | { postings: Posting[]; description?: string; metadata?: Metadata; force?: boolean; payoutIds?: string[]; noPayout?: boolean; transactionId?: never }
  | { payoutIds: string[]; force?: boolean; postings?: never; transactionId?: never }
  | { transactionId: string; noPayout: boolean; postings?: never }
  | { postings: Posting[]; description?: string; metadata?: Metadata; force?: boolean; transactionId?: never }
  | { transactionId: string; postings?: never };

/** Banks need town and country for most payouts that leave the European Economic Area. */
export interface Payee {
  name: string;
  /** Empty if accountNumber is given. */
  iban: string;
  /** A national number, which needs bankCode or bic. */
  accountNumber?: string;
  bankCode?: string;
  bic?: string;
  town?: string;
  /** Two capital letters. */
  country?: string;
  /** A date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it. */
  birth?: string;
}

export interface NewPayout {
  /** It is unique among the ledger's payouts for ever. */
  reference: string;
  debit: string;
  amount: Amount;
  payee: Payee;
  /** For the payee's statement. */
  text?: string;
}

export interface Payout extends Required<NewPayout> {
  id: string;
  currency: string;
  status: "requested" | "approved" | "submitted" | "settled" | "cancelled" | "failed" | "returned";
  /** Why it has failed or come back. It begins with the bank's code, if there is one. */
  reason: string | null;
  holdId: string;
  /** That has settled it. */
  transactionId: string | null;
  /** That has credited it back. */
  returnTransactionId: string | null;
  createdAt: string;
}

/** The bank's balance and the books at the end of a day. */
export interface Reconciliation {
  date: string;
  items: ReconciliationItem[];
}

/** One currency, in which bank = books + unmatched + inTransit + difference, and books = owed + own. */
export interface ReconciliationItem {
  /** The name of the ledger. */
  api: string;
  /** At the bank. */
  account: string;
  currency: string;
  /** It is null, like difference, unless a statement closes on the day. */
  bank: Amount | null;
  books: Amount;
  owed: Amount;
  own: Amount;
  unmatched: Amount;
  inTransit: Amount;
  difference: Amount | null;
  between: OpenItem[];
  /** How many more open items the figures count. */
  omitted: number;
  /** By how much the bank held less than was owed. It is null while the bank has stated nothing. */
  shortfall: Amount | null;
  shortfallNow: Amount | null;
}

/** It stands between the bank's balance and the books, and adds its amount to a figure. */
export interface OpenItem {
  figure: "unmatched" | "inTransit" | "difference";
  kind: "waiting" | "bank_only" | "books_only" | "dismissed" | "overdue";
  date: string;
  amount: Amount;
  reference?: string;
  /** The id of a payout. */
  payment?: string;
}

/** One change of a ledger. A later release may add types. */
export type LedgerEvent = { id: string; createdAt: string } & (
  | { type: "transaction.created" | "transaction.updated"; data: Transaction }
  | { type: "account.created" | "account.updated"; data: Account }
  | { type: "hold.created" | "hold.adjusted" | "hold.captured" | "hold.released" | "hold.expired"; data: Hold }
  | { type: "party.updated" | "screening.updated"; data: Standing }
  | { type: "line.created" | "line.updated"; data: BankLine }
  | { type: "payout.created" | "payout.updated"; data: Payout }
);

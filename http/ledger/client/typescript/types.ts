/**
 * Minor units, such as cents. One posting moves at most 2^53-1. A balance or a sum beyond that arrives as a bigint, so that it
 * is exact. If yours can grow so large, calculate with BigInt(amount), which takes both.
 */
export type Amount = number;
export type Limit = Amount | "unlimited";
export type Metadata = Record<string, string>;
export type AccountType = "asset" | "liability" | "equity" | "revenue" | "expense";
export type AccountStatus = "open" | "frozen" | "closed";

/** The parameters of a read, as the API names them. A filter that is undefined or empty is refused. */
export type Query = Record<string, string | number | boolean | undefined>;

export interface Options {
  /** Up to 255 visible ASCII characters. Unless it is given, each write gets a new one. */
  idempotencyKey?: string | undefined;
  /** Makes a write return the result that it would have, without changing anything. */
  dryRun?: boolean;
  signal?: AbortSignal;
}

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
  /** Replaces all pairs. */
  metadata?: Metadata;
}

export interface Account extends Required<NewAccount> {
  /** Identifies the account in receipts and exports. */
  id: string;
  status: AccountStatus;
  /** Positive on the account's normal side, such as the debit side of an asset. */
  balance: Amount;
  held: Amount;
  available: Amount;
  /** The part of available that the bank has taken back. */
  recalled?: Amount;
  /** The part of available that can be spent. It comes only with recalled. */
  spendable?: Amount;
  createdAt: string | null;
}

export interface Posting {
  debit: string;
  credit: string;
  amount: Amount;
}

/** The fields of a transaction other than its postings. */
export interface Details {
  /** Permanently unique in the ledger. */
  reference?: string;
  /** The value date, such as 2026-11-30. It is today unless given. */
  date?: string;
  description?: string;
  metadata?: Metadata;
}

/** A reversal gives back all that is left of a transaction, unless it has postings. Postings that are undefined are refused. */
export interface Reversal extends Details {
  /** Overrides overdraft limits, ceilings and freezes. */
  force?: boolean;
  /** Refunds only these. Each has the debit and the credit of a posting of the original, swapped. */
  postings?: Posting[];
  /** Copies the metadata of the original. */
  inheritMetadata?: boolean;
}

export interface NewTransaction extends Reversal {
  /** A new transaction has no original. */
  inheritMetadata?: never;
  /** With upTo, a posting books as much of its amount as the limits allow. */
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
  /** The balance of each account right after this transaction. */
  balances: Record<string, Amount>;
  createdAt: string;
  reverses?: string;
  reversedBy?: string;
  /** The ids of its refunds or of its reversal, oldest first. */
  refunds?: string[];
  /** While it is refunded in part, the postings that would give back the rest. */
  refundable?: Posting[];
  /** The bank line for which it was posted, unless it has a payoutId. */
  lineId?: string;
  /** The payout that it settles or returns, or whose fee it moves. */
  payoutId?: string;
  holdId?: string;
  force?: boolean;
  screening?: string;
}

/** Several transactions in one request. */
export interface NewBatch {
  /** Each may have an idempotency key of its own. */
  transactions: (NewTransaction & { idempotencyKey?: string })[];
  /** All or none. */
  atomic?: boolean;
}

/** What has become of one transaction of a batch. It has either an id or a code. */
export interface BatchResult {
  /** 201, 200 for a repeated reference, or that of the refusal. */
  status: number;
  id?: string;
  code?: string;
  detail?: string;
  field?: string;
  account?: string;
  available?: Amount;
}

/** A line of an account's statement. Its amount is positive if it raises the balance. */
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
  /** The new total, including what was captured. */
  amount?: Amount;
  /** Null means that the hold never expires. */
  expiresAt?: string | null;
}

/** A capture takes all that remains of a hold, unless it has an amount or postings. An amount that is undefined is refused. */
export interface Capture extends Details {
  amount?: Amount;
  postings?: Posting[];
  /** Unless this is false, the rest of the hold is released. Undefined is refused. */
  final?: boolean;
  /** A newer screening of the same payee, in place of the hold's own. */
  screening?: string;
  /** Further postings of the same transaction, which do not draw on the hold. */
  also?: Posting[];
  /** Copies the metadata of the hold. */
  inheritMetadata?: boolean;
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
  /** The transaction of the capture that returned this hold. */
  transactionId?: string;
  screening?: string;
  /** The payout whose amount or fee it reserves. */
  payoutId?: string;
  /** The transactions of its latest 100 captures, oldest first. */
  captures?: string[];
}

/** The identity of a party or a payee. */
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
  /** Permanently unique among the ledger's screenings. */
  reference?: string;
}

/** The screening status of a party or a screening. */
export interface Standing {
  id: string;
  status: "clear" | "review" | "blocked" | "rejected";
  /** Identifies the versions of all lists at the last check. It is 0 while a check is due. */
  set: number;
}

export interface Party extends Standing, Who {
  accounts: string[];
  /** The id of its latest case. */
  caseId?: string;
}

export interface Screening extends Standing, Omit<NewScreening, "reference"> {
  reference: string | null;
  /** The id of its latest case. */
  caseId?: string;
}

/** A case holds hits for staff to decide on. */
export interface Case {
  id: string;
  kind: "party" | "screening" | "payout" | "credit" | "alert";
  /** The id of a screening, a payout or a credit's line. */
  subject: string;
  /** The id of the party, if the kind is party. */
  party?: string;
  status: "open" | "cleared" | "blocked" | "rejected" | "released" | "reported";
  set: number;
  openedAt: string;
  hits: { list: string; entry: string; name: string; score: number; why: string[] }[];
}

/** Where a payer sends money, and which reference the transfer needs to reach one account of the ledger. */
export interface BankReference {
  reference: string;
  /** The holder of the bank account. */
  name: string;
  iban: string;
  bic: string;
  /** The bank account whose details these are. A node of release 0.5 lacks this member. */
  bankAccount?: string;
}

/** One of the ledger's accounts at a bank. The first one is named main. */
export interface BankAccount {
  name: string;
  holder: string;
  /** An IBAN or a national number. */
  number: string;
  /** Or the routing number of a bank in the US. */
  bic: string;
  accounts: BoundAccount[];
  /** It holds the firm's own money. */
  own: boolean;
  /** No payout can leave from it. */
  retired: boolean;
}

/** The asset account that mirrors a bank account in one currency. */
export interface BoundAccount {
  account: string;
  currency: string;
  /** Up to this sum, a day's payouts are approved automatically. */
  dailyLimit: Amount;
  /** Payouts in the currency leave from this bank account, unless they name another. */
  default: boolean;
}

/** A number that your bank has issued for one account of the ledger. */
export interface NewVirtualAccount {
  /** An IBAN or a national number. Spaces, hyphens and case do not matter. */
  number: string;
  /** By default the one that the account's bank reference names. */
  bankAccount?: string;
}

/** A number whose credits are booked to an account without a reference. */
export interface VirtualAccount {
  account: string;
  number: string;
  /** The bank account on which the money arrives. */
  bankAccount: string;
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
  /** Present if the line takes a deposit back. */
  recall?: Recall;
  /** The bank account on whose statement it is. Release 0.5 and its events lack this member, and mean main. */
  bankAccount?: string;
}

/** The deposit that a line takes back. A member is null unless Coffer has found exactly one value for it. */
export interface Recall {
  /** The account that has received the deposit. */
  account: string | null;
  lineId: string | null;
  transactionId: string | null;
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
  /** With the number of the building. Like postcode and state, it needs town and country. */
  street?: string;
  postcode?: string;
  state?: string;
  town?: string;
  /** Two capital letters. */
  country?: string;
  /** A date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it. */
  birth?: string;
  /** For ACH. The default is checking. */
  accountType?: "checking" | "savings";
  /** For ACH. The default is person. */
  holderType?: "person" | "business";
}

/** The party on whose behalf a payout is made. The payee's bank gets the name. */
export interface Payer {
  name: string;
  /** A date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it. */
  birth?: string;
  /** For ACH. The default is person. */
  holderType?: "person" | "business";
}

/** Instant is for euros within SEPA, and same_day for dollars by ACH. */
export type Speed = "standard" | "instant" | "same_day";

export interface NewPayout {
  /** Permanently unique among the ledger's payouts. */
  reference: string;
  debit: string;
  amount: Amount;
  payee: Payee;
  payer?: Payer;
  /** For the payee's statement. */
  text?: string;
  speed?: Speed;
  fee?: Fee;
  metadata?: Metadata;
  /** The bank account that is to pay. Without it, the default for the currency pays. */
  bankAccount?: string;
}

/**
 * What the account of a payout pays to the account credit, on top of the payout's amount. It is held with the payout, booked
 * when the payout settles, and goes back if the payout is cancelled, fails or is returned. It needs the scope write.
 */
export interface Fee {
  credit: string;
  amount: Amount;
}

export interface Payout extends Required<Omit<NewPayout, "speed" | "payer" | "fee" | "metadata" | "bankAccount">> {
  id: string;
  /** The bank account from which it leaves. Release 0.5 and its events lack this member, and mean main. */
  bankAccount?: string;
  /** A node of release 0.5 lacks this member. */
  metadata?: Metadata;
  fee?: Fee;
  feeTransactionId?: string;
  feeReturnTransactionId?: string;
  /** Why exports leave the payout out, while attention is left_out. */
  leftOutReason?: string;
  /** Absent unless the order has named one. */
  payer?: Payer;
  currency: string;
  status: "requested" | "approved" | "submitted" | "settled" | "cancelled" | "failed" | "returned";
  /** Why the payout failed or was returned. It begins with the bank's code, if there is one. */
  reason: string | null;
  holdId: string;
  /** The transaction that settled the payout. */
  transactionId: string | null;
  /** The transaction that credited the payout back. */
  returnTransactionId: string | null;
  createdAt: string;
  /** Why the payout waits for a person. A node of release 0.4 lacks this member and the following. */
  attention?: "in_doubt" | "name_check" | "restored" | "left_out" | null;
  /** The code in the bank's latest status report. */
  bankStatus?: string | null;
  bankReason?: string | null;
  nameCheck?: NameCheck | null;
  speed?: Speed;
  /** In its NACHA file. */
  traceNumber?: string | null;
  /** Further payouts to the old details are refused with payee_corrected. */
  correction?: Correction | null;
}

/** A notification of change from the payee's bank. A member is null if it stays the same. */
export interface Correction {
  /** Such as C01. */
  code: string;
  accountNumber: string | null;
  bankCode: string | null;
  accountType: "checking" | "savings" | null;
}

/** How the bank has compared the payee's name with that of the account. */
export interface NameCheck {
  result: "match" | "close_match" | "no_match" | "not_possible" | "unknown";
  /** That of the account, for a close match. */
  name: string | null;
}

/** The bank's balance and the books at the end of a day. */
export interface Reconciliation {
  date: string;
  items: ReconciliationItem[];
}

/** The comparison for one currency: bank = books + unmatched + inTransit + difference, and books = owed + own. */
export interface ReconciliationItem {
  /** The name of the ledger. */
  api: string;
  /** The account at the bank. */
  account: string;
  currency: string;
  /** It is null, like difference, unless the statements give the balance of the day. */
  bank: Amount | null;
  books: Amount;
  owed: Amount;
  own: Amount;
  unmatched: Amount;
  inTransit: Amount;
  difference: Amount | null;
  between: OpenItem[];
  /** How many open items the figures include but between does not list. */
  omitted: number;
  /** How much less the bank held than was owed. It is null until the bank has reported a balance or a line. */
  shortfall: Amount | null;
  shortfallNow: Amount | null;
  /** The day of the last closing balance, if bank is carried over from it to a day without a statement. */
  carriedFrom?: string;
  /** The figures of each bank account in the currency. Absent if the ledger has only one, which holds customers' money. */
  bankAccounts?: ReconciledBankAccount[];
}

/** The comparison for one bank account in one currency: bank = books + unmatched + inTransit + difference. */
export interface ReconciledBankAccount {
  name: string;
  /** Its number at the bank. */
  account: string;
  /** It is false if the bank account holds the firm's own money. */
  coversCustomers: boolean;
  retired: boolean;
  /** It is null, like difference, unless the statements give the balance of the day. */
  bank: Amount | null;
  books: Amount;
  unmatched: Amount;
  inTransit: Amount;
  difference: Amount | null;
  /** As in ReconciliationItem. */
  carriedFrom?: string;
}

/** One part of the gap between the bank's balance and the books. It adds its amount to the figure that it names. */
export interface OpenItem {
  figure: "unmatched" | "inTransit" | "difference";
  kind: "waiting" | "bank_only" | "books_only" | "dismissed" | "overdue";
  date: string;
  amount: Amount;
  reference?: string;
  /** The id of a payout. */
  payment?: string;
  /** Present if the ReconciliationItem lists bankAccounts. */
  bankAccount?: string;
}

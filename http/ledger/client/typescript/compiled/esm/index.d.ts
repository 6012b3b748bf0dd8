import type { EventFilter, EventRange, LedgerEvent, SecretRotation, Webhook, WebhookChange, WebhookDetails } from "./events.js";
import type { BalanceSheet, IncomeStatement, Sum, TrialBalance } from "./reports.js";
import { Testbed } from "./testbed.js";
import type { Account, AccountChange, Adjustment, Amount, BankAccount, BankLine, BankReference, BatchResult, Capture, Case, Hold, Line, LineBooking, NewAccount, NewBatch, NewHold, NewParty, NewPayout, NewScreening, NewTransaction, NewVirtualAccount, Options, Party, Payout, Query, Reconciliation, Reversal, Screening, Standing, Transaction, VirtualAccount } from "./types.js";
export { LedgerError, type Problem } from "./error.js";
export type * from "./events.js";
export type * from "./reports.js";
export { split } from "./split.js";
export type { BankTransfer, Deposit, NewCorrection, NewTestBankAccount, Testbed, TransferLines } from "./testbed.js";
export type * from "./types.js";
export { verifyWebhook, type WebhookHeaders } from "./webhook.js";
export interface Config {
    /** The addresses of some nodes of one cluster, such as https://ledger-1.example.org. */
    urls: string[];
    /** An API key of the ledger. */
    key: string;
    /** How long a call is tried, in milliseconds. The default is a minute. */
    retryTimeoutMs?: number;
    /** The certificate of a private authority as PEM text, which is then trusted instead of the usual authorities. It needs Node.js. */
    ca?: string | undefined;
}
/**
 * Ledger calls Coffer's ledger API. Every write gets an idempotency key, and is retried on any of the nodes until its
 * outcome is known. So it takes effect once, even if the leader changes. An idempotency key counts only under the API
 * key that sent it, and a generated one is lost if your own program crashes. So also give transactions and holds a
 * reference. A call that fails throws a LedgerError.
 */
export declare class Ledger {
    #private;
    constructor(config: Config);
    /** Returns the test clock and the test bank of coffer dev. */
    test(): Testbed;
    /** Opens an account. If the same account exists already, returns it. */
    openAccount(account: NewAccount, options?: Options): Promise<Account>;
    account(name: string, options?: Options): Promise<Account>;
    /** Returns the balance as it was booked at an instant. Later transactions do not change it, whatever their value dates. */
    balanceAt(name: string, at: Date | string, options?: Options): Promise<Amount>;
    changeAccount(name: string, change: AccountChange, options?: Options): Promise<Account>;
    /** Books postings, all or none. */
    post(transaction: NewTransaction, options?: Options): Promise<Transaction>;
    /** Books up to 8,190 transactions in their order. An atomic batch books all, or throws its first refusal. */
    postBatch(batch: NewBatch, options?: Options): Promise<BatchResult[]>;
    transaction(id: string, options?: Options): Promise<Transaction>;
    /** Refunds a part of a transaction, or gives back all that is left of it. Returns the new transaction. */
    reverse(id: string, reversal?: Reversal, options?: Options): Promise<Transaction>;
    placeHold(hold: NewHold, options?: Options): Promise<Hold>;
    hold(id: string, options?: Options): Promise<Hold>;
    adjustHold(id: string, adjustment: Adjustment, options?: Options): Promise<Hold>;
    captureHold(id: string, capture?: Capture, options?: Options): Promise<Hold>;
    releaseHold(id: string, options?: Options): Promise<Hold>;
    /** Creates or replaces a party, and has it screened. Parties, screenings and cases need the scope screening. */
    putParty(id: string, party: NewParty, options?: Options): Promise<Standing>;
    party(id: string, options?: Options): Promise<Party>;
    /** Checks a payee or a payer. Repeating a reference returns the first screening, which is checked again if the lists have changed. */
    screen(screening: NewScreening, options?: Options): Promise<Standing>;
    screening(id: string, options?: Options): Promise<Screening>;
    case(id: string, options?: Options): Promise<Case>;
    cases(query?: Query, options?: Options): AsyncGenerator<Case>;
    /** Returns the details for paying into an account. Every call returns the same reference. It needs the scope bank. */
    bankReference(name: string, options?: Options): Promise<BankReference>;
    /** Is like bankReference, but returns the details of the named bank account. The reference is the same at all bank accounts. */
    bankReferenceAt(name: string, bankAccount: string, options?: Options): Promise<BankReference>;
    /** Gives an account a reference again that a restore has lost. It needs the scope bank. */
    restoreBankReference(name: string, reference: string, options?: Options): Promise<BankReference>;
    /** Returns the bank accounts of the ledger, oldest first. */
    bankAccounts(options?: Options): Promise<BankAccount[]>;
    /** Gives an account a virtual account number, in place of the one that it had at that bank account. It needs the scope bank. */
    setVirtualAccount(name: string, virtual: NewVirtualAccount, options?: Options): Promise<VirtualAccount>;
    /** Returns an account's virtual account number at a bank account, by default at the one that bankReference names. */
    virtualAccount(name: string, bankAccount?: string, options?: Options): Promise<VirtualAccount>;
    /** Takes the number that virtualAccount returns from its account. It needs the scope bank. */
    removeVirtualAccount(name: string, bankAccount?: string, options?: Options): Promise<void>;
    bankLine(id: string, options?: Options): Promise<BankLine>;
    bankLines(query?: Query, options?: Options): AsyncGenerator<BankLine>;
    /** Posts an unmatched line, or matches it with a transaction. It needs the scope bank. */
    bookBankLine(id: string, booking: LineBooking, options?: Options): Promise<BankLine>;
    /** Returns the reconciliation for a date such as 2026-11-30, or else for the last day that the bank's statements cover. */
    reconciliation(date?: string, options?: Options): Promise<Reconciliation>;
    /**
     * Orders a payout, and holds its money until the bank has paid it. Repeating a reference returns the first payout. It
     * needs the scope payout.
     */
    orderPayout(payout: NewPayout, options?: Options): Promise<Payout>;
    /** Cancels a payout that is not yet in a batch, and releases its money. It needs the scope payout. */
    cancelPayout(id: string, options?: Options): Promise<Payout>;
    payout(id: string, options?: Options): Promise<Payout>;
    payouts(query?: Query, options?: Options): AsyncGenerator<Payout>;
    accounts(query?: Query, options?: Options): AsyncGenerator<Account>;
    transactions(query?: Query, options?: Options): AsyncGenerator<Transaction>;
    statement(name: string, query?: Query, options?: Options): AsyncGenerator<Line>;
    holds(query?: Query, options?: Options): AsyncGenerator<Hold>;
    /** Lists the events that follow the one with the given id, or else all events. The list ends at the newest event. */
    events(after?: string, options?: Options): AsyncGenerator<LedgerEvent>;
    /** Lists the events of some types, and ledger.restored. */
    eventsOfTypes(types: EventFilter, after?: string, options?: Options): AsyncGenerator<LedgerEvent>;
    /** Has all later events sent to an address. Keep the secret for verifyWebhook, because no other call returns it. */
    addWebhook(url: string, options?: Options): Promise<Webhook & {
        secret: string;
    }>;
    /** Adds a webhook for some types of events, and for ledger.restored. */
    addWebhookOfTypes(url: string, types: EventFilter, options?: Options): Promise<WebhookDetails & {
        secret: string;
    }>;
    /** Returns a webhook with its lag and its last error. */
    webhook(id: string, options?: Options): Promise<WebhookDetails>;
    /** Sets the address or the types of a webhook, also for the events that wait. */
    changeWebhook(id: string, change: WebhookChange, options?: Options): Promise<WebhookDetails>;
    /** Makes a webhook belong to this client's key. A stopped webhook then delivers the events that have waited. */
    takeOverWebhook(id: string, options?: Options): Promise<WebhookDetails>;
    /** Returns a webhook with its new secret. During the overlap, verifyWebhook works with either secret. */
    rotateWebhookSecret(id: string, rotation?: SecretRotation, options?: Options): Promise<WebhookDetails & {
        secret: string;
    }>;
    /** Has events sent to a webhook again. Without a range, the events that have failed are tried again at once. */
    resendEvents(id: string, events?: EventRange, options?: Options): Promise<void>;
    webhooks(options?: Options): Promise<Webhook[]>;
    /** Ends a webhook, and drops the events that wait for it. */
    removeWebhook(id: string, options?: Options): Promise<void>;
    /** Adds up accounts by currency and type, at one moment. The query may have prefix or under, and date. */
    balances(query?: Query, options?: Options): Promise<Sum[]>;
    /**
     * Returns all pages of the trial balance. Each page shows its own moment, so name a period in which nobody books any
     * more. The query may have from, to, prefix, depth and balanceDays.
     */
    trialBalance(query?: Query, options?: Options): Promise<TrialBalance>;
    /** The query may have from, to and depth. */
    incomeStatement(query?: Query, options?: Options): Promise<IncomeStatement>;
    /** The query may have date, from and depth. */
    balanceSheet(query?: Query, options?: Options): Promise<BalanceSheet>;
    /** Returns the bytes of any read below /ledger/v1, such as a statement with the format pdf. */
    download(path: string, query?: Query, options?: Options): Promise<Uint8Array>;
    /** Iterates over the items of any list below /ledger/v1, and fetches each page when it is needed. The path may have a query of its own. */
    list<Item>(path: string, query?: Query, options?: Options): AsyncGenerator<Item>;
    /**
     * Makes any call below /ledger/v1, with the same retries as the other methods. A response of text, CSV or XML is
     * returned as a string, and any other that is not JSON as a Uint8Array.
     */
    request<Answer>(method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE", path: string, body?: object, options?: Options): Promise<Answer>;
}

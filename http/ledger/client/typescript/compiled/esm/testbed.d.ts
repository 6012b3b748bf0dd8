import type { BankLine, Options, Payout } from "./types.js";
/** What the payee's bank wants changed. At least one member must be given. */
export interface NewCorrection {
    accountNumber?: string;
    bankCode?: string;
    accountType?: "checking" | "savings";
}
/** A transfer that reaches the test bank. */
export interface Deposit {
    amount: number;
    /** Needed if the ledger is bound in several currencies. */
    currency?: string;
    payer?: string;
    /** What the payer writes, such as the bank reference of an account. */
    text?: string;
    endToEndId?: string;
    /** Where the money arrives. Without it, virtualAccount decides, or else the currency. */
    bankAccount?: string;
    /** The number to which the payer sends the money. */
    virtualAccount?: string;
}
/** A named bank account at the test bank, with an asset account that mirrors it. */
export interface NewTestBankAccount {
    /** The first one of a ledger must be main. */
    bankAccount: string;
    account: string;
    /** The bank is in the US, and takes NACHA files. */
    ach?: boolean;
    /** It becomes the default for the account's currency. */
    default?: boolean;
    /** It holds the firm's own money. */
    own?: boolean;
}
/** Moves money between two of the ledger's bank accounts, which from and to name. */
export interface BankTransfer {
    from: string;
    to: string;
    amount: number;
    /** Needed if the two have several currencies in common. */
    currency?: string;
    text?: string;
    endToEndId?: string;
    /** Lets only one of the two banks book its side. */
    only?: "debit" | "credit";
}
/** The statement lines of a BankTransfer. A line is absent if its side was not booked. */
export interface TransferLines {
    debit?: BankLine;
    credit?: BankLine;
}
/** The part of a Ledger through which a Testbed makes its calls. */
interface Requester {
    request<Answer>(method: "GET" | "POST", path: string, body?: object, options?: Options): Promise<Answer>;
}
/**
 * Testbed calls the test clock and the test bank, which only coffer dev has. Each call returns when its effects can be
 * read. Moving the clock needs the scope write, and the calls of the bank need the scope bank.
 */
export declare class Testbed {
    #private;
    constructor(ledger: Requester);
    /** Returns the time of the node. */
    now(options?: Options): Promise<Date>;
    /** Moves the time of all ledgers forward, and returns the new time. */
    advance(seconds: number, options?: Options): Promise<Date>;
    /** Moves the time of all ledgers forward to an instant, and returns the new time. */
    advanceTo(to: Date | string, options?: Options): Promise<Date>;
    /** Binds an asset account to the test bank, and returns the ledger's IBAN. */
    bindBank(account: string, options?: Options): Promise<string>;
    /** Binds an asset account to a test bank in the US, which takes NACHA files, and returns the account's number. */
    bindUSBank(account: string, options?: Options): Promise<string>;
    /** Adds a bank account or changes its terms, and returns its number. */
    bindBankAccount(bank: NewTestBankAccount, options?: Options): Promise<string>;
    /** Moves money between two of the ledger's bank accounts, and returns the statement lines. */
    transfer(transfer: BankTransfer, options?: Options): Promise<TransferLines>;
    /** Pays money in, and returns its statement line. */
    deposit(deposit: Deposit, options?: Options): Promise<BankLine>;
    /** Has the bank take the deposit of a line back, and returns the line of that debit. */
    recallDeposit(lineId: string, options?: Options): Promise<BankLine>;
    /** Sends an approved payout to the bank, which does not answer yet. */
    submitPayout(id: string, options?: Options): Promise<Payout>;
    /** Has the bank pay an approved or submitted payout. */
    settlePayout(id: string, options?: Options): Promise<Payout>;
    /** Has the bank reject an approved or submitted payout. The reason is a code of ISO 20022 or of an ACH return, and that of a closed account by default. */
    rejectPayout(id: string, reason?: string, options?: Options): Promise<Payout>;
    /** Has the payee's bank return a settled payout. The reason is as for rejectPayout. */
    returnPayout(id: string, reason?: string, options?: Options): Promise<Payout>;
    /** Has the payee's bank send a notification of change for an ACH payout. */
    correctPayout(id: string, correction: NewCorrection, options?: Options): Promise<Payout>;
}
export {};

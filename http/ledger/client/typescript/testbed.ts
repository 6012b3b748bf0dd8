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
export class Testbed {
  readonly #ledger: Requester;

  constructor(ledger: Requester) {
    this.#ledger = ledger;
  }

  /** Returns the time of the node. */
  async now(options?: Options): Promise<Date> {
    return new Date((await this.#ledger.request<{ now: string }>("GET", "/test/clock", undefined, options)).now);
  }

  /** Moves the time of all ledgers forward, and returns the new time. */
  advance(seconds: number, options?: Options): Promise<Date> {
    return this.#advance({ seconds }, options);
  }

  /** Moves the time of all ledgers forward to an instant, and returns the new time. */
  advanceTo(to: Date | string, options?: Options): Promise<Date> {
    return this.#advance({ to }, options);
  }

  /** Binds an asset account to the test bank, and returns the ledger's IBAN. */
  async bindBank(account: string, options?: Options): Promise<string> {
    return (await this.#ledger.request<{ iban: string }>("POST", "/test/bank", { account }, options)).iban;
  }

  /** Binds an asset account to a test bank in the US, which takes NACHA files, and returns the account's number. */
  async bindUSBank(account: string, options?: Options): Promise<string> {
    return (await this.#ledger.request<{ iban: string }>("POST", "/test/bank", { account, ach: true }, options)).iban;
  }

  /** Adds a bank account or changes its terms, and returns its number. */
  async bindBankAccount(bank: NewTestBankAccount, options?: Options): Promise<string> {
    return (await this.#ledger.request<{ iban: string }>("POST", "/test/bank", bank, options)).iban;
  }

  /** Moves money between two of the ledger's bank accounts, and returns the statement lines. */
  transfer(transfer: BankTransfer, options?: Options): Promise<TransferLines> {
    return this.#ledger.request("POST", "/test/transfers", transfer, options);
  }

  /** Pays money in, and returns its statement line. */
  deposit(deposit: Deposit, options?: Options): Promise<BankLine> {
    return this.#ledger.request("POST", "/test/deposits", deposit, options);
  }

  /** Has the bank take the deposit of a line back, and returns the line of that debit. */
  recallDeposit(lineId: string, options?: Options): Promise<BankLine> {
    return this.#ledger.request("POST", `/test/deposits/${encodeURIComponent(lineId)}/recall`, undefined, options);
  }

  /** Sends an approved payout to the bank, which does not answer yet. */
  submitPayout(id: string, options?: Options): Promise<Payout> {
    return this.#movePayout(id, "submit", undefined, options);
  }

  /** Has the bank pay an approved or submitted payout. */
  settlePayout(id: string, options?: Options): Promise<Payout> {
    return this.#movePayout(id, "settle", undefined, options);
  }

  /** Has the bank reject an approved or submitted payout. The reason is a code of ISO 20022 or of an ACH return, and that of a closed account by default. */
  rejectPayout(id: string, reason?: string, options?: Options): Promise<Payout> {
    return this.#movePayout(id, "reject", { reason }, options);
  }

  /** Has the payee's bank return a settled payout. The reason is as for rejectPayout. */
  returnPayout(id: string, reason?: string, options?: Options): Promise<Payout> {
    return this.#movePayout(id, "return", { reason }, options);
  }

  /** Has the payee's bank send a notification of change for an ACH payout. */
  correctPayout(id: string, correction: NewCorrection, options?: Options): Promise<Payout> {
    return this.#movePayout(id, "correct", correction, options);
  }

  async #advance(move: object, options: Options | undefined): Promise<Date> {
    return new Date((await this.#ledger.request<{ now: string }>("POST", "/test/clock/advance", move, options)).now);
  }

  #movePayout(id: string, step: string, body: object | undefined, options: Options | undefined): Promise<Payout> {
    return this.#ledger.request("POST", `/test/payouts/${encodeURIComponent(id)}/${step}`, body, options);
  }
}

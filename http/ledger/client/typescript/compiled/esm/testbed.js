/**
 * Testbed calls the test clock and the test bank, which only coffer dev has. Each call returns when its effects can be
 * read. Moving the clock needs the scope write, and the calls of the bank need the scope bank.
 */
export class Testbed {
    #ledger;
    constructor(ledger) {
        this.#ledger = ledger;
    }
    /** Returns the time of the node. */
    async now(options) {
        return new Date((await this.#ledger.request("GET", "/test/clock", undefined, options)).now);
    }
    /** Moves the time of all ledgers forward, and returns the new time. */
    advance(seconds, options) {
        return this.#advance({ seconds }, options);
    }
    /** Moves the time of all ledgers forward to an instant, and returns the new time. */
    advanceTo(to, options) {
        return this.#advance({ to }, options);
    }
    /** Binds an asset account to the test bank, and returns the ledger's IBAN. */
    async bindBank(account, options) {
        return (await this.#ledger.request("POST", "/test/bank", { account }, options)).iban;
    }
    /** Binds an asset account to a test bank in the US, which takes NACHA files, and returns the account's number. */
    async bindUSBank(account, options) {
        return (await this.#ledger.request("POST", "/test/bank", { account, ach: true }, options)).iban;
    }
    /** Adds a bank account or changes its terms, and returns its number. */
    async bindBankAccount(bank, options) {
        return (await this.#ledger.request("POST", "/test/bank", bank, options)).iban;
    }
    /** Moves money between two of the ledger's bank accounts, and returns the statement lines. */
    transfer(transfer, options) {
        return this.#ledger.request("POST", "/test/transfers", transfer, options);
    }
    /** Pays money in, and returns its statement line. */
    deposit(deposit, options) {
        return this.#ledger.request("POST", "/test/deposits", deposit, options);
    }
    /** Has the bank take the deposit of a line back, and returns the line of that debit. */
    recallDeposit(lineId, options) {
        return this.#ledger.request("POST", `/test/deposits/${encodeURIComponent(lineId)}/recall`, undefined, options);
    }
    /** Sends an approved payout to the bank, which does not answer yet. */
    submitPayout(id, options) {
        return this.#movePayout(id, "submit", undefined, options);
    }
    /** Has the bank pay an approved or submitted payout. */
    settlePayout(id, options) {
        return this.#movePayout(id, "settle", undefined, options);
    }
    /** Has the bank reject an approved or submitted payout. The reason is a code of ISO 20022 or of an ACH return, and that of a closed account by default. */
    rejectPayout(id, reason, options) {
        return this.#movePayout(id, "reject", { reason }, options);
    }
    /** Has the payee's bank return a settled payout. The reason is as for rejectPayout. */
    returnPayout(id, reason, options) {
        return this.#movePayout(id, "return", { reason }, options);
    }
    /** Has the payee's bank send a notification of change for an ACH payout. */
    correctPayout(id, correction, options) {
        return this.#movePayout(id, "correct", correction, options);
    }
    async #advance(move, options) {
        return new Date((await this.#ledger.request("POST", "/test/clock/advance", move, options)).now);
    }
    #movePayout(id, step, body, options) {
        return this.#ledger.request("POST", `/test/payouts/${encodeURIComponent(id)}/${step}`, body, options);
    }
}

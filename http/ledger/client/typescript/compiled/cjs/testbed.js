"use strict";
Object.defineProperty(exports, "__esModule", { value: true });
exports.Testbed = void 0;
class Testbed {
    #ledger;
    constructor(ledger) {
        this.#ledger = ledger;
    }
    async now(options) {
        return new Date((await this.#ledger.request("GET", "/test/clock", undefined, options)).now);
    }
    advance(seconds, options) {
        return this.#advance({ seconds }, options);
    }
    advanceTo(to, options) {
        return this.#advance({ to }, options);
    }
    async bindBank(account, options) {
        return (await this.#ledger.request("POST", "/test/bank", { account }, options)).iban;
    }
    async bindUSBank(account, options) {
        return (await this.#ledger.request("POST", "/test/bank", { account, ach: true }, options)).iban;
    }
    async bindBankAccount(bank, options) {
        return (await this.#ledger.request("POST", "/test/bank", bank, options)).iban;
    }
    transfer(transfer, options) {
        return this.#ledger.request("POST", "/test/transfers", transfer, options);
    }
    deposit(deposit, options) {
        return this.#ledger.request("POST", "/test/deposits", deposit, options);
    }
    recallDeposit(lineId, options) {
        return this.#ledger.request("POST", `/test/deposits/${encodeURIComponent(lineId)}/recall`, undefined, options);
    }
    submitPayout(id, options) {
        return this.#movePayout(id, "submit", undefined, options);
    }
    settlePayout(id, options) {
        return this.#movePayout(id, "settle", undefined, options);
    }
    rejectPayout(id, reason, options) {
        return this.#movePayout(id, "reject", { reason }, options);
    }
    returnPayout(id, reason, options) {
        return this.#movePayout(id, "return", { reason }, options);
    }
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
exports.Testbed = Testbed;

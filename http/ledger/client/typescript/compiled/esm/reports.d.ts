import type { AccountType, Amount } from "./types.js";
/** The sum of the accounts of one type and currency. Its balance is positive on their normal side. */
export interface Sum {
    currency: string;
    type: AccountType;
    accounts: number;
    balance: Amount;
    held: Amount;
}
/** The movements of all accounts in a period. */
export interface TrialBalance {
    items: TrialRow[];
    totals: {
        currency: string;
        debits: Amount;
        credits: Amount;
    }[];
}
/** One account of a trial balance. Debits are positive. */
export interface TrialRow {
    name: string;
    type: AccountType;
    currency: string;
    opening: Amount;
    debits: Amount;
    credits: Amount;
    closing: Amount;
    /** Only if the query asks for it. */
    balanceDays?: Amount;
}
/** One account of a financial statement. Its amount is positive on the account's normal side. */
export interface Figure {
    name: string;
    type: AccountType;
    currency: string;
    amount: Amount;
}
/** The revenue and the expenses of a period. */
export interface IncomeStatement {
    from: string;
    to: string;
    items: Figure[];
    totals: {
        currency: string;
        revenue: Amount;
        expenses: Amount;
        result: Amount;
    }[];
}
/** The assets, the liabilities and the equity at the end of a day. In each total, assets is the sum of the other four. */
export interface BalanceSheet {
    from: string;
    date: string;
    items: Figure[];
    totals: {
        currency: string;
        assets: Amount;
        liabilities: Amount;
        equity: Amount;
        retained: Amount;
        result: Amount;
    }[];
}

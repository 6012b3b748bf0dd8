import type { Account, BankLine, Hold, Payout, Standing, Transaction } from "./types.js";
/** An address to which a ledger sends its events. */
export interface Webhook {
    id: string;
    url: string;
    createdAt: string;
    /** The key with which it stops. A webhook from before release 0.7 has none. */
    keyId?: string;
    /** Its key is revoked, and its events wait for takeOverWebhook. */
    stopped?: boolean;
}
/** A webhook with its filter and the state of its deliveries. */
export interface WebhookDetails extends Webhook {
    /** The type "*" stands for all but party.updated and screening.updated. */
    types: (EventType | "*")[];
    /** When the secret that was replaced stops signing. */
    previousSecretExpiresAt?: string;
    /** Absent after a write, and if the webhook gets events that the key may not read. */
    delivery?: Delivery;
}
/** Says how far a webhook is behind its ledger. */
export interface Delivery {
    /** How many events have not arrived. A count above 10,000 may be too low. */
    waiting: number;
    /** The age of the oldest of them. */
    lagSeconds: number;
    lastDeliveredAt?: string;
    nextRetryAt?: string;
    /** It stays after later successes. */
    lastError?: DeliveryFailure;
}
/** A failed attempt to send an event. */
export interface DeliveryFailure {
    at: string;
    eventId?: string;
    /** Such as status 500. */
    reason: string;
}
/** Changes the members that are given, and leaves the others as they are. */
export interface WebhookChange {
    url?: string;
    types?: EventFilter;
}
export interface SecretRotation {
    /** How long the old secret goes on signing beside the new one. At most a week, and a day unless given. */
    overlapSeconds?: number;
}
/** Names events by their ids, and includes both ends. Without through, it has all later events. */
export interface EventRange {
    from?: string;
    through?: string;
}
/** The data of the event ledger.restored. */
export interface Restore {
    /** The events whose ids sort between this one and that of the restore are lost. */
    lastEventId: string;
    /** The name of the ledger. */
    id: string;
}
export type EventType = LedgerEvent["type"];
/** At least one type, or "*" for all. No filter hides ledger.restored. */
export type EventFilter = readonly (EventType | "*")[];
/** One change of a ledger. A later release may add types. */
export type LedgerEvent = {
    id: string;
    createdAt: string;
} & ({
    type: "transaction.created" | "transaction.updated" | "transaction.erased";
    data: Transaction;
} | {
    type: "account.created" | "account.updated" | "account.erased";
    data: Account;
} | {
    type: "hold.created" | "hold.adjusted" | "hold.captured" | "hold.released" | "hold.expired" | "hold.erased";
    data: Hold;
} | {
    type: "party.updated" | "screening.updated";
    data: Standing;
} | {
    type: "line.created" | "line.updated";
    data: BankLine;
} | {
    type: "payout.created" | "payout.updated";
    data: Payout;
} | {
    type: "ledger.restored";
    data: Restore;
});

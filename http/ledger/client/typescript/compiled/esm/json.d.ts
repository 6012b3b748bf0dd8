/**
 * Is JSON.parse, but returns an integer beyond 2^53-1 as a bigint. An error would hide that a write has succeeded, whereas
 * a bigint prints and compares exactly, and throws only where it meets a number in arithmetic.
 */
export declare function parseJSON(text: string): unknown;
/** What an API demands of the bodies of its requests. */
export interface BodyRules {
    /** The members whose absence means everything or no limit. Each may lack a value only beside one that says it instead. */
    decisive: Readonly<Record<string, readonly string[]>>;
    /** Whether a body without an amount or postings takes all the money that remains. */
    takesAll: boolean;
    /**
     * Is given where a missing member means everything, and names the only other members that may be undefined. JSON drops an
     * undefined member, so the API could not tell that its name is misspelt.
     */
    harmless?: readonly string[] | undefined;
    /** A decisive member for which null has a meaning of its own. */
    nullable?: string | undefined;
    /** Returns what is wrong with a number, if anything. */
    faultOf(field: string, value: number): string | undefined;
    refuse(field: string, detail: string): Error;
}
/** Is JSON.stringify, but sends a bigint exactly, and throws where JSON would drop or change what decides about money. */
export declare function stringifyBody(body: unknown, rules: BodyRules): string;
/** Tells whether JSON would send nothing or null for a value. */
export declare function lacksValue(value: unknown): boolean;
/** Returns the message for a member that has no value. The default advice is that for a filter. */
export declare function withoutValue(field: string, value: unknown, advice?: string): string;

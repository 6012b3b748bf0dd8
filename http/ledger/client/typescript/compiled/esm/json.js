const exact = JSON;
/**
 * Is JSON.parse, but returns an integer beyond 2^53-1 as a bigint. An error would hide that a write has succeeded, whereas
 * a bigint prints and compares exactly, and throws only where it meets a number in arithmetic.
 */
export function parseJSON(text) {
    if (!/\d{16}/.test(text)) {
        return JSON.parse(text);
    }
    return exact.parse(text, (_, value, context) => {
        const mayBeRounded = typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER;
        return mayBeRounded && /^-?\d+$/.test(context.source ?? "") ? BigInt(context.source ?? "") : value;
    });
}
/** Is JSON.stringify, but sends a bigint exactly, and throws where JSON would drop or change what decides about money. */
export function stringifyBody(body, rules) {
    const ownNames = new Set();
    return JSON.stringify(body, function (field, value) {
        if (field === "metadata" || field === "meta" || ownNames.has(this)) {
            ownNames.add(value);
        }
        const instead = Object.hasOwn(rules.decisive, field) && !ownNames.has(this) ? rules.decisive[field] : undefined;
        const isMeant = value === null && this[field] === null && field === rules.nullable;
        if (instead && lacksValue(value) && !isMeant && instead.every((other) => lacksValue(this[other]))) {
            throw rules.refuse(field, withoutValue(field, value, adviceOn(field, rules.takesAll && this === body)));
        }
        const isDropped = lacksValue(value) && value !== null && field !== "" && !ownNames.has(this);
        if (isDropped && !instead && rules.harmless?.includes(field) === false) {
            throw rules.refuse(field, withoutValue(field, value, "check its spelling, and give it a value or leave it out"));
        }
        const fault = typeof value === "number" ? rules.faultOf(field, value) : undefined;
        if (fault !== undefined) {
            throw rules.refuse(field, fault);
        }
        return typeof value === "bigint" ? exact.rawJSON(String(value)) : value;
    });
}
/** Tells whether JSON would send nothing or null for a value. */
export function lacksValue(value) {
    return value === undefined || value === null || typeof value === "function" || typeof value === "symbol";
}
/** Says what to do about a decisive member that has no value. */
function adviceOn(field, takesAll) {
    if (field.startsWith("amount") || field === "postings") {
        return takesAll ? "give it a value, or leave it out to take all that remains" : "give it a value";
    }
    if (["assert", "balance", "atLeast", "atMost"].includes(field)) {
        return "give it a value, because the balance would not be checked against it";
    }
    if (field === "final") {
        return "give true to release the rest of the hold, or false to keep it";
    }
    return "give it a value, or leave it out if you do not mean to set it";
}
/** Returns the message for a member that has no value. The default advice is that for a filter. */
export function withoutValue(field, value, advice = "give it a value, or leave it out if you mean no filter") {
    const state = value === "" ? "empty" : value === undefined || value === null ? String(value) : `a ${typeof value}`;
    return `${field} is ${state}: ${advice}`;
}

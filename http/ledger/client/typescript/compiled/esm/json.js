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
            throw rules.refuse(field, withoutValue(field, value));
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
/** Returns the message for a member or a filter that has no value. */
export function withoutValue(field, value) {
    const state = value === "" ? "empty" : value === undefined || value === null ? String(value) : `a ${typeof value}`;
    return `${field} is ${state}: give it a value, or leave it out if you mean everything or no limit`;
}

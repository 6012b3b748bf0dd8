/** Returns a secret that fits into a header. The error of fetch for one that does not would quote it. */
export function credential(name, value) {
    if (typeof value !== "string" || !/^[ -~]+$/.test(value.trim())) {
        throw new TypeError(`${name} is missing, or is not one line of ASCII`);
    }
    return value.trim();
}

"use strict";
Object.defineProperty(exports, "__esModule", { value: true });
exports.credential = credential;
function credential(name, value) {
    if (typeof value !== "string" || !/^[ -~]+$/.test(value.trim())) {
        throw new TypeError(`${name} is missing, or is not one line of ASCII`);
    }
    return value.trim();
}

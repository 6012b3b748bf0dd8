"use strict";
var __createBinding = (this && this.__createBinding) || (Object.create ? (function(o, m, k, k2) {
    if (k2 === undefined) k2 = k;
    var desc = Object.getOwnPropertyDescriptor(m, k);
    if (!desc || ("get" in desc ? !m.__esModule : desc.writable || desc.configurable)) {
      desc = { enumerable: true, get: function() { return m[k]; } };
    }
    Object.defineProperty(o, k2, desc);
}) : (function(o, m, k, k2) {
    if (k2 === undefined) k2 = k;
    o[k2] = m[k];
}));
var __setModuleDefault = (this && this.__setModuleDefault) || (Object.create ? (function(o, v) {
    Object.defineProperty(o, "default", { enumerable: true, value: v });
}) : function(o, v) {
    o["default"] = v;
});
var __importStar = (this && this.__importStar) || (function () {
    var ownKeys = function(o) {
        ownKeys = Object.getOwnPropertyNames || function (o) {
            var ar = [];
            for (var k in o) if (Object.prototype.hasOwnProperty.call(o, k)) ar[ar.length] = k;
            return ar;
        };
        return ownKeys(o);
    };
    return function (mod) {
        if (mod && mod.__esModule) return mod;
        var result = {};
        if (mod != null) for (var k = ownKeys(mod), i = 0; i < k.length; i++) if (k[i] !== "default") __createBinding(result, mod, k[i]);
        __setModuleDefault(result, mod);
        return result;
    };
})();
Object.defineProperty(exports, "__esModule", { value: true });
exports.byFetch = void 0;
exports.through = through;
exports.trusting = trusting;
function through(send) {
    return (url, attempt) => send(url, { ...attempt, redirect: "manual" });
}
exports.byFetch = through((url, init) => fetch(url, init));
function trusting(ca) {
    const name = "node:https";
    let agent;
    return async (url, attempt) => {
        if (!url.startsWith("https:")) {
            return (0, exports.byFetch)(url, attempt);
        }
        const https = (await Promise.resolve(`${name}`).then(s => __importStar(require(s))));
        agent ??= new https.Agent({ ca, keepAlive: true });
        const options = { agent, method: attempt.method, headers: attempt.headers, signal: attempt.signal };
        const response = await new Promise((resolve, reject) => {
            https.request(url, options, resolve).on("error", reject).end(attempt.body ?? undefined);
        });
        const chunks = [];
        for await (const chunk of response) {
            chunks.push(chunk);
        }
        return new Response(chunks.length > 0 ? new Blob(chunks) : null, { status: response.statusCode, headers: response.headers });
    };
}

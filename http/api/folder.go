// # What belongs here
//
// Whatever every request may need belongs in this folder: routing, credentials, decoding, rate limits, the clock, the encryption of
// personal data, the client for outgoing calls, and the making of OpenAPI documents.
//
// No route belongs here, and nothing that knows a ledger, a payment or a product. Routes belong in the folder of their API. Work
// that several APIs share, but that is about money or messages, belongs in http/service.
package api

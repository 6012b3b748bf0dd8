package aevion

import (
	"coffer/http/aevion/sdk"
	"coffer/http/console"
)

// sdkPage is the reference of the SDK. It lists the table from which the methods are generated.
func sdkPage() console.Page {
	return console.Page{Path: "/developers/sdk", Title: "Fintech SDK", Menu: console.Build, After: "/developers/reference", Public: true, Show: showSDK}
}

func showSDK(v *console.Visit) (console.Content, error) {
	blocks := []console.Block{
		console.Code{Label: "Generate the package, then install it in your project", Text: "coffer client aevion coffer-aevion | sh"},
		console.Code{Label: "Six example calls, included in the package as quickstart.mjs", Text: sdk.Quickstart},
		console.Titled("The client and webhooks", sdkBasics()),
	}
	summaries := v.RouteSummaries("aevion")
	for _, module := range sdk.Modules {
		table := console.Table{Columns: []console.Column{console.Main("Method"), console.Free("Route"), console.Free("What it does")}}
		for _, method := range module.Methods {
			verb, path := module.Route(method)
			route := verb + " " + path
			table.Add(console.Mono(method.Signature), console.Mono(route), summaries[route])
		}
		blocks = append(blocks, console.Titled("client."+module.Member, table))
	}
	return console.Content{
		Headline: "A TypeScript client that retries without paying twice",
		Lead:     console.Text("Calls return promises. For request bodies, query parameters and results, see the %v.", console.Link("/docs", "API reference")),
		Blocks:   blocks,
	}, nil
}

func sdkBasics() console.Table {
	table := console.Table{Columns: []console.Column{console.Main("Name"), console.Free("What it does")}}
	for _, row := range [][2]string{
		{"new FintechClient(config)", "Takes baseUrl, and optionally token, serviceKey, fetch and timeoutMs. The default timeout is 10,000 ms."},
		{"withToken(token)", "Returns a client with another token."},
		{"request(method, path, input?, options?)", "Calls any other route. The input is the query of a GET, and the body of any other request. " +
			"Its options may also have query and merchantKey. If a write gets no response, it is retried only where that is safe."},
		{"Options", "The last argument of every call, with idempotencyKey, dryRun and signal."},
		{"SDKError", "Has status, code and body. After the code outcome_unknown, repeat the call with the error's idempotencyKey."},
		{"verifyWebhook(delivery)", "Takes signature and timestamp, which are the headers X-Aevion-Signature and X-Aevion-Timestamp, as well as rawBody and secret. " +
			"It also accepts any of the optional previousSecrets. It refuses a timestamp that is off by more than toleranceSec, which is 300 by default. " +
			"Check the ok field of the result: a success also has mode and secretIndex, and a failure has reason."},
		{"signWebhookPayload(payload)", "Takes body and secret, and returns signature, timestamp and signedPayload."},
		{"aevionWebhookHeaders(payload)", "Takes body and secret, and returns the signature headers of a webhook delivery."},
	} {
		table.Add(console.Mono(row[0]), row[1])
	}
	return table
}

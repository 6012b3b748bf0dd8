package wire

import (
	"bytes"
	"encoding/json/jsontext"
	"slices"
	"strings"
	"unicode"

	"coffer/http/api/binding"
)

// dialect is what legacy clients spell otherwise on one route, beyond the names that
// legacyNames repeats in all answers. Each table leads from a member's name to its older one.
type dialect struct {
	request map[string]string // older names that a request may use instead
	answer  map[string]string // older names that the answer has too
	// list is the member of the answer whose items get the older names in its place. These
	// items also repeat each name of several words in snake_case.
	list string
}

var (
	walletNames      = map[string]string{"name": "label"}
	transactionNames = map[string]string{"memo": "description"}
	transferNames    = map[string]string{"transactionId": "txOutId", "fromBalanceKzt": "newBalance", "fromBalanceCents": "newBalance"}
	headNames        = map[string]string{"timestamp": "tipAt"}
)

// dialects are by method and pattern.
var dialects = map[string]dialect{
	"POST /api/qpaynet/wallets":                  {request: walletNames, answer: walletNames},
	"GET /api/qpaynet/wallets":                   {answer: walletNames, list: "wallets"},
	"GET /api/qpaynet/wallets/{id}":              {answer: walletNames},
	"PATCH /api/qpaynet/wallets/{id}":            {request: walletNames, answer: walletNames},
	"GET /api/qpaynet/wallets/{id}/public":       {answer: walletNames},
	"POST /api/qpaynet/transfer":                 {answer: transferNames},
	"GET /api/qpaynet/transactions":              {answer: transactionNames, list: "transactions"},
	"GET /api/qpaynet/transactions/{id}":         {answer: transactionNames},
	"GET /api/qpaynet/transactions/{id}/receipt": {answer: transactionNames},
	"GET /api/qpaynet/me/dashboard":              {answer: transactionNames, list: "recentTransactions"},
	"GET /api/qpaynet/admin/kyc":                 {list: "submissions"},
	"GET /api/qpaynet/admin/wallets":             {answer: walletNames, list: "items"},
	"GET /api/veilnetx-ledger/chain/head":        {answer: headNames},
	"GET /api/veilnetx-ledger/head":              {answer: headNames},
	"GET /api/veilnetx/chain/head":               {answer: headNames},
	"POST /api/ztide/events": {
		request: map[string]string{"weight": "weightOverride"}, answer: map[string]string{"eventId": "id", "newScore": "score"},
	},
}

// LegacyResult is a result that tells legacy clients something which none of its members holds.
type LegacyResult interface {
	LegacyMember() (name string, value any)
}

// translateRequest gives the older members of a body their present names. Where both are
// there, the present one counts. What is no JSON object stays as it is, and is refused
// where all such bodies are.
func (d dialect) translateRequest(body []byte) ([]byte, error) {
	members, ok := parseObject(body)
	if !ok {
		return body, nil
	}
	for name, older := range d.request {
		if at := members.index(older); at >= 0 && members.index(name) < 0 {
			members[at].name = name
		}
	}
	return members.encode()
}

// encodeAnswer returns the JSON of a result with the older members of its route.
func (d dialect) encodeAnswer(out any) ([]byte, error) {
	body, err := binding.AppendJSON(nil, out)
	if err != nil || d.answer == nil && d.list == "" {
		return body, err
	}
	members, ok := parseObject(body)
	if !ok {
		return body, nil
	}
	if members, err = d.translateAnswer(members); err != nil {
		return nil, err
	}
	if result, tellsMore := out.(LegacyResult); tellsMore {
		name, value := result.LegacyMember()
		encoded, err := binding.AppendJSON(nil, value)
		if err != nil {
			return nil, err
		}
		members = members.with(name, encoded)
	}
	return members.encode()
}

// translateAnswer adds the older names to the members of an answer.
func (d dialect) translateAnswer(answer object) (object, error) {
	if d.list == "" {
		return d.withOlderNames(answer), nil
	}
	at := answer.index(d.list)
	if at < 0 {
		return answer, nil
	}
	list := jsontext.NewDecoder(bytes.NewReader(answer[at].value))
	if _, err := list.ReadToken(); err != nil {
		return nil, err
	}
	var items [][]byte
	for list.PeekKind() == '{' {
		members, err := readObject(list)
		if err != nil {
			return nil, err
		}
		item, err := d.withOlderNames(members).encode()
		if err != nil {
			return nil, err
		}
		items = append(items, item)
	}
	answer[at].value = slices.Concat([]byte("["), bytes.Join(items, []byte(",")), []byte("]"))
	return answer, nil
}

func (d dialect) withOlderNames(members object) object {
	all := members
	for _, m := range members {
		if older, has := d.answer[m.name]; has {
			all = all.with(older, m.value)
		}
		if d.list != "" {
			all = all.with(snakeCase(m.name), m.value)
		}
	}
	return all
}

// snakeCase makes wallet_id of walletId.
func snakeCase(name string) string {
	var snake strings.Builder
	for _, letter := range name {
		if unicode.IsUpper(letter) {
			snake.WriteByte('_')
		}
		snake.WriteRune(unicode.ToLower(letter))
	}
	return snake.String()
}

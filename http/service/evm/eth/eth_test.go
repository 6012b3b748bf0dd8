package eth

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/big"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/rlp"
	"github.com/ethereum/go-ethereum/rpc"
)

// agree fails unless both refuse the input, or both make the same of it.
func agree(t *testing.T, input, ours any, ourErr error, theirs any, theirErr error) {
	t.Helper()
	if (ourErr == nil) != (theirErr == nil) || ourErr == nil && fmt.Sprintf("%x", ours) != fmt.Sprintf("%x", theirs) {
		t.Fatalf("%q: got %x, %v; geth has %x, %v", input, ours, ourErr, theirs, theirErr)
	}
}

func readsJSON[Ours, Theirs any](t *testing.T, value string, ours func(Ours) any, theirs func(Theirs) any) {
	t.Helper()
	var our Ours
	var their Theirs
	ourErr, theirErr := json.Unmarshal([]byte(value), &our), json.Unmarshal([]byte(value), &their)
	agree(t, value, ours(our), ourErr, theirs(their), theirErr)
}

func TestHexIsThatOfGeth(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 20_000 {
		text := []string{"0x", "0x", "0x", "0X", ""}[random.IntN(5)]
		for range []int{0, 1, 2, 3, 16, 17, 39, 40, 42, 64, 65, 66}[random.IntN(12)] {
			digits := "000123456789abcdefABCDEF"
			if random.IntN(50) == 0 {
				digits = "+-_ gx"
			}
			text += string(digits[random.IntN(len(digits))])
		}
		value := `"` + text + `"`
		if random.IntN(50) == 0 {
			value = []string{"null", "1", "[]", "{}", `"0x\u0031\u0031"`}[random.IntN(5)]
		}
		readsJSON(t, value, func(v Bytes) any { return []byte(v) }, func(v hexutil.Bytes) any { return []byte(v) })
		readsJSON(t, value, func(v Uint64) any { return uint64(v) }, func(v hexutil.Uint64) any { return uint64(v) })
		readsJSON(t, value, func(v Big) any { return v.ToInt() }, func(v hexutil.Big) any { return v.ToInt() })
		readsJSON(t, value, func(v Hash) any { return v.Hex() }, func(v common.Hash) any { return v.Hex() })
		readsJSON(t, value, func(v Address) any { return v[:] }, func(v common.Address) any { return v[:] })

		data, number := common.FromHex(text), random.Uint64()>>random.IntN(65)
		ours, ourErr := json.Marshal([]any{Bytes(FromHex(text)), Uint64(number), HexToHash(text), HexToAddress(text), Bytes(LeftPadBytes(data, 32))})
		theirs, theirErr := json.Marshal([]any{hexutil.Bytes(data), hexutil.Uint64(number), common.HexToHash(text), common.HexToAddress(text), hexutil.Bytes(common.LeftPadBytes(data, 32))})
		agree(t, text, ours, ourErr, theirs, theirErr)
	}
}

func randomItem(random *rand.Rand, depth int) any {
	data := make([]byte, []int{0, 1, 1, 2, 8, 9, 20, 32, 55, 56, 255, 256}[random.IntN(12)])
	for i := range data {
		data[i] = byte(random.Uint32())
	}
	switch random.IntN(5 + depth) {
	case 0:
		return data
	case 1:
		return BytesToAddress(data)
	case 2:
		return random.Uint64() >> random.IntN(65)
	case 3:
		return new(big.Int).SetBytes(data)
	case 4:
		return []*big.Int{nil, big.NewInt(-1), big.NewInt(127), big.NewInt(128)}[random.IntN(4)]
	}
	list := []any{}
	for range random.IntN(10) {
		list = append(list, randomItem(random, depth/4))
	}
	return list
}

func readsRLP[T any](t *testing.T, encoded []byte) {
	t.Helper()
	var ours, theirs T
	ourErr, theirErr := DecodeRLP(encoded, &ours), rlp.DecodeBytes(encoded, &theirs)
	agree(t, encoded, ours, ourErr, theirs, theirErr)
}

func checkReader(t *testing.T, encoded []byte) {
	readsRLP[uint64](t, encoded)
	readsRLP[*big.Int](t, encoded)
	readsRLP[Address](t, encoded)
	readsRLP[[]byte](t, encoded)
	var theirs []rlp.RawValue
	theirErr := rlp.DecodeBytes(encoded, &theirs)
	ours, ourErr := SplitRLP(encoded)
	agree(t, encoded, ours, ourErr, theirs, theirErr)
}

func TestRLPIsThatOfGeth(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for range 10_000 {
		item := randomItem(random, 4)
		ours, ourErr := EncodeRLP(item)
		theirs, theirErr := rlp.EncodeToBytes(item)
		agree(t, item, ours, ourErr, theirs, theirErr)
		if ourErr != nil {
			continue
		}
		checkReader(t, ours)
		checkReader(t, ours[:random.IntN(len(ours))])
		checkReader(t, append(bytes.Clone(ours), 0))
		ours[random.IntN(min(len(ours), 4))] = byte(random.Uint32())
		checkReader(t, ours)
	}
}

func FuzzRLP(f *testing.F) {
	for _, seed := range []string{"", "00", "8105", "820001", "b80100", "b90038", "c28105", "c1c1", "f800", "bfffffffffffffffff", "c3018002"} {
		f.Add(FromHex(seed))
	}
	f.Fuzz(checkReader)
}

func TestCallsAreThoseOfGeth(t *testing.T) {
	for _, status := range []int{200, 201, 204, 304, 403, 429, 500} {
		for _, body := range []string{
			``, `null`, `{}`, `[]`, `[{"result":"0x1"}]`, `<html>`, `{"result":"0x1"`, `{"result":"0x1"} more`, `{"id":9,"result":"0x1"}`,
			`{"result":null}`, `{"result":5}`, `{"result":"0x1","error":null}`, `{"result":"0x1","error":{}}`,
			`{"error":{"code":3,"message":"Reverted","data":[1]}}`, `{"jsonrpc":2,"result":"0x1"}`, `{"method":1,"result":"0x1"}`,
		} {
			compareCalls(t, status, body)
		}
	}
}

// Geth's client takes these for refusals. Ours must not, because the rail draws conclusions from a refusal.
func TestAMalformedErrorIsNoRefusal(t *testing.T) {
	for _, body := range []string{`{"error":"no"}`, `{"error":{"code":"3"}}`} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, body) }))
		endpoint, err := NewEndpoint(server.URL, server.Client())
		if err != nil {
			t.Fatal(err)
		}
		var result *Uint64
		err = endpoint.Call(t.Context(), &result, "eth_call")
		if got := outcome(result, err); got != "failed" {
			t.Errorf("%s: got %s, want failed", body, got)
		}
		server.Close()
	}
}

func compareCalls(t *testing.T, status int, body string) {
	requests := make(chan string, 2)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		sent, err := io.ReadAll(r.Body)
		requests <- fmt.Sprint(r.Method, r.URL, r.Header, string(sent), err)
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	}))
	defer server.Close()
	address := "http://user:key@" + server.Listener.Addr().String() + "/v3?key=1"
	ours, ourErr := NewEndpoint(address, server.Client())
	theirs, theirErr := rpc.DialOptions(t.Context(), address, rpc.WithHTTPClient(server.Client()))
	if ourErr != nil || theirErr != nil {
		t.Fatal(ourErr, theirErr)
	}
	for _, params := range [][]any{{}, {Uint64(7), false, map[string]any{"to": Address{1}}}} {
		var our, their *Uint64
		ourErr = ours.Call(t.Context(), &our, "eth_call", params...)
		theirErr = theirs.CallContext(t.Context(), &their, "eth_call", params...)
		got, want := outcome(our, ourErr)+<-requests, outcome(their, theirErr)+<-requests
		if got != want {
			t.Errorf("%d %s:\n got %s\nwant %s", status, body, got, want)
		}
	}
}

// outcome describes as much of a call's end as the rail tells apart, for either client.
func outcome(result *Uint64, err error) string {
	var ourRefusal *CallError
	var theirRefusal rpc.Error
	var ourStatus StatusError
	var theirStatus rpc.HTTPError
	switch {
	case errors.As(err, &ourRefusal):
		return fmt.Sprint("refused ", ourRefusal.Code, err)
	case errors.As(err, &theirRefusal):
		return fmt.Sprint("refused ", theirRefusal.ErrorCode(), err)
	case errors.As(err, &ourStatus):
		return fmt.Sprint("status ", ourStatus.StatusCode)
	case errors.As(err, &theirStatus):
		return fmt.Sprint("status ", theirStatus.StatusCode)
	case err != nil:
		return "failed"
	case result == nil:
		return "null"
	}
	return fmt.Sprint(*result)
}

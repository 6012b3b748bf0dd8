package node

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/ledgerchain"
	"coffer/node/command/operator"
	"coffer/store"
)

func signsOften(c *Config) { c.Environment["COFFER_CHECKPOINT_INTERVAL"] = "10ms" }

// outsider reads the public log with the verifier of Go's checksum database.
type outsider struct {
	t *testing.T
	*client
	key note.Verifier
}

func newOutsider(t *testing.T, h *hosted) outsider {
	var policy strings.Builder
	eventually(t, "a policy", func() bool { return operator.ShowPolicy(t.Context(), h.config.DataDir, &policy) == nil })
	key, err := note.NewVerifier(strings.Fields(policy.String())[1])
	if err != nil {
		t.Fatal(err)
	}
	o := outsider{t, newClient(h.URL()), key}
	t.Cleanup(o.close)
	return o
}

// insist repeats a call to the ledger over changes of the leader.
func (o outsider) insist(method, path, token, body string) []byte {
	o.t.Helper()
	var r reply
	eventually(o.t, path, func() bool {
		r, _ = o.do(method, "/api/veilnetx-ledger/"+path, token, "", []byte(body))
		return r.status == http.StatusOK || r.status == http.StatusCreated
	})
	return r.body
}

// tree is that of a checkpoint which covers all entries so far.
func (o outsider) tree() tlog.Tree {
	o.t.Helper()
	c, err := ledgerchain.OpenCheckpoint(o.insist("GET", "checkpoint?wait=true", "", ""), o.key)
	if err != nil {
		o.t.Fatal(err)
	}
	return tlog.Tree{N: int64(c.Size), Hash: tlog.Hash(c.Root)}
}

func (o outsider) checkExtends(newer, older tlog.Tree) {
	o.t.Helper()
	var proof tlog.TreeProof
	for line := range strings.FieldsSeq(string(o.insist("GET", fmt.Sprintf("consistency?old=%d&new=%d", older.N, newer.N), "", ""))) {
		hash, _ := base64.StdEncoding.DecodeString(line)
		proof = append(proof, tlog.Hash(hash))
	}
	if err := tlog.CheckTree(proof, newer.N, newer.Hash, older.N, older.Hash); err != nil {
		o.t.Errorf("size %d does not extend size %d: %v", newer.N, older.N, err)
	}
}

func (outsider) Height() int                     { return 8 }
func (outsider) SaveTiles([]tlog.Tile, [][]byte) {}

func (o outsider) ReadTiles(tiles []tlog.Tile) (all [][]byte, _ error) {
	for _, tile := range tiles {
		all = append(all, o.insist("GET", strings.Replace(tile.Path(), "tile/8/", "tile/", 1), "", ""))
	}
	return all, nil
}

const anyEntry = `{"module":"external","kind":"mint","toIdentifier":"ann","amountCents":5,"currency":"USD"}`

func TestEveryLeaderExtendsTheSameTree(t *testing.T) {
	t.Parallel()
	c, nodes := hostCluster(t, signsOften)
	for _, h := range nodes {
		defer h.end(t)
	}
	o := newOutsider(t, nodes["node-1"])
	ann := o.register(t, "ann@example.org", 0)
	c.promoteBoth(nodes)
	var trees []tlog.Tree
	for _, id := range []string{"node-2", "node-3", "node-1"} {
		o.insist("POST", "entries", ann.token, anyEntry)
		eventually(t, id+" leads", func() bool {
			_ = c.o.Call(t.Context(), "POST", "/admin/v1/cluster/transfer", map[string]string{"node": id}, &struct{}{}) // or again
			return nodes[id].cluster.Status().Leader == id
		})
		o.insist("POST", "entries", ann.token, anyEntry)
		trees = append(trees, o.tree())
	}
	for _, h := range nodes {
		there := newOutsider(t, h)
		for _, older := range trees {
			there.checkExtends(there.tree(), older)
		}
		for size := int64(1); size <= trees[2].N; size++ {
			own, err := tlog.TreeHash(size, tlog.TileHashReader(trees[2], there))
			if err != nil {
				t.Fatal(err)
			}
			o.checkExtends(trees[2], tlog.Tree{N: size, Hash: own})
		}
	}
}

func TestReceiptsOpenForPartiesAndAuditors(t *testing.T) {
	t.Parallel()
	h := mustHost(t, t.TempDir(), signsOften)
	defer h.end(t)
	o := newOutsider(t, h)
	ann, bob, eve := o.register(t, "ann@example.org", 1, "KZT"), o.register(t, "bob@example.org", 1, "KZT"), o.register(t, "eve@example.org", 0)
	type written struct{ LedgerEntryID, TransactionID string }
	deposit := must[written](t, o.client, "POST", "/api/qpaynet/deposit", ann.token, fmt.Sprintf(`{"walletId":%q,"amountKzt":9000}`, ann.purses[0].id))
	sent := must[written](t, o.client, "POST", "/api/qpaynet/transfer", ann.token, fmt.Sprintf(`{"fromWalletId":%q,"toWalletId":%q,"amountKzt":3000}`, ann.purses[0].id, bob.purses[0].id))
	opens := func(id, token string, want bool) {
		t.Helper()
		receipt, err := ledgerchain.ParseReceipt(o.insist("GET", "entries/"+id+"/proof?wait=true", token, ""))
		if err != nil {
			t.Fatal(err)
		}
		if proven, err := receipt.Verify(o.key); err != nil || bytes.Contains(proven.Payload, []byte(ann.purses[0].id)) != want {
			t.Errorf("the receipt holds %q: %v", proven.Payload, err)
		}
	}
	opens(sent.LedgerEntryID, ann.token, true)
	opens(sent.TransactionID, bob.token, true)
	opens(sent.LedgerEntryID, eve.token, false)
	opens(sent.TransactionID, "", false)
	opens(deposit.LedgerEntryID, ann.token, true)
	opens(deposit.LedgerEntryID, bob.token, false)
	operators{t, operator.NewOperator(h.config.DataDir)}.done("POST", "/admin/v1/user/grant?tenant=aevion&user=eve@example.org", `{"role":"auditor"}`)
	opens(deposit.LedgerEntryID, eve.token, true)
}

// otherTiles are those of another history.
type otherTiles struct{}

func (otherTiles) ReadTile(_ int, _ uint64, width int) ([]ledgerchain.Hash, error) {
	return make([]ledgerchain.Hash, width), nil
}

func TestNoTreeIsSignedWithoutProofThatItExtendsTheLast(t *testing.T) {
	t.Parallel()
	h := mustHost(t, t.TempDir())
	defer h.end(t)
	o := newOutsider(t, h)
	ann := o.register(t, "ann@example.org", 0)
	sign := func() (p checkpoint.Publication, err error) {
		o.insist("POST", "entries", ann.token, anyEntry)
		err = h.Read(t.Context(), fsm.Linearizable, func(v *store.View) (err error) {
			p, err = h.keys.SignCheckpoint(v, otherTiles{})
			return err
		})
		return p, err
	}
	first, _ := sign()
	if _, err := checkpoint.Publish.Submit(h.self(t.Context()), h, first); err != nil {
		t.Fatal(err)
	}
	if second, err := sign(); second.Note != nil || !strings.Contains(fmt.Sprint(err), "does not extend") {
		t.Errorf("signed %q: %v", second.Note, err)
	}
}

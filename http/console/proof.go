package console

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"

	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/ledgerchain"
)

// inclusion proves by RFC 6962 that an entry is a leaf of the ledger's tree. Bytes are
// hexadecimal, and none of them names a person.
type inclusion struct {
	Index uint64   `json:"leafIndex"`
	Entry string   `json:"entry"`
	Size  uint64   `json:"treeSize"`
	Path  []string `json:"auditPath"` // the leaf's sibling first
	Root  string   `json:"rootHash"`
}

// prove computes the hash of an entry anew, and follows its path to the stored root.
func (v *Visit) prove(f *ledger.Fact) (inclusion, error) {
	index, entry := f.Entry.Index, f.Entry.Append(nil)
	checked, err := ledger.Verify(v.View, v.console.ChainKeys, index, index+1)
	if err != nil {
		return inclusion{}, err
	}
	if checked.Fault != nil {
		return inclusion{}, checked.Fault
	}
	state, err := ledgerchain.StateOf(v.View)
	if err != nil {
		return inclusion{}, err
	}
	size, root := state.Tree.Size(), state.Tree.Root()
	path, err := ledgerchain.InclusionProof(ledgerchain.StoredTiles{State: v.View, Cache: &v.console.trunk.tiles}, size, index)
	if err != nil {
		return inclusion{}, err
	}
	p := inclusion{Index: index, Entry: hex.EncodeToString(entry), Size: size, Root: root.String(), Path: []string{}}
	for _, hash := range path {
		p.Path = append(p.Path, hash.String())
	}
	return p, ledgerchain.CheckInclusion(path, size, root, index, ledgerchain.Leaf(entry))
}

func (v *Visit) proofSection(f *ledger.Fact, p inclusion) Section {
	links := Table{Columns: []Column{{Head: "Entry", Class: "what"}, Free("Hash")}}
	for height := max(p.Index, 1); height <= min(p.Index+2, p.Size); height++ {
		near, seen := v.entryAt(strconv.FormatUint(height, 10))
		switch label, hash := "Entry\u00a0"+Number(height), Mono(near.Entry.Chain); {
		case near.ID == f.ID:
			links.Add(Text("<b>%v</b>", label), hash)
		case seen:
			links.Add(Link(entryPath(&near), label), Quiet(hash))
		default:
			links.Add(Quiet(label), Quiet(hash))
		}
	}
	return Section{Title: "Proof", Note: Link(entryPath(f)+"/proof", "Download proof"), Blocks: []Block{
		links,
		Paragraph(Text("Each entry’s hash includes the previous hash, so a changed or missing entry breaks all later ones. "+
			"An inclusion proof (RFC 6962) of %v links this entry to the root of the Merkle tree of %v: %v",
			Count(len(p.Path), "hash", "hashes"), Count(p.Size, "entry", "entries"), Mono(p.Root))),
	}}
}

func serveProof(v *Visit) (api.Responder, error) {
	var p inclusion
	err := v.Read(func() (err error) {
		f, found := v.entryAt(v.Param("height"))
		if !found {
			return ErrNotFound
		}
		p, err = v.prove(&f)
		return err
	})
	return ResponderFunc(func(w http.ResponseWriter) error {
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Content-Disposition", fmt.Sprintf(`attachment; filename="entry-%d-proof.json"`, p.Index+1))
		return json.NewEncoder(w).Encode(p)
	}), err
}

package console

import (
	"cmp"
	"strconv"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/ledgerchain"
)

func (c *Console) chainPages() []Page {
	auditors := []string{identity.Auditor}
	return c.withNode(
		Page{Path: "/ledger", Title: "Hash chain", Menu: Money, Roles: auditors, Show: c.showChain, Do: c.verifyChain},
		Page{Path: "/backup", Under: "/ledger", Roles: auditors, Do: c.downloadBackup},
		Page{Path: "/snapshot", Under: "/ledger", Roles: auditors, Do: c.downloadSnapshot},
		Page{Path: "/snapshot-token", Under: "/ledger", Roles: auditors, Do: c.showSnapshotToken},
	)
}

// showChain answers: is the history whole?
func (c *Console) showChain(v *Visit) (Content, error) {
	state, err := ledgerchain.StateOf(v.View)
	if err != nil {
		return Content{}, err
	}
	name, err := ledgerchain.LedgerID(v.View)
	jobs, size := c.Node.Jobs(), state.Head.Size
	recorded, _ := ledger.LatestScan(v.View)
	content := Content{Live: 5 * time.Second}
	content.Headline, content.Lead = chainVerdict(size, recorded, jobs.Verified)
	if jobs.Verification.Step == "" {
		content.Acts = []Ask{{Button: "Verify now", To: Path("ledger")}}
	} else {
		content.Live, content.Blocks = time.Second, []Block{jobs.Verification.progress("Verifying entries", Number[uint64])}
	}
	if jobs.Unverified {
		content.Blocks = append(content.Blocks, Notice{Failed, "The last verification did not finish", "See this node’s log for the cause, then press “Verify now”."})
	}
	end := Facts{F("Cluster name", name), F("Entries", Number(size)), {"Chain hash", Mono(state.Head.Chain)}, {"Merkle root", Mono(state.Tree.Root())}}
	if size > 0 {
		newest := Plain("Entry " + Number(size))
		if _, isVisible := v.entryAt(strconv.FormatUint(size, 10)); isVisible { // An entry of screening may be hidden from the reader.
			newest = Link(Path("ledger", size), newest)
		}
		end = append(end, Fact{"Newest", newest}, Fact{"HMAC key id", Mono(state.Head.SaltID)})
	}
	schedule := HTML("Switched off")
	if settings.ChainScan.Of(v.View) > 0 {
		schedule = Text("Every %v, if the chain has grown", settings.ChainScan.Text(v.View))
	}
	content.Blocks = append(content.Blocks,
		Titled("Last full verification", Facts{
			{"Chain", cmp.Or(v.scanResult(recorded), "None yet")},
			{"Chain and Merkle root", cmp.Or(v.scanResult(jobs.Verified), "Not verified since this node started. Press “Verify now”")},
			{"Schedule", schedule},
		}),
		Titled("Chain and tree", end),
		Titled("Checkpoint", v.checkpointState(size)...),
		Titled("Snapshot", v.snapshotOffer()...),
		Titled("Backup", append(v.backupState(jobs),
			Paragraph(Text("To check the hash chain, the Merkle tree and the balances of a backup on your own machine, run %v. The keyed hashes are checked only if you have the chain’s HMAC key.", Mono("coffer backup verify FILE --policy POLICY"))), Acts{backupAsk()})...),
	)
	return content, err
}

// chainVerdict claims no more than scans have found. A fault outweighs any success.
func chainVerdict(size uint64, scans ...ledger.Scan) (string, HTML) {
	var verified uint64
	for _, scan := range scans {
		if scan.At != 0 && !scan.OK {
			return "The chain is broken at entry " + Number(scan.BrokenAt), Text("%v. The stored history may be damaged or altered. Ask an operator to check each node: stop the node, then run %v.", Fail(Words(scan.Reason)), Mono("coffer verify"))
		}
		verified = max(verified, scan.To)
	}
	switch {
	case size == 0:
		return "The ledger has no entry yet", "The first transaction will create the first entry of the hash chain."
	case verified == 0:
		return "The history is not verified yet", Text("The hash chain has %v.", Count(size, "entry", "entries"))
	case verified < size:
		return "The history is intact up to entry " + Number(verified), Text("%v not verified yet.", Count(size-verified, "newer entry is", "newer entries are"))
	}
	return "The history is intact", "The hash of every entry was recomputed, and each entry links correctly to the previous one."
}

func (v *Visit) scanResult(scan ledger.Scan) HTML {
	switch {
	case scan.At == 0:
		return ""
	case !scan.OK:
		return Fail(Text("Broken at entry %v, found %v", Number(scan.BrokenAt), v.When(scan.Recorded)))
	case scan.Extends:
		return Text("No fault found %v; newer entries up to entry %v were checked %v", v.When(scan.At), Number(scan.To), v.When(scan.Recorded))
	}
	return Text("No fault in %v, %v", Count(scan.To, "entry", "entries"), v.When(scan.At))
}

func (c *Console) verifyChain(v *Visit) (api.Responder, error) {
	by, err := v.requester()
	if err == nil {
		err = c.Node.Verify(v.Call, by)
	}
	if err != nil {
		return v.NotDone("The request to start the verification ended with an error", Path("ledger"), err), nil
	}
	return v.Done(Path("ledger"), "<b>The verification was started.</b> The result will appear on this page and in the audit log."), nil
}

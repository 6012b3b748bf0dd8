package modules_test

import (
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"go.etcd.io/bbolt"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/modules"
	"coffer/store"
)

// fields are the members of a stored row by number.
type fields = map[uint64]any

// doctor changes the rows of a bucket, under checksums that fit, so that only
// what they say is wrong. It returns how many it changed.
func doctor(b *bank.Bank, bucket string, change func(f fields) bool) (changed int) {
	b.Helper()
	b.Edit(func(tx *bbolt.Tx) error {
		encoder, err := cbor.CoreDetEncOptions().EncMode()
		if err != nil {
			return err
		}
		rows, fresh := tx.Bucket([]byte(bucket)), map[string][]byte{}
		err = rows.ForEach(func(key, stored []byte) error {
			f := fields{}
			if err := cbor.Unmarshal(stored[:len(stored)-4], &f); err != nil {
				return err
			}
			if !change(f) {
				return nil
			}
			encoded, err := encoder.Marshal(f)
			fresh[string(key)] = fsmtest.SealRow(bucket, key, encoded)
			return err
		})
		if err != nil {
			return err
		}
		for _, key := range sortedKeys(fresh) {
			changed++
			if err := rows.Put([]byte(key), fresh[key]); err != nil {
				return err
			}
		}
		return nil
	})
	return changed
}

// once changes the first row that fits.
func once(fits func(f fields) bool, field uint64, value any) func(f fields) bool {
	done := false
	return func(f fields) bool {
		if done || !fits(f) {
			return false
		}
		done, f[field] = true, value
		return true
	}
}

func anyRow(fields) bool { return true }

func with(field uint64, value any) func(f fields) bool {
	return func(f fields) bool { return f[field] == value }
}

// Every statement about the whole state must be able to fail, or a verifier
// that relies on it finds nothing.
func TestEveryInvariantFindsWhatItIsFor(t *testing.T) {
	customer := with(2, "customer")
	active := func(f fields) bool { return f[6] == true && f[5] == "active" }
	found := map[string]bool{}
	sound := bank.New(t, fsmtest.Options{Unchecked: true})
	everything(sound)
	sound.CheckInvariants()
	var withLine any // the height of the first transaction on the bakery's bound account, which a statement line has booked
	doctor(&bank.Bank{Machine: sound.Copy(t)}, "book.unstated_starts", func(f fields) bool {
		withLine = f[2]
		return false
	})
	for _, c := range []struct {
		name, bucket string
		change       func(f fields) bool
		want         string
	}{
		{"a role that nobody knows", "access.grants", once(anyRow, 4, "king"), "roles in customers belong to people or to their own keys"},
		{"a session that no logout would find", "sso.tokens", once(func(f fields) bool { return f[3] != nil }, 4, uint64(1)), "sessions of single sign-on end before their tokens are forgotten"},
		{"a customer of two names", "treasury.profiles", once(anyRow, 2, "Other"), "customers are tenants with hot wallets"},
		{"money out of nothing", "ledger.accounts", once(customer, 7, uint64(123_456)), "debits equal credits for each tenant and currency"},
		{"a balance the chain does not know", "ledger.accounts", once(customer, 7, uint64(123_456)), "balances are the sums of the postings in the chain"},
		{"a transfer that only one app has booked", "ledger.accounts", once(with(2, "fees"), 2, "between-apps"), "what apps owe each other adds up to zero"},
		{"a batch that is sent by no upload", "link.batches", once(anyRow, 3, "sending"), "the batches of a link are exported, and have one upload while they are sent"},
		{"a file that no hash would find", "link.files", once(anyRow, 2, "none"), "the files of a link are known by their hashes"},
		{"a gap among events", "history.events", once(anyRow, 10, uint64(2)), "the events of an object follow each other"},
		{"a debit beyond the balance", "ledger.accounts", once(customer, 6, uint64(1<<40)), "no account is overdrawn"},
		{"a closed member who can sign in", "member.accounts", once(with(4, "active"), 4, "closed"), "members stand as their users do"},
		{"a card payment without its lines", "account.transactions", once(func(f fields) bool { return f[12] == "purchase" && f[4] == "PURCHASE" }, 19, uint64(0)), "card payments hold and have posted what they say"},
		{"a lost dispute that keeps its credit", "clearing.disputes", once(anyRow, 12, "LOST"), "disputes have credited what their status says"},
		{"money set aside for nobody", "ledger.accounts", once(customer, 8, uint64(1)), "reserved amounts are the sums of their holds"},
		{"money that nobody has", "ledger.supplies", once(anyRow, 3, uint64(99)), "the money supply is what accounts hold"},
		{"a checkout nobody waits for", "limits.windows", once(anyRow, 3, uint64(99)), "what limits expect is what open checkouts are for"},
		{"a rail that says more than it has", "payment.totals", once(anyRow, 4, uint64(99)), "totals of rails are the sums of their payments"},
		{"a transfer that has come back unnoticed", "payment.payments", once(with(9, uint64(4321)), 5, "returned"), "transactions follow their payments"},
		{"money in escrow that nobody paid", "funds.positions", once(anyRow, 4, uint64(99)), "escrow holds what buyers have in it"},
		{"an address that would be given again", "custody.watches", once(anyRow, 2, 0), "no address lies ahead of its counter"},
		{"a deposit that is gone and credited", "custody.deposits", once(anyRow, 16, 9), "deposits are booked as their chains say"},
		{"a paid withdrawal that is to be sent again", "custody.withdrawals", once(anyRow, 3, "signed"), "withdrawals agree with their events and their money"},
		{"a declined payout that keeps its hold", "funds.transactions", once(with(2, "bank_payout"), 3, "declined"), "transactions agree with holds, suspense and rails"},
		{"a history that ends elsewhere", "ledger.accounts", once(customer, 10, uint64(1)), "balances are the sums of the postings in the chain"},
		{"an owner's history that ends elsewhere", "ledger.owners", once(anyRow, 2, uint64(1)), "balances are the sums of the postings in the chain"},
		{"a name for a wallet", "ledger.accounts", once(with(2, "book"), 2, "customer"), "named accounts are those of the chart"},
		{"a stretch that begins with another balance", "ledger.stretches", once(anyRow, 3, uint64(99)), "the lines of accounts are their entries"},
		{"a day's only stretch that is not its entries", "ledger.days", once(anyRow, 3, []any{fields{1: uint64(20700), 2: uint64(1), 5: uint64(1), 6: uint64(2)}}), "the lines of accounts are their entries"},
		{"a transaction that its journal lacks", "ledger.journal", once(anyRow, 4, make([]byte, 32)), "the lines of accounts are their entries"},
		{"postings that the entry does not have", "book.details", once(func(f fields) bool { return f[1] != nil }, 1, []any{fields{2: uint64(1), 3: uint64(9)}}), "the transactions of ledgers are their entries"},
		{"a transaction that its ledger does not list", "book.pages", once(with(1, "bakery"), 4, make([]byte, 32)), "the transactions of ledgers are their entries"},
		{"a booked line that is listed as waiting", "book.lines", once(anyRow, 4, fields{1: "waiting"}), "the lines of a ledger's bank are listed in their state"},
		{"a line of another amount than its transaction", "payment.lines", once(with(1, "bakery"), 7, uint64(9)), "the transaction of a line moves the bound account by its amount"},
		{"a transaction with a line that is listed as unstated", "book.unstated", once(anyRow, 3, withLine), "a transaction that is listed as unstated has no line and no reversal"},
		{"a payout under way without its hold", "payment.payments", once(with(16, "cancelled"), 5, "submitted"), "the hold of a payout ends with it"},
		{"recalled money that is free again", "ledger.accounts", once(with(16, uint64(2)), 16, uint64(1)), "what accounts have as recalled is what waiting recalls withhold"},
		{"a reversal by another entry", "book.reversals", once(anyRow, 2, uint64(1)), "the transactions of ledgers are their entries"},
		{"a refund that leaves too much", "book.refunds", once(anyRow, 5, []any{uint64(99)}), "refunds are listed with their originals"},
		{"a back-dated entry of another day", "ledger.backdated", once(anyRow, 3, uint64(1)), "back-dated entries are indexed"},
		{"a reference of another entry", "book.references", once(with(4, nil), 3, uint64(1)), "references lead to what has them"},
		{"a stop without a party", "ledger.accounts", once(with(11, "screened"), 9, uint64(1|64)), "an account is stopped while one of its parties is not clear"},
		{"a day with more turnover than lines", "ledger.turnovers", once(anyRow, 4, uint64(1)<<50), "the lines of accounts are their entries"},
		{"closing balances that the lines do not give", "book.balance_blocks", once(anyRow, 5, make([]byte, 32)), "closed periods have the balances of their closing"},
		{"a closing with another root than its entry", "book.periods", once(anyRow, 8, make([]byte, 32)), "closed periods have the balances of their closing"},
		{"a closed period that is open again", "ledger.locks", once(anyRow, 2, uint64(1)), "closed periods have the balances of their closing"},
		{"a count too many", "ledger.counts", once(anyRow, 3, uint64(99)), "entries are counted by hour and module"},
		{"a kind's count too many", "ledger.kinds", once(anyRow, 3, uint64(99)), "entries are counted by hour and module"},
		{"a user too many", "identity.census", once(anyRow, 1, uint64(99)), "the census counts the active users"},
		{"a deleted user with an e-mail", "identity.users", once(with(3, "ann@example.org"), 7, uint64(5)), "the census counts the active users"},
		{"a session of nobody", "identity.sessions", once(anyRow, 2, "usr_0"), "sessions belong to users"},
		{"a holder who is deleted alone", "holder.holders", once(anyRow, 11, uint64(5)), "holders are users of their apps"},
		{"a role that does not exist", "identity.grants", once(anyRow, 2, "root"), "roles belong to users"},
		{"refresh tokens of nobody", "client.logins", once(anyRow, 1, "cid_0"), "refresh tokens belong to credentials"},
		{"a key of nobody", "identity.keys", once(anyRow, 3, "usr_0"), "API keys belong to tenants and their users"},
		{"a second factor of nobody", "identity.second_factors", once(anyRow, 1, "usr_0"), "second factors belong to users"},
		{"a mail too many", "outbox.postbox", once(anyRow, 1, uint64(99)), "waiting mails are counted"},
		{"a notice too many", "outbox.inboxes", once(anyRow, 3, uint64(99)), "unread notices are counted"},
		{"a data key of nobody", "identity.data_keys", once(with(2, nil), 2, "usr_0"), "data keys belong to users and versions"},
		{"a data key too many", "identity.key_versions", once(anyRow, 4, uint64(99)), "data keys belong to users and versions"},
		{"a trail too long", "identity.trails", once(anyRow, 4, uint64(99)), "audit trails are whole"},
		{"a trail of somebody else", "identity.trails", once(func(f fields) bool { return f[1] == "auth" && f[3] != uint64(1) }, 3, uint64(1)), "audit trails are whole"},
		{"a window too large", "limits.windows", once(anyRow, 2, uint64(1)), "deposit windows add up"},
		{"a month with a day out of place", "limits.volumes", once(func(f fields) bool { return f[4] != nil }, 5, []any{fields{1: uint64(9)}, fields{1: uint64(9)}}), "days of a month ascend"},
		{"a delivery to nobody", "outbox.deliveries", once(anyRow, 3, "whs_0"), "deliveries belong to subscriptions and letters"},
		{"a letter that nobody gets", "outbox.letters", once(anyRow, 4, uint64(9)), "deliveries belong to subscriptions and letters"},
		{"a queue that nobody looks at", "outbox.subscriptions", once(anyRow, 13, uint64(5)), "queues know their next delivery"},
		{"a delivery too many", "outbox.counts", once(anyRow, 3, uint64(99)), "subscriptions and deliveries are counted"},
		{"a line that stands still", "outbox.deliveries", once(func(row fields) bool { return row[4] == "01b" }, 12, "usr_2"), "the first delivery of a line is due"},
		{"a letter in no list", "outbox.archive", once(anyRow, 4, "ping"), "archived letters are listed"},
		{"a backlog too long", "outbox.backlogs", once(anyRow, 2, uint64(99)), "what waits for a subscription is counted"},
		{"a retry too many", "webhook.progress", once(anyRow, 4, uint64(99)), "the retries of a webhook lie apart, before its position"},
		{"a day on which nothing was told", "outbox.days", once(anyRow, 3, uint64(0)), "deliveries are counted by day"},
		{"a user who is verified without a case", "kyc.standings", once(with(4, "rejected"), 4, "verified"), "users stand as their latest case says"},
		{"a second published version", "content.versions", once(with(3, "superseded"), 3, "published"), "readers see the approved version that the events of a document lead to"},
		{"a text that was changed afterwards", "content.contents", once(anyRow, 2, fields{1: "Other terms"}), "versions say what was saved"},
		{"an entry that nobody wrote", "ticket.tickets", once(anyRow, 14, uint64(9)), "tickets agree with their threads, clocks and events"},
		{"a report that stands beside its successor", "compliance.reports", once(with(2, "superseded"), 2, "draft"), "superseded reports and their successors name each other"},
		{"a version that nobody wrote", "compliance.transfers", once(anyRow, 6, uint64(9)), "Travel Rule transfers are complete, with an event for each version"},
		{"a document that is evidence", "file.files", once(with(11, nil), 4, "evidence"), "the files of cases are kept"},
		{"a file of nobody", "file.files", once(anyRow, 3, "usr_0"), "kept files are whole, and their owners have keys"},
		{"a chunk that is cut", "file.chunks", once(anyRow, 3, []byte{1}), "chunks add up to their files"},
		{"a score out of nothing", "reputation.scores", once(anyRow, 2, uint64(9999)), "scores are the sums of their events"},
		{"a shown score out of nothing", "reputation.scores", once(anyRow, 8, fields{1: uint64(77), 2: uint64(1), 3: uint64(1), 4: uint64(1)}), "scores that everybody sees are those of an event"},
		{"totals out of nothing", "reputation.totals", once(anyRow, 3, uint64(9999)), "totals are the sums of all scores"},
		{"a wallet with another owner", "wallet.wallets", once(anyRow, 2, "usr_0"), "wallets and accounts belong together"},
		{"a closed wallet with money", "wallet.wallets", once(active, 5, "closed"), "wallets and accounts belong together"},
		{"a wallet too many", "wallet.stats", once(anyRow, 2, uint64(99)), "wallet statistics count the wallets"},
		{"a decision of nobody", "approval.wishes", once(with(3, "approved"), 9, ""), "decisions name who has made them"},
		{"a block without its case", "screening.cases", once(with(3, "blocked"), 3, "released"), "a subject that is not clear has a case that says so"},
		{"a payout with another amount", "payment.payments", once(with(5, "submitted"), 9, uint64(1)), "what is on its way out is the sum of open payouts"},
		{"a fee of Stripe that nobody has booked", "payment.provider_entries", once(anyRow, 4, uint64(99)), "the accounts of Stripe hold what its entries say"},
		{"a line that is nowhere", "payment.lines", once(anyRow, 3, "elsewhere"), "each line of a statement is booked, waits or was dealt with"},
		{"a payout nobody counts", "payment.payout_sums", once(anyRow, 3, uint64(99)), "payouts are counted by state"},
		{"a charge too many", "card.stats", once(anyRow, 8, uint64(99)), "cards and their charges are counted"},
		{"a card that has paid too much", "card.usages", once(anyRow, 2, []any{fields{2: uint64(9999)}}), "no card has paid more than its limits"},
		{"a refund that nobody counts", "wallet.given_back", once(anyRow, 2, uint64(1)), "no refund exceeds what was paid"},
		{"a request too many", "wallet.request_counts", once(anyRow, 2, uint64(99)), "payment requests are counted"},
		{"a campaign that says more than it has", "donation.campaigns", once(with(4, "closed"), 9, uint64(99)), "treasuries hold what was given and neither paid out nor back"},
		{"a pool that says more than it has", "donation.pools", once(anyRow, 6, uint64(99)), "pools hold what they have not added to donations"},
		{"a donor too many", "donation.tallies", once(with(1, "donors"), 3, uint64(99)), "campaigns, donors and sums are counted"},
		{"a proposal too many", "governance.lengths", once(anyRow, 2, uint64(99)), "proposals are on their lists"},
		{"a ballot that says something else", "governance.ballots", once(anyRow, 5, []byte{0}), "results follow from the ballots"},
		{"a voter too many", "governance.stats", once(anyRow, 3, uint64(99)), "votes and voters are counted"},
		{"a pending user too many", "identity.status_counts", once(anyRow, 3, uint64(99)), "enrolled users are counted by status"},
		{"a hold that the ledger does not know", "account.transactions", once(anyRow, 17, uint64(99)), "held and available are what is posted"},
		{"a day that begins elsewhere", "account.days", once(anyRow, 3, uint64(99)), "settlement days add up their lines"},
		{"a line of nothing", "wallet.lines", once(anyRow, 3, "tx_0"), "lines are numbered without a gap"},
		{"an issued card too many", "issuing.stocks", once(anyRow, 2, uint64(99)), "issued cards are counted"},
		{"a stolen card that pays", "issuing.cards", once(with(15, "ACTIVE"), 20, "STOLEN"), "an active card is unreported, and the only one of its number"},
		{"a line too many", "wallet.line_counts", once(anyRow, 2, uint64(99)), "lines are numbered without a gap"},
		{"a statement with another balance", "wallet.lines", once(with(4, uint64(900_000)), 4, uint64(1)), "statements add up to settlement balances"},
		{"tokens that no transaction has brought", "hotwallet.sums", once(anyRow, 2, "77"), "sums of tokens are those of their transactions"},
		{"a payout that the ledger has and its row has not", "hotwallet.transactions", once(with(17, "21"), 19, uint64(0)), "the ledger has the tokens that have settled"},
		{"a payout that has settled too soon", "hotwallet.slots", once(anyRow, 9, false), "a payout has one nonce that can pay it, and is held until that is final"},
		{"a contract that was never paid out", "escrow.contracts", once(with(2, "resolved"), 2, "funded"), "escrow holds the money of funded contracts"},
		{"a release that nobody has asked for", "escrow.contracts", once(with(2, "cancelled"), 2, "released"), "contracts stand where their events lead"},
		{"a trade of somebody else", "exchange.trades", once(anyRow, 2, "aevion"), "accounts of exchanges hold what trades have left"},
		{"a checkpoint of another tree", "checkpoint.notes", once(anyRow, 3, make([]byte, 32)), "the tree extends the latest checkpoint"},
		{"a token for ever", "system.tokens", once(anyRow, 3, uint64(1)<<62), "join tokens expire"},
		{"a record of another command", "system.audit", once(with(5, "system.create_token/1"), 5, "system.assert/1"), "the audit of operators is a chain"},
		{"a record of somebody else", "system.audit", once(anyRow, 3, fields{1: uint64(4), 2: "eve"}), "the audit of operators is a chain"},
		{"a last record that is gone", "system.audit_end", once(anyRow, 1, uint64(99)), "the audit of operators is a chain"},
		{"an alarm nobody counts", "system.freeze", once(anyRow, 1, uint64(0)), "the freeze counts the alarms"},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := &bank.Bank{Machine: sound.Copy(t)}
			if n := doctor(b, c.bucket, c.change); n != 1 {
				t.Fatalf("%d rows were changed", n)
			}
			b.Read(func(v *store.View) {
				broken := strings.Join(fsmtest.Broken(v, modules.All()), "\n")
				if !strings.Contains(broken, c.want) {
					t.Errorf("what is found is %q", broken)
				}
			})
			found[c.want] = true
		})
	}
	for _, module := range fsm.WithSystem(modules.All()) {
		for _, invariant := range module.Invariants {
			if !found[invariant.Name] && invariant.Name != onePrimary && module.Name != "archive" { // Its own test has the files for that.
				t.Errorf("nothing shows that %q can fail", invariant.Name)
			}
		}
	}
}

// onePrimary reads an index, which has rows of its own to damage.
const onePrimary = "one primary wallet per user and currency"

func TestAUserWithoutAPrimaryWalletIsFound(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	everything(b)
	b.Edit(func(tx *bbolt.Tx) error {
		index := tx.Bucket([]byte("wallet.wallets/primary"))
		var keys [][]byte
		err := index.ForEach(func(key, _ []byte) error {
			keys = append(keys, append([]byte(nil), key...))
			return nil
		})
		for _, key := range keys {
			if err := index.Delete(key); err != nil {
				return err
			}
		}
		return err
	})
	b.Read(func(v *store.View) {
		if broken := strings.Join(fsmtest.Broken(v, modules.All()), "\n"); !strings.Contains(broken, onePrimary) {
			t.Errorf("what is found is %q", broken)
		}
	})
}

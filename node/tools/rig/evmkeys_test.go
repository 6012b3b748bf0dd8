//go:build linux

package rig

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/http/service/evm/gethtest"
)

// spendElsewhere pays out of the hot wallet with nothing but the master secret and the contract's formula.
func (b *business) spendElsewhere(to, amount string) (hash string) {
	secret, err := hex.DecodeString(chainKey)
	check(b, err)
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte("coffer/custody/1\n" + b.id + "\nhot/0"))
	b.owe(to, amount)
	return b.chain.Spend(mac.Sum(nil), b.chain.Nonce(b.hot), to, amount)
}

// useKeyElsewhere takes a free nonce, and then that of a signed payout.
func useKeyElsewhere(b *business, _ int) {
	b.booked("DEBIT", b.spendElsewhere(gethtest.NewAddress(), "3"))
	b.awaitPause("FOREIGN_TRANSACTION")
	tx := b.heldBack("PAUSED")
	b.resume()
	b.paid(tx)

	tx, _ = b.stuck()
	b.booked("DEBIT", b.spendElsewhere(gethtest.NewAddress(), "3"))
	b.awaitPause("FOREIGN_TRANSACTION")
	b.rpc.Heal()
	b.becomes(tx, "CANCELLED")
	b.resume()
	b.paid(b.pay("1"))
}

func TestEVMStarts(t *testing.T) {
	t.Parallel()
	p := newPlatform(t, gethtest.Start(t), 1)
	p.run(t, "restored_backup", func(t *testing.T) { p.register(t, p.chain).funded().endure(1, 20, restoreBackup) })
	p.run(t, "wrong_secret", func(t *testing.T) { p.register(t, p.chain).funded().endure(1, 10, startWithWrongSecret) })
	p.run(t, "rpc_resolves_to_a_private_address", p.refusePrivateAddresses)
	p.finish()
}

// restoreBackup loses the payment of three payouts: the backup has one as signed, one
// as approved, and one not at all.
func restoreBackup(b *business, round int) {
	n, path, user := b.platform.Nodes[0], filepath.Join(b.TempDir(), "backup"), fmt.Sprint("newcomer", round)
	signed, _ := b.stuck()
	b.rpc.Inject(always(gethtest.Answer{}), gethtest.Broadcast, "eth_estimateGas")
	approved := b.pay("2")
	mustRun(b, "backup", "create", "--data-dir", n.Dir, "--unencrypted", path)
	b.rpc.Heal()
	signed, approved = b.paid(signed), b.paid(approved)
	forgotten, address := b.paid(b.pay("3")), b.provision(user)

	n.Kill()
	check(b, os.RemoveAll(n.Dir))
	mustRun(b, "backup", "restore", "--take-over", "--data-dir", n.Dir, path)
	n.Port, n.known = "", ""
	n.Start()
	repeated := resultOf[chainTransaction](b.T, b.withdraw(forgotten.To, "3", ""))
	b.awaitPause("RESTORED")
	b.equal("the address of a forgotten user", b.provision(user), address)
	fresh := b.heldBack("PAUSED")
	b.resume()
	b.paid(fresh)
	b.equal("the signed payout", b.becomes(signed, "COMPLETED").TxHash, signed.TxHash)
	for hash, tx := range map[string]chainTransaction{approved.TxHash: approved, forgotten.TxHash: repeated} {
		b.booked("DEBIT", hash)
		b.equal("the remark names "+hash, strings.Contains(b.becomes(tx, "WAITING_APPROVAL").Remark, hash), true)
		b.says(b.decide(b.platform.ada, tx, false), "Withdraw rejected")
	}
}

// startWithWrongSecret signs nothing until the right one stands behind it.
func startWithWrongSecret(b *business, round int) {
	n, wrong := b.platform.Nodes[0], fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, round)))
	b.platform.restart("COFFER_CHAIN_KEY=" + wrong)
	b.await("the log names the variable", func() bool { return strings.Contains(n.run.log.String(), "COFFER_CHAIN_KEY") })
	b.await("the status says so", func() bool { return b.has("KEYS_MISSING") })
	tx := b.pay("1")
	b.chain.Mine(1)
	b.awaitHead()
	b.unsigned(tx)
	b.equal("the log holds the secret", strings.Contains(n.run.log.String(), wrong), false)
	b.platform.restart("COFFER_CHAIN_KEY=" + wrong + "," + chainKey)
	b.paid(tx)
	b.await("the problem ends", func() bool { return !b.has("KEYS_MISSING") })
}

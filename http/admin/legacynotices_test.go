package admin

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/sso"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/settings"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

// What a plan says about one kind of notice.
const (
	isAbsent       = "absent"
	needsAttention = "attention"
	isObstacle     = "obstacle"
)

// wantNotice checks where a plan has a kind of notice, and that its advice has some words.
func wantNotice(b *bank.Bank, plan UpgradePlan, name, want string, words ...string) {
	b.Helper()
	got, advice := isAbsent, ""
	for kind, notices := range map[string][]Notice{needsAttention: plan.Attention, isObstacle: plan.Obstacles} {
		if at := slices.IndexFunc(notices, func(n Notice) bool { return n.Name == name }); at >= 0 {
			got, advice = kind, notices[at].Advice()
		}
	}
	if got != want || slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(advice, w) }) {
		b.Errorf("%s is %s, want %s with %q: %s", name, got, want, words, advice)
	}
}

func restore(b *bank.Bank) {
	b.AsNode(func() { fsmtest.Must(b.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2}) })
	b.Advance(store.Second)
}

func grantRole(b *bank.Bank, who fsm.Actor, role string) {
	bank.By(b, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}, Role: role})
}

type bankReader struct{ *bank.Bank }

func (r bankReader) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	r.Bank.Read(func(v *store.View) { err = read(v) })
	return err
}

// personalKeys gives an installation its first data key, and returns it with the opener.
func personalKeys(t *testing.T, b *bank.Bank) (*personal.Keys, *secret.Key) {
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	given, err := secret.NewDataKeys("the-data-key-of-the-upgrade-tests!")
	check(err)
	keys, err := personal.New(personal.Options{Given: given, Reader: bankReader{b}})
	check(err)
	first, err := keys.First()
	check(err)
	b.AsNode(func() { fsmtest.Must(b.Machine, identity.UseKeyVersion, first) })
	key, err := keys.Of(t.Context(), "")
	check(err)
	return keys, key
}

func TestAPayoutWithoutAnAddressIsAnObstacleUntilItIsExported(t *testing.T) {
	p := bank.New(t, fsmtest.Options{Version: 2}).NewPartner().OnBankRail()
	p.Set("QASH_BANK_ACCOUNT", "Qash SAS;DE89370400440532013000;COBADEFFXXX")
	p.Book(payment.Funded, 10_000, "seed")
	p.Deposit(p.Pesos, 10_000)
	keys, key := personalKeys(t, p.Bank)
	order := bank.Payout(400, "rent")
	order.Payout.Destination = personal.SealValue(key, payment.BankAccount{Owner: "Ann Example", Number: "GB29NWBK60161331926819"})
	payout := fsmtest.Must(p.Machine, payment.OrderPayout, order)
	planNow := func() (plan UpgradePlan) {
		p.Read(func(v *store.View) { plan = PlanUpgrade(v, keys) })
		return plan
	}
	wantNotice(p.Bank, planNow(), "stranded-payouts", isObstacle, string(payout.ID), "Start the old program", StrandPayoutsFlag)
	finalizeTo(p.Bank, fsm.OldestServed)
	wantNotice(p.Bank, planNow(), "stranded-payouts", isObstacle, "or reject them. To finalize despite")
	bank.By(p.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: identity.Qash, Only: []store.ID{payout.ID}})
	wantNotice(p.Bank, planNow(), "stranded-payouts", isAbsent)
	wantNotice(p.Bank, planNow(), "payout-addresses", needsAttention)
}

// signIn lets one person sign in at the identity provider with a role in a tenant.
func signIn(b *bank.Bank, tenant, role string, hasFactor bool) {
	arrival := sso.Arrival{Person: store.Bytes16{1}, Assurance: identity.Assurance{Factor: hasFactor, At: b.Clock}}
	copy(arrival.Token[:], fmt.Sprint(len(b.History())))
	arrival.Links = []identity.Link{{Tenant: tenant, Roles: []string{role}}}
	bank.By(b, fsm.Actor{Tenant: identity.AEVION}, sso.SignIn, arrival)
}

func TestSingleSignOnIsAnObstacleWhileOneCodeCountsAsTwoFactors(t *testing.T) {
	b := beganAt(t, 2)
	goLive(b)
	wantNotice(b, planOf(b), "single-sign-on", isAbsent)
	signIn(b, identity.AEVION, identity.MoneyAdmin, true)
	wantNotice(b, planOf(b), "single-sign-on", isObstacle, "1 member of staff", AcceptLockoutsFlag)
	b.Set(settings.RequireFactor.Name, "0")
	wantNotice(b, planOf(b), "single-sign-on", isAbsent)
	b.Set(settings.RequireFactor.Name, "1")
	b.Set(settings.LegacySSOTwoFactors.Name, "1")
	wantNotice(b, planOf(b), "single-sign-on", isAbsent)
}

func TestSingleSignOnAtMyPayVerseIsAnObstacleUntilTheProviderHasReportedTwoFactors(t *testing.T) {
	b := beganAt(t, 1)
	goLive(b)
	b.Set(settings.LegacySSOTwoFactors.Name, "1")
	signIn(b, identity.MyPayVerse, identity.Admin, false)
	wantNotice(b, planOf(b), "single-sign-on", isObstacle)
	signIn(b, identity.MyPayVerse, identity.Admin, true)
	wantNotice(b, planOf(b), "single-sign-on", isAbsent)
}

func TestALockoutOnlyNeedsAttentionInASandbox(t *testing.T) {
	b := beganAt(t, 2)
	goLive(b)
	b.Set(settings.Sandbox.Name, "1")
	signIn(b, identity.AEVION, identity.MoneyAdmin, true)
	wantNotice(b, planOf(b), "single-sign-on", needsAttention)
}

func TestVaultsPaysFirstCredentialIsAnObstacleWhileNoOtherCanSpend(t *testing.T) {
	b := beganAt(t, 5)
	app := b.NewApp()
	goLive(b)
	var second uint64
	b.Read(func(v *store.View) { second = client.Credentials(v, string(app.Tenant.ID))[0].Number })
	fsmtest.Must(b.Machine, client.DeleteCredential, client.Deletion{Number: second})
	wantNotice(b, planOf(b), "first-credential", needsAttention)
	b.Holder("lina")
	fsmtest.Must(b.Machine, client.CreateCredential, identity.NewKey{Hash: "reader", Scopes: []string{"read"}})
	wantNotice(b, planOf(b), "first-credential", isObstacle, "POST /as/api/v1/credentials", AcceptLockoutsFlag)
	fsmtest.Must(b.Machine, client.CreateCredential, identity.NewKey{Hash: "back end", Scopes: []string{"issuing"}})
	wantNotice(b, planOf(b), "first-credential", needsAttention)
	b.Set(settings.LegacyGuardLevel.Name, "6")
	wantNotice(b, planOf(b), "first-credential", isAbsent)
}

func TestAnAPIWithoutStaffInTheConsoleNeedsAttention(t *testing.T) {
	b := beganAt(t, 5)
	b.NewPartner()
	b.NewApp()
	cora := b.Register("cora@example.org")
	goLive(b)
	for name, role := range map[string]string{"qash-staff": identity.QashOperator, "vaultspay-staff": identity.CardStaff} {
		wantNotice(b, planOf(b), name, needsAttention, "--role "+role)
		grantRole(b, cora, role)
		wantNotice(b, planOf(b), name, isAbsent)
	}
}

func TestPeopleOfMyPayVerseWithoutASecondFactorAreCounted(t *testing.T) {
	f := beganAt(t, 1).NewFirm(true)
	f.Hires("olga", access.Owner)
	f.Hires("vera", access.Viewer)
	goLive(f.Bank)
	wantNotice(f.Bank, planOf(f.Bank), "second-factor", needsAttention, "2 have no second factor")
	fsmtest.Must(f.Machine, identity.OfferFactor, identity.NewFactor{Version: 1, Secret: "sealed"})
	fsmtest.Must(f.Machine, identity.ConfirmFactor, identity.Confirmation{Secret: "sealed", Code: identity.Code{Step: 1}})
	wantNotice(f.Bank, planOf(f.Bank), "second-factor", needsAttention, "1 has no second factor")
	f.Set(settings.MyPayVerseMFA.Name, "0")
	wantNotice(f.Bank, planOf(f.Bank), "second-factor", isAbsent)
}

func TestGrantsOfMyPayVerseThatOnePersonMadeNeedAttention(t *testing.T) {
	b := beganAt(t, 1)
	b.NewFirm(true)
	goLive(b)
	wantNotice(b, planOf(b), "unconfirmed-grants", needsAttention, "first owner", "one owner made alone")
	b.Set(settings.LegacyGuardLevel.Name, "6")
	wantNotice(b, planOf(b), "unconfirmed-grants", needsAttention, "approver. Let a second owner")
	b.Set(settings.MyPayVerseIndependent.Name, "1")
	wantNotice(b, planOf(b), "unconfirmed-grants", isAbsent)
}

func TestALoneAdministratorNeedsAttention(t *testing.T) {
	for tenant, appoint := range map[string]func(b *bank.Bank, name string){
		identity.VirtuOZ:    func(b *bank.Bank, name string) { b.Staff(name, identity.Admin) },
		identity.MyPayVerse: func(b *bank.Bank, _ string) { b.NewFirm(true) },
	} {
		t.Run(tenant, func(t *testing.T) {
			b := beganAt(t, 1)
			b.EnterProduction()
			appoint(b, "ada")
			wantNotice(b, planOf(b), "lone-administrator", needsAttention, "--tenant "+tenant+" --role admin")
			appoint(b, "ben")
			wantNotice(b, planOf(b), "lone-administrator", isAbsent)
		})
	}
}

// These keys are of the first test vector of BIP 32, at the paths m and m/0'/1/2'.
const (
	masterKey  = "xpub661MyMwAqRbcFtXgS5sYJABqqG9YLmC4Q1Rdap9gSE8NqtwybGhePY2gZ29ESFjqJoCu1Rupje8YtGqsefD265TMg7usUDFdp6W1EGMcet8"
	accountKey = "xpub6D4BDPcP2GT577Vvch3R8wDkScZWzQzMMUm3PWbmWvVJrZwQY4VUNgqFJPMM3No2dFDFGTsxxpG5uJh7n7epu4trkrX7x7DogT5Uv6fcLW5"
)

func TestAnExtendedKeyOfTheWrongDepthNeedsAttention(t *testing.T) {
	b := beganAt(t, 1)
	b.Set(settings.BitcoinKey.Name, masterKey)
	wantNotice(b, planOf(b), "key-depth", needsAttention, "coffer settings set VIRTUOZ_XPUB_BITCOIN KEY")
	b.Set(settings.BitcoinKey.Name, accountKey)
	wantNotice(b, planOf(b), "key-depth", isAbsent)
}

func TestAnEarlierRestoreWithoutABranchNeedsAttention(t *testing.T) {
	b := beganAt(t, 1)
	b.Set(settings.BitcoinKey.Name, accountKey)
	wantNotice(b, planOf(b), "address-branch", isAbsent)
	restore(b)
	wantNotice(b, planOf(b), "address-branch", needsAttention, "on bitcoin come")
	b.Set(settings.LegacyBranchAfterRestore.Name, "1")
	bank.By(b, b.Customer("ann"), custody.Allocate, custody.Allocation{Network: "bitcoin", Asset: "BTC"})
	b.Set(settings.LegacyBranchAfterRestore.Name, "0")
	wantNotice(b, planOf(b), "address-branch", isAbsent)
}

func TestAnEarlierRestoreThatNobodyHasResumedNeedsAttention(t *testing.T) {
	b := beganAt(t, 1)
	b.Set(settings.BankAccount.Name, "Example Ltd;DE89370400440532013000;COBADEFFXXX")
	wantNotice(b, planOf(b), "exports-pause", isAbsent)
	restore(b)
	wantNotice(b, planOf(b), "exports-pause", needsAttention, "coffer payment resume --ledger aevion")
	bank.By(b, bank.Root, payment.ResumeExports, payment.Resume{Tenant: identity.AEVION, Epoch: 2})
	wantNotice(b, planOf(b), "exports-pause", isAbsent)
}

func TestImportsUnderDualControlNeedAttention(t *testing.T) {
	for began, want := range map[uint32]string{3: needsAttention, 4: isAbsent} {
		b := beganAt(t, began)
		wantNotice(b, planOf(b), "imports-take-two", isAbsent)
		b.SwitchDualControlOn()
		wantNotice(b, planOf(b), "imports-take-two", want)
	}
}

func TestAKeyThatBooksLinesWithoutTheScopeWriteNeedsAttention(t *testing.T) {
	b := beganAt(t, 3)
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Asset, "EUR", 0, "cash")
	bank.By(b, bank.Root, book.Bind, bank.Binding("shop"))
	wantNotice(b, planOf(b), "keys-without-write", isAbsent)
	bank.By(b, bank.Root, book.IssueKey, book.KeyOrder{Ledger: "shop", Key: identity.NewKey{Prefix: "key", Scopes: []string{book.BookLines}, Hash: "lines"}})
	wantNotice(b, planOf(b), "keys-without-write", needsAttention, "of shop has")
}

func TestAnExportWithoutAPauseWarnsUntilTheRestoreIsResumed(t *testing.T) {
	b := beganAt(t, 1)
	restore(b)
	warning := func() (text string) {
		b.Read(func(v *store.View) { text = restoreWarning(v, identity.AEVION, nil) })
		return text
	}
	b.Equal(strings.HasSuffix(warning(), "finalize-upgrade, exports pause after a restore instead."), true)
	finalizeTo(b, fsm.NewestVersion)
	bank.By(b, bank.Root, payment.ResumeExports, payment.Resume{Tenant: identity.AEVION, Epoch: 2})
	b.Equal(warning(), "")
}

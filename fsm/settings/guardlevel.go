package settings

import (
	"strconv"

	"coffer/store"
)

// Each guard level has the number of the state-machine version that introduces its guards.
const (
	minGuardLevel = 4
	// MaxGuardLevel turns on all guards that this program knows. A new ledger starts at this level.
	MaxGuardLevel = 6
)

// GuardLevel is the single setting that turns on the guards, which refuse what an earlier release allowed. An upgraded
// ledger keeps its level until an operator raises it, so that its client programs keep working.
var GuardLevel = declareGuardLevel()

func declareGuardLevel() Int {
	const doc = "switches on the safety checks that newer releases have added: 4 means none of them, 5 means those of release 0.5, and 6 also those of release 0.6"
	level := Since(5, integer("COFFER_GUARD_LEVEL", minGuardLevel, minGuardLevel, MaxGuardLevel, doc))
	// While version 5 is in force, nodes of release 0.5 may apply the same log. So every node must refuse an invalid value
	// with exactly the message of that release, which knows only the levels 4 and 5.
	level.checkFirst = wholeNumber(minGuardLevel, 5)
	level.widenedIn = 6
	DefaultForNewLedgers(5, "5", "5", level)
	DefaultForNewLedgers(6, "6", "6", level)
	return level
}

// Guard is a check that closes a loophole of an earlier release. It applies while GuardLevel is at least Level.
type Guard struct {
	Level int64
	// Hole says in a clause what is possible without the guard. Operators read it in docs/reference/guard-levels.md.
	Hole string
	// StaffOf is set if the guard keeps one employee from taking money, and names the API. coffer status lists these holes.
	StaffOf string
}

// On reports whether the guard applies. A level cannot be set before the version with its number is in force, so a handler
// that calls On need not check the version as well.
func (g Guard) On(r store.Reader) bool { return GuardLevel.Of(r) >= g.Level }

// InProduction is like On, but is false in development mode, where one developer plays all roles.
func (g Guard) InProduction(r store.Reader) bool { return g.On(r) && Mode.Of(r) != Development }

// The guards of level 5.
var (
	MembersTakeTwo = Guard{Level: 5, Hole: "despite dual control, one operator alone can add a node, or demote all voting nodes but one"}
	EventIDsExist  = Guard{Level: 5, Hole: "an application that lists the events after one that a restore has lost gets no error, and so does not notice the loss"}
	StatusFails    = Guard{Level: 5, Hole: "coffer status reports success (exit code 0) despite a problem, if that problem raises no alarm"}

	PayoutsCountOnce   = Guard{Level: 5, Hole: "a statement line can debit or refund the same payout a second time"}
	RecallsWithhold    = Guard{Level: 5, Hole: "money that the bank has recalled can be spent until the recall is booked"}
	RevivedPayoutsWait = Guard{Level: 5, Hole: "after a restore, a payout is sent to the bank although it was cancelled after the backup"}

	ApprovalsBind    = Guard{Level: 5, Hole: "an operator or an application can approve a request although its approval preview has changed since it was made"}
	StaffFreezesHold = Guard{Level: 5, Hole: "a ledger's API key can unfreeze an account that staff have frozen"}
	AddressesTakeTwo = Guard{Level: 5, Hole: "despite dual control, one operator alone can replace the address of a payee"}

	FreezesHoldUnclaimed = Guard{Level: 5, Hole: "unclaimed money can be paid out of a wallet that staff have frozen"}
	TravelRuleScreened   = Guard{Level: 5, Hole: "a Travel Rule record can name a person on a sanctions list without opening a screening case"}

	UnclaimedTokensTakeTwo = Guard{Level: 5, Hole: "one administrator of MyPayVerse can pay out the tokens of a customer whose users are all suspended, deleted or removed"}
	RestoresHoldUnclaimed  = Guard{Level: 5, Hole: "after a restore, AEVION's API can pay out unclaimed money a second time"}
)

// The guards of level 6.
var (
	OwnMoneyCoversPayouts   = Guard{Level: 6, Hole: "a payout that overdraws a revenue or equity account is sent to the bank without an approval"}
	CapBoundsAllPayments    = Guard{Level: 6, Hole: "a customer of AEVION can exceed the limit per payment by paying with a virtual card or a donation"}
	EntriesCountOnce        = Guard{Level: 6, Hole: "a deposit can be credited twice, by its statement line and by a ledger's own posting or a later manual entry"}
	UnmarkedRecallsWithhold = Guard{Level: 6, Hole: "a credit can be spent although the bank has recalled it with a debit that is not marked as a reversal"}
	ExchangesAreWhole       = Guard{Level: 6, Hole: "the field upTo, which lets a transfer move less than its amount, can reduce one side of a currency exchange while the other side is booked in full"}
	AmountsAreNotNull       = Guard{Level: 6, Hole: "a request with the amount null refunds or captures the full amount"}

	PartnerKeysTakeTwo    = Guard{Level: 6, StaffOf: "qash", Hole: "one member of Qash's staff can issue a key for a partner, and pay out its users' money with that key"}
	CredentialsTakeTwo    = Guard{Level: 6, StaffOf: "vaultspay", Hole: "one VaultsPay credential can create money and send it away, with credentials that it has issued itself"}
	AdministratorsTakeTwo = Guard{Level: 6, StaffOf: "mypayverse", Hole: "one administrator of MyPayVerse can pay out a customer's tokens, alone or through accounts and keys that they have let in"}
	StaffRolesTakeTwo     = Guard{Level: 6, StaffOf: "virtuoz", Hole: "the only administrator of VirtuOZ can give staff roles to accounts of their own, and so approve their own entries"}
	DisputesTakeTwo       = Guard{Level: 6, StaffOf: "virtuoz", Hole: "one officer of VirtuOZ can give the money of a small contract to either party"}
	WriteOffsTakeTwo      = Guard{Level: 6, StaffOf: "virtuoz", Hole: "one member of VirtuOZ's staff can end a debt to customers, by reversing a deposit or by marking a payout as paid"}
)

// Guards lists every Guard of this program.
func Guards() []Guard {
	return []Guard{
		EventIDsExist,
		MembersTakeTwo, StatusFails, PayoutsCountOnce, RecallsWithhold, RevivedPayoutsWait, ApprovalsBind, StaffFreezesHold, AddressesTakeTwo,
		FreezesHoldUnclaimed, UnclaimedTokensTakeTwo, TravelRuleScreened, RestoresHoldUnclaimed,
		OwnMoneyCoversPayouts, CapBoundsAllPayments, EntriesCountOnce, UnmarkedRecallsWithhold, ExchangesAreWhole, AmountsAreNotNull,
		PartnerKeysTakeTwo, CredentialsTakeTwo, AdministratorsTakeTwo, StaffRolesTakeTwo, DisputesTakeTwo, WriteOffsTakeTwo,
	}
}

// weakenedBy reports whether the changes may weaken the protection that the setting gives. For GuardLevel, only a lower or
// invalid value does. The values of other settings have no order of strictness, so any change of them counts.
func (s *Setting) weakenedBy(r store.Reader, changes []Change) bool {
	if s != GuardLevel.Setting {
		return true
	}
	after, err := strconv.ParseInt(s.TextAfter(r, changes), 10, 64)
	return err != nil || after < GuardLevel.Of(r)
}

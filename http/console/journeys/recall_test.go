package journeys_test

import (
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
)

func TestTheCardOfARecallWarnsOfAnAccountThatHasNotGotTheCredit(t *testing.T) {
	t.Parallel()
	const warning = "The recall points to somebody else"
	o := openTreasury(t, identity.Treasurer)
	consoletest.BankSays(o.Bank, "shop", strings.Join([]string{
		":20:SHOP", ":25:" + consoletest.ShopIBAN, ":28C:2", ":60F:C260302EUR100,00",
		":61:260303RC7,00NTRFNONREF//B2", ":86:" + o.reference, ":62F:C260303EUR93,00", "-", "",
	}, "\n"))
	line := o.tess.Get("/console/ledgers/shop/lines").Follows("Debit B2").Reads("It is a recall", "The credit may have gone to customers:ann")
	line = line.Presses("Book 7.00 EUR", "account", "customers:ann").Reads(asked).Lacks(warning)
	line.Presses("Withdraw the request").Presses("Book 7.00 EUR", "account", "fees").Reads(asked)
	o.theo.Get(waiting).Reads(warning)
}

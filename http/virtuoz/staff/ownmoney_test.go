package staff_test

import (
	"testing"

	"coffer/fsm/product/virtuoz/rbac"
)

func TestTwoOperatorsBookTheBanksInterestOutOfSuspense(t *testing.T) {
	h := open(t, "AEVION_FOUR_EYES", "1", "VIRTUOZ_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")
	dana := h.enters(h.registers("dana", rbac.Operator))
	timur := h.enters(h.registers("timur", rbac.Operator))
	h.imports("reference,amount_minor,currency,details\nINT-1,900,USD,interest for March\n")

	dana.Get(root+"/waiting").Presses("Book as company money", "type", "interest", "description", "Interest for March").Reads("Another staff member must approve it")
	timur.Get(root+"/waiting").Reads("Interest for March", "interest-earned:virtuoz:USD").
		Presses("Approve 9.00", "note", "Seen").Reads("Approved", "Nothing waits for you")
}

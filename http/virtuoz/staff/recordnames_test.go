package staff_test

import (
	"testing"
	"time"

	"coffer/http/console/consoletest"
)

const listedAddress = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"

// openScreened is a custodian whose customer has half a coin, and whose list has Temur Vorlane.
func openScreened(t *testing.T, variables ...string) custodian {
	c := openCustodian(t, variables...)
	consoletest.ImportList(c.Bank, "own", "stop", "1,any,Temur Vorlane,1971,"+listedAddress)
	c.receives(1, 3)
	c.Clock.Advance(time.Second)
	return c
}

func TestEveryNameInTheRecordOfAWithdrawalIsScreened(t *testing.T) {
	name := func(text, kind string) body { return body{"primaryIdentifier": text, "nameIdentifierType": kind} }
	person := func(names body) body {
		return body{"naturalPerson": body{"name": names, "dateAndPlaceOfBirth": body{"dateOfBirth": "1999-01-01"}}}
	}
	message := func(role string, persons ...body) body {
		return body{"ivms101": body{role: body{role + "Person": persons, "accountNumber": []string{"a-1"}}}}
	}
	bo := []body{name("Bo", "LEGL")}
	listed := person(body{"nameIdentifier": []body{name("Temur Vorlane", "LEGL")}})
	company := body{"legalPerson": body{"name": body{"nameIdentifier": []body{{"legalPersonName": "Temur Vorlane"}}}}}
	steps := []any{"unreadable", body{"intermediaryVASP": company}}
	through := func(path any) body {
		return body{"ivms101": body{"beneficiary": body{"beneficiaryPerson": []body{person(body{"nameIdentifier": bo})}}, "transferPath": path}}
	}
	lodger := body{"naturalPerson": body{"name": body{"nameIdentifier": bo}, "geographicAddress": []body{{}, {"department": "c/o Temur Vorlane"}}}}
	c := openScreened(t)
	officer := c.enters(c.officer)
	for kind, change := range map[string]body{
		"typed":              {"beneficiary": body{"name": "Temur Vorlane", "account": "a-1"}},
		"divided":            {"beneficiary": body{"name": "Bo", "account": "a-1", "given_name": "Temur", "family_name": "Vorlane"}},
		"an account":         {"beneficiary": body{"name": "Bo", "account": listedAddress}},
		"our side, typed":    {"originator": body{"name": "Temur Vorlane", "account": c.customer.ID}},
		"our side, imported": message("originator", listed),
		"a provider":         {"counterparty_vasp": body{"name": "Temur Vorlane", "country": "AT"}},
		"a second person":    message("beneficiary", person(body{"nameIdentifier": bo}), listed),
		"our side, second":   message("originator", person(body{"nameIdentifier": bo}), listed),
		"c/o, typed":         {"beneficiary": body{"name": "Bo", "account": "a-1", "address": "Flat 2, c/o Temur Vorlane 1 High Street"}},
		"c/o, imported":      message("beneficiary", lodger),
		"an intermediary":    through(body{"transferPath": steps}),
		"a bare path":        through(steps),
		"an alias":           message("beneficiary", person(body{"nameIdentifier": []body{bo[0], name("Temur Vorlane", "ALIA")}})),
		"a local name":       message("beneficiary", person(body{"nameIdentifier": bo, "localNameIdentifier": []body{name("Темур Ворлане", "LEGL")}})),
	} {
		t.Log(kind)
		c.Clock.Advance(time.Second)
		page := root + "/withdrawals/" + c.withdraws("0.05")
		c.amendsLatestTransfer(body{"status": "accepted"})
		officer.Get(page).Reads("Sign…")
		c.amendsLatestTransfer(change)
		officer.Get(page).Reads("Sanctions screening has not cleared this item yet").Lacks("Sign…")
		officer.Get(root+"/cases?status=open").Follows("Payout of zarina").Presses("Reject the payment", "reason", "Listed")
	}
}

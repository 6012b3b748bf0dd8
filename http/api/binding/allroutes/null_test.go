package allroutes

import (
	"encoding/json/v2"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/http/api/binding"
)

// harmlessNulls are the members that look as if their absence could mean "all" or "no limit", by what it means instead.
// A name without a type stands for all members of that name.
var harmlessNulls = map[string]string{
	"null has a documented meaning": `ledger.adjustRequest.expiresAt customers.settingsRequest.autoLimit
		customers.settingsRequest.dailyUserLimit customers.settingsRequest.dailyLimit customers.settingsRequest.sweepMinimum`,
	"nothing changes": `qpaynet.updateRequest.allowedMerchants accounts.updateRequest.creditLimit customers.settingsRequest.destinations
		mutedKinds hotwalletAddress hotwalletPvtKey`,
	"nothing is charged": `ledger.payoutRequest.fee`,
	"a limited default": `qmaskcard.issueRequest.limitPeriod qmaskcard.issueRequest.expiresAt qmaskcard.issueRequest.ttlHours
		qgood.openPoolRequest.maxMatchPerDonationCents kyc.decisionRequest.expires_at matchRatio timeoutMs`,
	"another default": `atomic upTo results weight quorum quorumPercent threshold passThreshold valueDate ledger.dated.date detected_at now
		billingAmount output_index address_branch cms.previewRequest.version`,
	"it is required where it counts": `targetKzt targetCents qchaingov.proposeRequest.options choice ranking allocations
		operator.entryRequest.partnerId transfers.entryRequest.transactionId users.document.expiryDate users.document.back
		cards.visitRequest.expiryDate buyer_amount seller_amount txid amount_native confirmations block_height
		compliance.exchangeRequest.amount ledger.bookLineRequest.postings`,
	"an empty list": `documents identifiers compliance.reportRequest.transaction_ids ledger.captureRequest.also
		ledger.partyRequest.accounts ledger.bookLineRequest.payoutIds`,
	"the caller names no version that it has seen": `submittedAt base_version compliance.exchangeRequest.version`,
	"a fact is not stated": `metadata meta variables args address payeeAddress ownerAddress beneficiary_address longitude latitude
		estimateManufacturingTime estimateDeliveryTime network.authorizeRequest.expiryDate threeDs network.fact.merchant
		originator beneficiary counterparty_vasp ivms101 address_index ledger.payoutRequest.payer`,
}

// bodyMember is a member of a request at any depth.
type bodyMember struct {
	reflect.StructField
	name      string        // on the wire
	qualified string        // such as ledger.captureRequest.amount
	object    *binding.Plan // that has it
	request   *binding.Plan
	body      string // of the request, with only this member, which is null
}

// appendMembers adds the members of an object, which stands for the null in the body around it.
func appendMembers(all []bodyMember, request, object *binding.Plan, around string) []bodyMember {
	for i := range object.Steps {
		s := &object.Steps[i]
		if s.Check || s.Source != binding.FromBody {
			continue
		}
		owner := object.Of.FieldByIndex(s.Index[:len(s.Index)-1]).Type
		body := strings.Replace(around, "null", `{"`+s.Name+`":null}`, 1)
		all = append(all, bodyMember{
			StructField: object.Of.FieldByIndex(s.Index), name: s.Name, object: object, request: request, body: body,
			qualified: path.Base(owner.PkgPath()) + "." + owner.Name() + "." + s.Name,
		})
		if s.Shape().MaxItems > 0 {
			body = strings.Replace(body, "null", "[null]", 1)
		}
		if nested := s.Shape().Nested; nested != nil {
			all = appendMembers(all, request, nested, body)
		}
	}
	return all
}

func bodyMembers(t *testing.T) (all []bodyMember) {
	t.Helper()
	for _, plan := range plans(t)[1:] {
		all = appendMembers(all, plan, plan, "null")
	}
	return all
}

var (
	limitingName = regexp.MustCompile(`(?i)amount|limit|max|min(imum)?$|cap$|expir|until|since|after|before|period|lock(ed)?To|scope|event|filter|allow|prefix|screening`)
	limitingDoc  = regexp.MustCompile(`(?i)\b(all|every|everything|never|unlimited|no limit|only this)\b`)
)

// mayLimit holds for every optional number, time, list and object. A text, an id or a flag counts by its name and its description.
func (m *bodyMember) mayLimit() bool {
	rules, _, _ := strings.Cut(m.Tag.Get("validate"), "dive")
	if slices.Contains(strings.Split(rules, ","), "required") || m.Tag.Get("required") == "true" {
		return false
	}
	of := m.Type
	if of.Kind() == reflect.Pointer {
		of = of.Elem()
	}
	if optional, isOptional := reflect.Zero(of).Interface().(interface{ Of() reflect.Type }); isOptional {
		of = optional.Of()
	}
	isPlain := of.Kind() == reflect.String || of.Kind() == reflect.Bool || of.Name() == "ID"
	return !isPlain || limitingName.MatchString(m.name) || limitingDoc.MatchString(m.Tag.Get("doc"))
}

func TestEveryMemberThatMayLimitSaysWhatNullDoes(t *testing.T) {
	isUsed := map[string]bool{}
	for _, names := range harmlessNulls {
		for name := range strings.FieldsSeq(names) {
			isUsed[name] = false
		}
	}
	for _, m := range bodyMembers(t) {
		if m.Tag.Get("null") != "" || !m.mayLimit() {
			continue
		}
		key := m.qualified
		if _, isListed := isUsed[m.name]; isListed {
			key = m.name
		}
		if _, isListed := isUsed[key]; !isListed {
			t.Errorf(`%s: tag it null:"strict" if its absence means "all" or "no limit", or else add it to harmlessNulls`, key)
		}
		isUsed[key] = true
	}
	for name, used := range isUsed {
		if !used {
			t.Errorf("harmlessNulls has %s, which no route needs", name)
		}
	}
}

func readNull(t *testing.T, plan *binding.Plan, body string, refuse bool) *binding.Reading {
	t.Helper()
	r := &binding.Reading{Plan: plan, Into: reflect.New(plan.Of).Elem(), Text: body, Nulls: binding.Nulls{Refuse: refuse}}
	if err := json.Unmarshal([]byte(body), r); err != nil {
		t.Fatal(err)
	}
	return r
}

func TestNullIsRefusedExactlyWhereAMemberSaysSo(t *testing.T) {
	for _, m := range bodyMembers(t) {
		rule, alone := m.Tag.Get("null"), `{"`+m.name+`":null}`
		for _, strict := range []bool{false, true} {
			want := rule == "refused" || rule != "" && strict
			if got := readNull(t, m.object, alone, strict).Found.HasFault(); got != want {
				t.Errorf("%s, strict %t: refusing null is %t", m.qualified, strict, got)
			}
			compareReading(t, m.object, []byte(alone), strict, true)
		}
		isMoney := strings.HasPrefix(rule, "money")
		want := binding.Nulls{Passed: isMoney || strings.HasPrefix(rule, "strict"), PassedMoney: isMoney}
		if got := readNull(t, m.request, m.body, false).Nulls; got != want {
			t.Errorf("%s: asking the settings about %s is %+v", m.request.Of, m.body, got)
		}
	}
}

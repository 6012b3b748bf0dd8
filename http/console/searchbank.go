package console

import (
	"iter"
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/store"
)

// Payments returns the deposits and payouts of a platform that the search text identifies. The text may be a payment's id, the
// reference of a payer, of a rail or of one of the given partners, or the end-to-end id in a bank file.
func (s *Search) Payments(platform string, partners ...string) (found []payment.Payment) {
	add := func(p payment.Payment, ok bool) {
		if ok {
			found = append(found, p)
		}
	}
	add(payment.Get(s.View, platform, store.ID(s.Text)))
	add(payment.ByReference(s.View, platform, s.Text))
	add(payment.PayoutByDigits(s.View, platform, strings.ToLower(s.Text)))
	for _, rail := range StatingRails {
		add(payment.Find(s.View, platform, rail, s.Text))
		add(payment.FindReturned(s.View, platform, rail, s.Text))
	}
	for _, tenant := range partners {
		add(payment.Ordered(s.View, tenant, s.Text))
	}
	return found
}

// amongLines searches the unmatched statement lines of a platform, if the reader has a role that may read them. A line's id and
// the bank's reference are looked up directly. Other details that the bank has reported need a scan, which covers only the
// lines that are still unmatched. For any reader, amongLines also finds an account by its permanent pay-in reference.
func (s *Search) amongLines(platform string) {
	if standing, ok := payment.FindStanding(s.View, s.Text); ok && standing.Tenant == platform {
		s.AddAccount(standing.Wallet)
	}
	if _, roles := payment.Clearers(platform); s.Address != "" || !s.Reads(roles...) {
		return
	}
	if u, ok := payment.GetUnmatched(s.View, platform, store.ID(s.Text)); ok {
		s.addLine(u)
	}
	for _, rail := range StatingRails {
		if u, ok := payment.FindUnmatched(s.View, platform, rail, s.Text); ok {
			s.addLine(u)
		}
	}
	waiting := func(after store.Cursor) iter.Seq2[store.Cursor, payment.Unmatched] {
		return payment.AllUnmatched(s.View, platform, true, after)
	}
	reference, isReference := payment.FindReference(s.Text)
	want, plain := s.Selection(), payment.PlainReference(s.Text)
	Scan(s, "lines-"+platform, func(after string) iter.Seq2[string, payment.Unmatched] { return Behind(after, waiting) }, func(u payment.Unmatched) {
		line, details := s.Stated(u)
		onDay := s.Date != 0 && slices.Contains([]string{line.Day.String(), line.ValueDay.String(), payment.DayOf(u.At).String()}, s.Date.String())
		if isReference && u.Reference == reference || slices.Contains(line.References, plain) || details.EndToEnd == s.Text ||
			strings.EqualFold(details.UETR, s.Text) || (onDay || s.IsAmountAlone()) && want.Admits(ValueOf(u.Amount, u.Currency)) {
			s.addLine(u)
		}
	})
}

// addLine adds an unmatched or cleared statement line to the results. It skips a cleared line that has become a payment, if the
// search text is the bank's reference, because that reference finds the payment too.
func (s *Search) addLine(u payment.Unmatched) {
	hit := Hit{s.path("waiting", u.ID), "Unmatched " + Side(u.Debit) + " " + u.External, Sum(u.Amount, u.Currency), s.where(u.Tenant)}
	_, booked := payment.Find(s.View, u.Tenant, u.Rail, u.External)
	switch {
	case !u.Waits() && booked && u.External == s.Text:
		return
	case !u.Waits():
		hit.Path, hit.About = "", hit.About+", cleared on "+payment.DayOf(u.EndedAt).String()
	case s.Booking(u.Tenant, u.ID) || s.Booking(u.Tenant, store.ID(u.External)):
		hit.Path, hit.About = s.path("waiting"), hit.About+", pending approval"
	}
	s.Add(hit)
}

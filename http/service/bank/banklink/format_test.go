package banklink

import (
	"context"
	"io/fs"
	"strings"
	"testing"

	"coffer/fsm/payment/link"
)

func TestABatchHasTheFormatAndTheNameThatItsBankWants(t *testing.T) {
	for _, c := range []struct {
		values           Values
		name, copy, part string
	}{
		{Values{Format: "pain.001.001.03", InitiatorID: "CUST 17"}, "ID.xml", "ID.xml", "<Id>CUST 17</Id>"},
		{Values{Format: "pacs.008", FileName: "PAY_{id}.dat"}, "PAY_ID.dat", "ID.xml", "FIToFICstmrCdtTrf"},
		{Values{Format: "csv", Upload: uploadDirect}, "ID.csv", "ID.csv", "batch,payout_id"},
	} {
		s := newSite(t, c.values)
		s.pay(london)
		s.must(s.run())
		named := strings.NewReplacer("ID", s.message())
		s.Equal([]any{s.names(s.in), s.names(s.kept(sentDir))}, []any{[]string{named.Replace(c.name)}, []string{named.Replace(c.copy)}})
		first := s.collectAll()
		s.Equal(strings.Contains(first, c.part), true)

		s.set(Values{}, nil)
		order(s, link.Resend, link.Resending{Tenant: tenant, Number: 1})
		s.must(s.run())
		s.Equal(s.collectAll(), first)
	}
}

func TestAResendAddsNothingToAFileThatTheBankHasYetToTake(t *testing.T) {
	for _, upload := range []string{"", uploadDirect} {
		s := newSite(t, Values{Upload: upload})
		payout := s.pay(london)
		s.must(s.run())
		order(s, link.Resend, link.Resending{Tenant: tenant, Number: 1})
		taken := ""
		for range 2 {
			s.must(s.run())
			taken += s.collectAll()
		}
		s.Equal(times(taken, payout), 1)
	}
}

func TestAWrongFormatOrNameIsRefusedWithItsFlag(t *testing.T) {
	for _, c := range []struct {
		values Values
		flag   string
	}{
		{Values{Upload: "copy"}, "--upload"},
		{Values{FileName: "PAY.dat"}, "--file-name"},
		{Values{FileName: "../{id}"}, "--file-name"},
		{Values{FileName: ".{id}"}, "--file-name"},
		{Values{FileName: "{id}{id}"}, "--file-name"},
		{Values{InitiatorID: "<x>"}, "--initiator-id"},
		{Values{InitiatorID: strings.Repeat("7", 36)}, "--initiator-id"},
		{Values{InitiatorID: "7", Format: "csv"}, "--initiator-id"},
	} {
		err := c.values.readFormat(new(link.Config))
		if err == nil || !strings.Contains(causeOf(err), c.flag) {
			t.Errorf("%+v is answered with %v", c.values, err)
		}
	}
}

func TestALinkWithOneFolderLeavesItsOwnNamedFilesAlone(t *testing.T) {
	s := newSite(t, Values{})
	s.out = s.in
	s.set(Values{FileName: "PAY_{id}.dat"}, nil)
	s.pay(london)
	s.must(s.run())
	s.shows("sent")
}

func TestADirectUploadIsRepeatedOnlyIfItsFileWasNotMade(t *testing.T) {
	for name, c := range map[string]struct {
		step                        string
		isDone, isTaken, leaderDies bool
		want                        string
		times                       int
	}{
		"the file cannot be made":          {step: "create", want: "sent", times: 1},
		"the answer to that is lost":       {step: "create", isDone: true, want: "sent", times: 1},
		"the write fails":                  {step: "write", want: "sent bank_silent"},
		"the answer to the write is lost":  {step: "write", isDone: true, want: "sent", times: 1},
		"the bank has taken the file then": {step: "write", isDone: true, isTaken: true, want: "sent bank_silent", times: 1},
		"the leader dies after the write":  {step: "write", isDone: true, leaderDies: true, want: "sent", times: 1},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t, Values{Upload: uploadDirect})
			payout := s.pay(london)
			ctx, kill := context.WithCancel(t.Context())
			defer kill()
			taken, struck := "", false
			s.intercept(func(step string, do func() error) error {
				if step == "rename" {
					return fs.ErrPermission
				}
				if step != c.step || struck {
					return do()
				}
				struck = true
				if c.isDone {
					s.must(do())
				}
				if c.isTaken {
					taken = s.collectAll()
				}
				if c.leaderDies {
					kill()
				}
				return errLost
			})
			order(s, link.Run, named)
			_ = s.leader().sending().step(ctx)
			for range 2 {
				s.must(s.run())
				taken += s.collectAll()
			}
			s.watch()
			s.shows(c.want)
			s.Equal(times(taken, payout), c.times)
		})
	}
}

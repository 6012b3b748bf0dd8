//go:build measure

package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"
)

// rescreening is P34: the first list meets all customers of three nodes, while one client pays. The leader is killed
// halfway, and its successor must check each of the others once. Target for 100,000 customers: two minutes.
var rescreening = benchmark{id: "P34", verb: "screening", cluster: true, environment: issuerEnvironment, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	customers := max(1, int(b.Transfers/100))
	if err := b.enrolNamed(ctx, customers); err != nil {
		return nil, err
	}
	leader, err := b.leader(ctx)
	if err != nil {
		return nil, err
	}
	load := b.singles()
	load.clients = 1
	load.at = b.others(leader)
	end := unrest(ctx, load)
	began := time.Now()
	done, err := b.rescreenWithout(ctx, leader, customers/2)
	took := time.Since(began).Seconds()
	paid := end()
	const ofApp = 2 // The app of VaultsPay is a partner, and has a user of its own.
	if all := customers + len(b.tokens) + ofApp; err == nil && done.Checked != all {
		err = fmt.Errorf("%d customers were checked, of %d", done.Checked, all)
	}
	return []figure{{
		what: "import and re-screening, with a change of leader", value: took, unit: "s", atMost: 120,
		note: fmt.Sprintf("%s customers, %s with a hit; %s transfers beside it", whole(float64(customers)), whole(float64(done.Hits)), whole(float64(paid))),
	}}, err
}}

// rescreenWithout imports the lists, and kills the leader once it has checked so many customers.
func (b *bank) rescreenWithout(ctx context.Context, leader *node, checked int) (screeningRound, error) {
	if err := b.importLists(ctx); err != nil {
		return screeningRound{}, err
	}
	witness := b.others(leader)[0]
	_, err := witness.awaitScreening(ctx, func(s *screeningStatus) bool {
		return s.isDone() || s.Rescreening.Set == s.Set && s.Rescreening.Checked >= checked
	})
	if err != nil {
		return screeningRound{}, err
	}
	leader.kill()
	s, err := witness.awaitScreening(ctx, (*screeningStatus).isDone)
	return s.Rescreened, err
}

// enrolNamed uses VaultsPay, whose customers have names but no passwords to hash.
func (b *bank) enrolNamed(ctx context.Context, count int) error {
	app := &issuer{bank: b}
	if err := app.errands(ctx, 1, func(e *errand, _ int) { app.logIn(e, firstCredential) }); err != nil {
		return err
	}
	return app.errands(ctx, count, func(e *errand, i int) {
		random := rand.New(rand.NewPCG(3, uint64(i)))
		e.call("POST", "/as/api/v1/users", object{
			"firstName": madeUpName(random, 1+i%2), "lastName": madeUpName(random, 1), "status": "ACTIVE", "email": fmt.Sprintf("customer-%d@example.org", i),
		}, nil)
	})
}

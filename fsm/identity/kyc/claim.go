package kyc

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// claim reserves the number of a document for the user who was verified with it. An
// ongoing case may have several, and they hold until its next decision.
type claim struct {
	Tenant string   `cbor:"1,keyasint"`
	Person string   `cbor:"2,keyasint"`
	User   store.ID `cbor:"3,keyasint"`
}

type claimKey = store.Pair[store.Text, store.Text]

func claimOf(tenant, person string) claimKey {
	return store.PairOf(store.Text(tenant), store.Text(person))
}

var (
	claims     = store.NewTable("kyc.claims", func(c *claim) claimKey { return claimOf(c.Tenant, c.Person) })
	byClaimant = store.AddIndex(claims, "user", func(c *claim) (store.ID, bool) { return c.User, true })
)

// Claimed tells that another user of the tenant was verified with one of the documents.
func Claimed(r store.Reader, tenant string, user store.ID, documents []Document) bool {
	return slices.ContainsFunc(documents, func(d Document) bool {
		c, taken := claims.Get(r, claimOf(tenant, d.Person))
		return taken && c.User != user
	})
}

func (k *Case) claim(ctx *fsm.Context) {
	for _, d := range k.Documents {
		if d.Person != "" {
			claims.Put(ctx, claim{k.Tenant, d.Person, k.User})
		}
	}
}

func release(ctx *fsm.Context, user store.ID) {
	held, _ := store.Collect(byClaimant.Scan(ctx, user, nil), maxSides)
	for _, c := range held {
		claims.Delete(ctx, claimOf(c.Tenant, c.Person))
	}
}

package carddata

import "coffer/fsm/product/vaultspay/issuing"

// Brief is a card as webhooks show it.
type Brief struct {
	Token    uint64       `json:"token"`
	LastFour string       `json:"last_four_digits"`
	Tier     string       `json:"tier"`
	Network  string       `json:"network"`
	Type     issuing.Type `json:"type"`
}

// BriefOf describes a card without its secrets.
func BriefOf(c *issuing.Card) Brief {
	b := Brief{c.Token, c.PAN.LastFour, c.Tier.Title, c.Tier.Network, c.Type}
	if b.Network == "MASTERCARD" {
		b.Network = "MC"
	}
	return b
}

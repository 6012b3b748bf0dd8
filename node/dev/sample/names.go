package sample

import "strings"

// Ledger is the name of the sample's ledger.
const Ledger = "sample"

const (
	companyName = "Example Market Ltd"
	currency    = "EUR"
)

// The company's own accounts.
const (
	bankAccount    = "bank"
	feesAccount    = "fees"
	chargesAccount = "bank-charges"
)

// The accounts of buyers and sellers begin with these prefixes.
const (
	buyerPrefix  = "customers:"
	sellerPrefix = "sellers:"
)

// Each first name with each surname makes one buyer.
var (
	firstNames = strings.Fields(`Ada Ben Cleo Dev Eva Finn Gita Hugo Ines Jon Kira Leo Mina Nils Olga Paul Quinn
		Rosa Sam Tara Uma Vito Wren Xena Yuri Zoe Aiko Bruno Carla Diego Elif Femi Greta Hana`)
	surnames = strings.Fields("Example Sample Specimen Placeholder Fictional")
)

// trade is what one seller sells, with its usual price in cents.
type trade struct {
	shop, item string
	price      int64
}

var trades = []trade{
	{"Bakery", "birthday cake", 28_00}, {"Books", "two novels", 24_00}, {"Bikes", "bicycle lights", 35_00},
	{"Candles", "beeswax candles", 16_00}, {"Ceramics", "salad bowl", 42_00}, {"Cheese", "cheese box", 31_00},
	{"Chocolate", "pralines", 18_00}, {"Coffee", "espresso beans", 19_00}, {"Flowers", "bouquet", 33_00},
	{"Frames", "oak frame", 45_00}, {"Games", "board game", 39_00}, {"Garden", "seed collection", 14_00},
	{"Glass", "set of tumblers", 48_00}, {"Hats", "felt hat", 55_00}, {"Honey", "forest honey", 13_00},
	{"Jewellery", "silver ring", 68_00}, {"Kites", "stunt kite", 44_00}, {"Knitwear", "wool scarf", 49_00},
	{"Lamps", "desk lamp", 72_00}, {"Leather", "belt", 46_00}, {"Linen", "tablecloth", 58_00},
	{"Maps", "city map", 22_00}, {"Paper", "notebooks", 17_00}, {"Pasta", "fresh ravioli", 15_00},
	{"Prints", "art print", 38_00}, {"Records", "vinyl record", 27_00}, {"Soap", "olive soap", 12_00},
	{"Spices", "spice rack", 29_00}, {"Tea", "green tea", 16_00}, {"Toys", "wooden train", 41_00},
}

// The sanctions list is invented too. One customer has nearly the name of its first entry, which opens the screening case.
const (
	sanctionsList = `id,type,name,birth,identifier
1,person,Ignatius Notreall,1968-04-01,
2,person,Nemo Nonesuch,1975-11-11,
3,company,Imaginary Freighters Ltd,,
`
	suspectName = "Ignatius Notreal"
)

// Employee is a member of the company's staff.
type Employee struct{ Name, Email string }

// Employees both have all roles that the waiting work needs, so each can approve what the other has requested.
var Employees = [2]Employee{{"Maya Example", "maya@example.org"}, {"Omar Example", "omar@example.org"}}

func accountName(prefix, name string) string {
	return prefix + strings.ToLower(strings.ReplaceAll(name, " ", "-"))
}

package bench

import (
	"cmp"
	"slices"
	"strings"
)

// names are what people call the benchmarks. Reports keep the codes, because scripts find rows by them.
// A benchmark whose code is a word has no other name.
var names = map[string]string{
	"P1":  "transfers",
	"P2":  "cluster-transfers",
	"P3":  "batches",
	"P4":  "cluster-batches",
	"P5":  "latency",
	"P6":  "verification",
	"P7":  "growth",
	"P8":  "start",
	"P9":  "backup",
	"P10": "reads",
	"P11": "webhooks",
	"P12": "virtual-cards",
	"P13": "votes",
	"P14": "console",
	"P15": "authorizations",
	"P16": "escrow",
	"P17": "articles",
	"P20": "checkpoints",
	"P21": "snapshots",
	"P22": "postings",
	"P23": "history",
	"P24": "month-end",
	"P25": "transfer-costs",
	"P26": "posting-costs",
	"P27": "cluster-transfer-costs",
	"P28": "cluster-posting-costs",
	"P29": "ten-months",
	"P30": "pages",
	"P31": "offsite",
	"P32": "builders",
	"P33": "screening",
	"P34": "rescreening",
	"P35": "bank-day",
	"P36": "full-ledger",
	"P37": "ten-million",
	"P38": "warehouse",
	"P40": "audit",
	"P39": "risk-models",
	"P41": "webhook-outage",
	"P42": "webhook-backlog",
	"P43": "full-operations",
	"P44": "cold-state",
	"P45": "ach",
}

func (b benchmark) name() string { return cmp.Or(names[b.id], b.id) }

// isCalled reports whether a word is the name or the code of the benchmark, in any case.
func (b benchmark) isCalled(word string) bool {
	return strings.EqualFold(word, b.name()) || strings.EqualFold(word, b.id)
}

// isAmong reports whether one of the words calls the benchmark.
func (b benchmark) isAmong(words []string) bool { return slices.ContainsFunc(words, b.isCalled) }

func namesOf(all []benchmark) string {
	var words []string
	for _, b := range all {
		words = append(words, b.name())
	}
	return strings.Join(words, ", ")
}

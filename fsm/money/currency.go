// Package money knows currencies, reads and writes amounts as text, and reads bank details.
// It has no state and imports nothing else of Coffer.
package money

import "strings"

// Currency is one of ISO 4217, or a token.
type Currency struct {
	Code     string
	Numeric  string // the three digits of ISO 4217; a token has none
	Decimals int    // of the minor unit, in which the books count
}

// Token is the currency in which version 1 counts the token of every hot wallet, and TokenDecimals
// is how many decimals the books keep of any such token. See TokenCode.
const (
	Token         = "TOKEN"
	TokenDecimals = 6
)

// usualDecimals are those of a code that the table lacks, and of one to which ISO 4217 gives no
// minor unit, such as gold.
const usualDecimals = 2

// table lists the currencies by their decimals. Stored amounts get their meaning from it and
// commands compute with it, so it comes from no library, and a code never changes its row.
var table = [...]string{
	0: `BIF:108 CLP:152 DJF:262 GNF:324 ISK:352 JPY:392 KMF:174 KRW:410 PYG:600 RWF:646 UGX:800 UYI:940 VND:704 VUV:548 XAF:950 XOF:952 XPF:953`,
	2: `AED:784 AFN:971 ALL:008 AMD:051 ANG:532 AOA:973 ARS:032 AUD:036 AWG:533 AZN:944 BAM:977 BBD:052 BDT:050 BGN:975 BMD:060 BND:096 BOB:068
		BOV:984 BRL:986 BSD:044 BTN:064 BWP:072 BYN:933 BZD:084 CAD:124 CDF:976 CHE:947 CHF:756 CHW:948 CNY:156 COP:170 COU:970 CRC:188 CUC:931
		CUP:192 CVE:132 CZK:203 DKK:208 DOP:214 DZD:012 EGP:818 ERN:232 ETB:230 EUR:978 FJD:242 FKP:238 GBP:826 GEL:981 GHS:936 GIP:292 GMD:270
		GTQ:320 GYD:328 HKD:344 HNL:340 HRK:191 HTG:332 HUF:348 IDR:360 ILS:376 INR:356 IRR:364 JMD:388 KES:404 KGS:417 KHR:116 KPW:408 KYD:136
		KZT:398 LAK:418 LBP:422 LKR:144 LRD:430 LSL:426 MAD:504 MDL:498 MGA:969 MKD:807 MMK:104 MNT:496 MOP:446 MRU:929 MUR:480 MVR:462 MWK:454
		MXN:484 MXV:979 MYR:458 MZN:943 NAD:516 NGN:566 NIO:558 NOK:578 NPR:524 NZD:554 PAB:590 PEN:604 PGK:598 PHP:608 PKR:586 PLN:985 QAR:634
		RON:946 RSD:941 RUB:643 SAR:682 SBD:090 SCR:690 SDG:938 SEK:752 SGD:702 SHP:654 SLE:925 SLL:694 SOS:706 SRD:968 SSP:728 STN:930 SVC:222
		SYP:760 SZL:748 THB:764 TJS:972 TMT:934 TOP:776 TRY:949 TTD:780 TWD:901 TZS:834 UAH:980 USD:840 USN:997 UYU:858 UZS:860 VED:926 VES:928
		WST:882 XAD:396 XAG:961 XAU:959 XBA:955 XBB:956 XBC:957 XBD:958 XCD:951 XCG:532 XDR:960 XPD:964 XPT:962 XSU:994 XTS:963 XUA:965 XXX:999
		YER:886 ZAR:710 ZMW:967 ZWG:924 ZWL:932`,
	3: `BHD:048 IQD:368 JOD:400 KWD:414 LYD:434 OMR:512 TND:788`,
	4: `CLF:990 UYW:927`,
	6: "TRX USDC USDT " + Token,
	8: "BTC",
	9: "ETH", // in gwei
}

// Currencies lists all of the table, those with the fewest decimals first.
func Currencies() (all []Currency) {
	for decimals, row := range table {
		for item := range strings.FieldsSeq(row) {
			code, numeric, _ := strings.Cut(item, ":")
			all = append(all, Currency{code, numeric, decimals})
		}
	}
	return all
}

var byCode = func() map[string]Currency {
	index := map[string]Currency{}
	for _, c := range Currencies() {
		index[c.Code] = c
	}
	return index
}()

// Known reports whether a code in upper case is that of a listed currency.
func Known(code string) bool {
	_, known := byCode[code]
	return known
}

// Of returns the currency of a code in upper case. An unknown code that is no token's gets two decimals.
func Of(code string) Currency {
	if c, known := byCode[code]; known {
		return c
	}
	if IsToken(code) {
		return Currency{Code: code, Decimals: TokenDecimals}
	}
	return Currency{Code: code, Decimals: usualDecimals}
}

// Decimals is how many digits of a currency stand behind the point.
func Decimals(code string) int { return Of(code).Decimals }

// CardDecimals is Decimals for the rates of card payments. Version 1 gave two decimals to three
// units of account in which no card pays. They keep them here, because old logs are replayed and
// a stored rate is applied again when its payment clears.
func CardDecimals(code string) int {
	if code == "CLF" || code == "UYI" || code == "UYW" {
		return usualDecimals
	}
	return Decimals(code)
}

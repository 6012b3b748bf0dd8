package match

import "slices"

// A qualifier stands beside a company's name, and makes no other company of it: a place, a branch or a legal status.
var (
	branchWords = setOf(`branch branches filial filiale filiala succursale sucursal zweigniederlassung niederlassung subesi representative representation
		predstavitelstvo office headquarters hq`)

	qualifiers = byFirstWord(phrasesOf(statuses + "," + countries + "," + towns))
)

const statuses = `in liquidation, en liquidation, en liquidacion, em liquidacao, in liquidazione, in liquidatie, under liquidation, in voluntary liquidation, liquidation, in liq, i l,
	v likvidaci, v likvidatsii, w likwidacji, tasfiye halinde, in administration, in receivership, in bankruptcy, in insolvenz, in konkurs, head office, rep office`

// countries and towns are written without particles, as weighty leaves them.
const countries = `afghanistan, albania, algeria, angola, argentina, armenia, australia, austria, azerbaijan, bahamas, bahrain, bangladesh, belarus, belgium, belize, bermuda,
	bolivia, bosnia, brazil, british virgin islands, bulgaria, burma, bvi, cambodia, canada, cayman, chile, china, colombia, congo, costa rica, croatia, cuba, cyprus, czech,
	czechia, denmark, deutschland, dominican republic, dprk, ecuador, egypt, england, espana, estonia, ethiopia, finland, france, georgia, germany, ghana, gibraltar, greece,
	guatemala, honduras, hk, hong kong, hungary, iceland, india, indonesia, iran, iraq, ireland, israel, italia, italy, japan, jersey, jordan, kazakhstan, kenya, korea, kosovo,
	kuwait, kyrgyzstan, laos, latvia, lebanon, liberia, libya, liechtenstein, lithuania, luxembourg, macau, malaysia, maldives, mali, malta, marshall islands, mauritius, mexico,
	moldova, monaco, mongolia, montenegro, morocco, myanmar, netherlands, new zealand, nicaragua, nigeria, north korea, north macedonia, norway, oman, pakistan, panama, paraguay,
	peru, philippines, poland, portugal, qatar, romania, russia, russian federation, salvador, saudi arabia, schweiz, serbia, seychelles, singapore, slovakia, slovenia, somalia,
	south africa, south korea, south sudan, spain, sri lanka, sudan, sweden, switzerland, syria, taiwan, tajikistan, tanzania, thailand, tunisia, turkey, turkiye, turkmenistan,
	uae, uganda, uk, ukraine, united arab emirates, united kingdom, united states, uruguay, usa, uzbekistan, venezuela, vietnam, yemen, zimbabwe`

const towns = `abu dhabi, ajman, aleppo, almaty, amman, amsterdam, ankara, antwerp, astana, athens, baghdad, baku, bangkok, barcelona, beijing, beirut, belgrade, berlin, bishkek,
	bogota, bratislava, brussels, bucharest, budapest, buenos aires, cairo, caracas, chisinau, copenhagen, dalian, damascus, doha, dubai, dublin, dusseldorf, frankfurt,
	fujairah, geneva, guadalajara, guangzhou, hamburg, hanoi, havana, helsinki, istanbul, izmir, jakarta, jeddah, johannesburg, kabul, karachi, kazan, khartoum, kiev,
	kuala lumpur, kyiv, lagos, larnaca, limassol, lisbon, london, madrid, manama, manila, miami, milan, minsk, moscow, moskva, mumbai, munich, muscat, nairobi, new delhi,
	new york, nicosia, novosibirsk, oslo, paris, piraeus, prague, pyongyang, riga, riyadh, rome, rotterdam, saint petersburg, sao paulo, seoul, shanghai, sharjah, shenzhen,
	st petersburg, stockholm, sydney, taipei, tallinn, tashkent, tbilisi, tehran, tokyo, toronto, tripoli, valletta, vienna, vilnius, vladivostok, warsaw, yangon,
	yekaterinburg, yerevan, zug, zurich`

func byFirstWord(phrases [][]string) map[string][][]string {
	by := map[string][][]string{}
	for _, phrase := range phrases {
		by[phrase[0]] = append(by[phrase[0]], phrase)
	}
	return by
}

// markQualifiers marks the words of a reading that belong to a qualifier. The word before a branch is taken for its town, whichever that is.
func markQualifiers(words []asked) {
	for i := range words {
		if branchWords[words[i].plain] {
			words[i].qualifies = true
			words[max(i-1, 0)].namesBranch = true
		}
		for _, phrase := range qualifiers[words[i].plain] {
			passage := words[i:min(i+len(phrase), len(words))]
			if !slices.EqualFunc(passage, phrase, func(a asked, want string) bool { return a.plain == want }) {
				continue
			}
			for j := range passage {
				passage[j].qualifies = true
			}
		}
	}
}

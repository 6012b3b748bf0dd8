package release

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// frozen is the SHA-256 of every fixture, as sha256sum prints it. A new release adds
// lines. No line ever changes or goes: if a fixture no longer opens, the code is wrong.
const frozen = `
12ec9e0f01495193826bcdebce4de25e88d5133d1dbf83b6415336f6c4066faf  8e3049b/dev.backup.gz
6e98604405d107053449efb375d6e81a4270bad6d4baa57a6486557132e59c3d  8e3049b/dev.json.gz
72cd178ce38fad3d1f5580515aed0db1e0ae4d3fa5dcec4280d49b926e289dbd  8e3049b/dev.tar.gz
b6df4628914fc660838b9417ed3ddb408dad907adcb81c292466fb6eb796923b  8e3049b/follower.tar.gz
f583ad623caf6d82b3fb24696eaaaa27f508203c3d9444b262f91736d73c98cf  8e3049b/offered.txt
8cca4b32d2e2c59cb723c5789b596151c3d6feb3136dce3ab71d4ef34ee33833  8e3049b/openapi.json.gz
df06686838afd7c858b95d33914aed6b50292c940ecec16eb1f67270450c3d86  8e3049b/serve.backup.age
d7bd15361b548d5306ed8dcdb17dc80a4823b862e2dbb2ae1a37c693c6088873  8e3049b/serve.backup.key
87cfe2e8d3d9541958b7c8035ebfa8129e60faead44e22369ee54e289303eaa2  8e3049b/serve.json.gz
25398862f139bb5ec99b409789acbb3a9598424210847ef07408d4406f9f2de4  8e3049b/serve.tar.gz
897a7b75e961baca0768be01828c41e2f7cda820c2c4050b31598667fc07228b  8e3049b/tail.tar.gz
0b68defca928200e75a965349bcfb8bcb88b6df7b598432b3b43eea3fa325a8d  b52b99c/answers.json.gz
e364db90a185eea4cf71e606408144920961e7518240fe072143decbc5e32936  b52b99c/backup.coffer.gz
c526a915f20a94848fe30baa76173a01dd2e1d8919fa02c89b42f2ecd3f63989  b52b99c/commands.log.gz
a24c382201e10f422f25ffca3716f4531ce5f57cfa46b611e155036b95d33e1c  b52b99c/environment.txt
568acf352a83dc875ef94537bc9f17667892abfe471db54cf1ab03cac03eca45  b52b99c/export.tar.gz
a6aa35c55ec1135f3ee3d8d638866513d0269990f3bb760d378c86749f63dc20  b52b99c/inputs.txt.gz
5194c65e9ffe1155fab69b591f6cffaa5c6b6afea6b5e76fd0fc402fa8954568  b52b99c/killed.tar.gz
8f32bcd4eae959d89e854b83f9be50eb63268393bd3974976dc180b03ab97597  b52b99c/offered.txt
4c59fa3fddcbf7c351295867241d7251343eba9b551a36ae0f3a032504ca5937  b52b99c/openapi.json.gz
f31f8b48a24a9181072ba119943200689db4b9c6b7a1abc45fcb84fe4afbff9c  b52b99c/policy.txt
d53c5b0c2348a1102900091c39b44927a138b71526af797a4dbf9de3d174d4ca  b52b99c/receipt.tlog-proof
0e7cd1c243336e0cda97ab9e0af724552fa6bdb201bf80355d6d371848f1a113  b52b99c/reports.json.gz
6ca5dd522808585fb83f27861c46851f36cd6e3aefdd1a03308ab426893b674c  b52b99c/stopped.tar.gz
8331e9c34937da7f8c93708dbff6ca379e6714980f7bb122b8f6b025b4d4eb88  b52b99c/stored.txt.gz
2d008277f038cf4bee3661d4c01b72747bc9ca065476487877a38b4d8e43b7cb  b52b99c/survivor.tar.gz
ac402be486504066c054e6000adf254859d26f8d3fa270ac83d4c630856a5b84  b52b99c/version-1.log
45d33d4870be51876389dfcd76faf4af8f4e522b116a372bafa1860703ef5fba  55a99afe/answers.json.gz
ca7bf12efbf937ac41a1ebf6435b51941a0669baa9cc1615abff29a1f0ba6e97  55a99afe/archive.tar.gz
2097703b433c7d5d854aa4b9c97b245e1027a142950818da9a926acf73ffa15d  55a99afe/backup.coffer.gz
c61254d612c155d79960bb327dc6604e25cd223cc662b77a6973f034b807153c  55a99afe/commands.log.gz
a99b6eb458ec72e64b342b9510846cfb959fb9a37e68d6ecb319b2bde4089436  55a99afe/environment.txt
8d2218845c696532aec8fdbf9fdd4c967dd7f4360e8ac21e3c727f4696706416  55a99afe/export.tar.gz
89258db2ad64590ed3978af9bcd3d864d76e36e9af45150053442ed35a43654a  55a99afe/inputs.txt.gz
0652f119bfe6fcfc1731f11282d0f6b87de59a30bd428e6a4302b1013c3a85ac  55a99afe/killed.tar.gz
8ec54604bd15d84a9fb12c57bdf0b7e01e73687665239e0d616290fbf82de779  55a99afe/offered.txt
09db503f8e6bb2f48bc5a6b4925b85890d54c8b903d288b3f776ad106bf852a5  55a99afe/openapi.json.gz
3f3f67972bb8a7c58fffdb3d5fa8ee743ed86592c9d253ae48bac243ae9eecd6  55a99afe/policy.txt
a73441bd9d2dba982daa45348cb8ca0d73b3818c2be67f5e8dea299f7599503d  55a99afe/receipt.tlog-proof
1211192296060ae830f6b0fb54def167219659c774946d9290a98ca96413e1b0  55a99afe/reports.json.gz
991af76a77c7a1e7016681c13d64426945076bd66ec1fd71481a11328b698298  55a99afe/statement-1.xml
38bfcf1309e5c4b0ee461949c6746827d3b2fdde8c3a1ec473fba28e1e407c56  55a99afe/statement-2.sta
3b2b1ccd3b37d7faebb100b488384a06247823f58a1d304c4cc2c9e20a29820f  55a99afe/stopped.tar.gz
d2db038ac15b709d1a142de01c20c32444415f40aff0240905621e488e944516  55a99afe/stored.txt.gz
404b60ba1c5c5927b364636f31f1ffc380039a841edbca49d55a37c53b5b3ba4  55a99afe/survivor.tar.gz
b907cf5e3bbe15420cdadf33081d6195504be6be6c3f576a85f046d976c43c95  55a99afe/upgrade.log.gz
974f42cb0e41c9c659e058b784e2f2895830f685ed14e147964e00f287c762f2  38a5aa41/answers.json.gz
300547dfea14128f71cb82271f9fcdaf831a88a7a4b3c41ffe090fcc1d147e6c  38a5aa41/archive.tar.gz
5839c6a995d72062b400e49103b1eb3170056b6f7f05b2c06ed616772ea53bf9  38a5aa41/backup.coffer.gz
6fe72a82cf178e15287b7d51a441a4ebf7febee84060d792222d933c143c3ad5  38a5aa41/bound-answers.json.gz
1039315d4b0635ee14bff82144f5cb3a216b7cec4b92720d9f227bccd10ffdd7  38a5aa41/bound-batch.xml
62674462444a62f210605933107dbceb8e205fdcff8c626126a8f7dd44b4ec88  38a5aa41/bound-statement.sta
766c047900765639f5e11e703aa2a6c9f91dc19eab731ac47bc037f4c1865ce3  38a5aa41/bound.tar.gz
894429c74a19adfa10ae95f82e1f456705f1c2959ef99da6cc379af158b21ffb  38a5aa41/clients.txt
58d42c6952b9da85503c3b91f71f370f2a71d8ff51c7c19417813b3b88912d53  38a5aa41/commands.log.gz
a99b6eb458ec72e64b342b9510846cfb959fb9a37e68d6ecb319b2bde4089436  38a5aa41/environment.txt
5b012e5ad0ba6ce9b38097d5b2da46ef23ad9ba9e04597ca35604ec617fb11ae  38a5aa41/export.tar.gz
b93852fdc6af2a4fd76bd3da59f056d599bc665f6e26aaecb88caa0b914f98c1  38a5aa41/inputs.txt.gz
970cb012992b3161c4221051ad50a3728d4ccf164e3005346513a118c4821505  38a5aa41/killed.tar.gz
9d63f9f2b13af262e8443f939e8f6462e800de55a6025dc6fb0924e3c3994f46  38a5aa41/offered.txt
2991681e1fb7324fb812b2599cc098b2358ed85938ab47c353d0e2e7755272c3  38a5aa41/offsite.tar.gz
fa5c42aa84fb2cb95ca384f5b51a6971faa60f10edb9fadb0ff1ff4a382ec90d  38a5aa41/openapi.json.gz
f42725cf1ab8bf5b00366e2257a228738853a38b9118bf99bcf3eca1a738d540  38a5aa41/policy.txt
1fdc62ac870d08e8ec58c30b9945a59993075749443a176e6feb9554f84aa731  38a5aa41/receipt.tlog-proof
3ba5b05166ff9d297f34ada43fcf617a59eac20e6f6d40cb71ed95387c12a99a  38a5aa41/reports.json.gz
5a29db3da03416f5d687b1314ff7ad36e7025b400aab6b3d28d892e45f8401c1  38a5aa41/statement-1.xml
886d6bcb0355e28b464a3f23694ccb914d3bf642419e648b69c773f0c6f664c1  38a5aa41/statement-2.sta
d32fb6d8bffb5eda89f6d8310fac052dcfb9035dbb1d64d9ff3dba5ea32a9167  38a5aa41/stopped.tar.gz
75d8a630e392f2c261fc576efe361f97a464c108fec6942f451ee67c3bb23e9d  38a5aa41/stored.txt.gz
ef88b2ec16d36fdab8605f706316f64639fe36a0bda8c2f5239822774ffdf0bd  38a5aa41/survivor.tar.gz
0971244066a3436c4de8e4e8e9b516cc547462df46a0576b9444facab5d4d81d  38a5aa41/upgrade.log.gz
`

func TestNoFixtureChanges(t *testing.T) {
	want, got := map[string]string{}, map[string]string{}
	for line := range strings.Lines(strings.TrimSpace(frozen)) {
		sum, path, _ := strings.Cut(strings.TrimSpace(line), "  ")
		want[path] = sum
	}
	folders := os.DirFS(releases)
	check(t, fs.WalkDir(folders, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || !strings.Contains(path, "/") || entry.Name() == "README.md" {
			return err
		}
		content, err := fs.ReadFile(folders, path)
		got[path] = fmt.Sprintf("%x", sha256.Sum256(content))
		return err
	}))
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the fixtures are not those that were recorded (-pinned +found):\n%s", diff)
	}
}

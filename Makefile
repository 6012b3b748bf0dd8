# Targets of Coffer. `make run` and `make test` need nothing but Go.

GO      ?= go
TAGS    := hashicorpmetrics
VERSION ?= $(shell git describe --tags --always --dirty 2>/dev/null || echo dev)

# One set of flags, so that all targets share what is compiled. Tables for a debugger
# slow down each of a hundred links; stack traces and profiles need none.
GIVEN_FLAGS    := $(shell $(GO) env GOFLAGS)
export GOFLAGS := $(GIVEN_FLAGS) -trimpath -tags=$(TAGS) -gcflags=all=-dwarf=false

# Go does without a C compiler where there is none, but not where CC names none.
ifeq ($(shell command -v $(firstword $(shell $(GO) env CC))),)
export CGO_ENABLED = 0
endif

.PHONY: help run cluster build dist check program test tests race lint golangci bench golden geth provider typescript ivms101 compiled-client lint-python previous check-faults faults simulate soak fuzz clients screenshots picture clean
.PHONY: format vet slowest test-packages test-releases test-smoke test-system test-system-packages test-slow
.PHONY: test-race test-dates test-new-year test-summer-time test-deadlines test-faults test-mixed-releases test-other-faults test-all test-image

help: ## Show the targets.
	@grep -hE '^[a-z-]+:.*##' $(MAKEFILE_LIST) | sed 's/:.*## /\t/' | expand -t 16

run: build ## Build, start one node on 127.0.0.1:4001 and walk the main job once.
	bin/coffer dev --tour --brief --log-level warn

cluster: build ## Build and run three nodes on loopback; Ctrl-C stops all.
	bin/coffer dev --nodes 3 --data-dir coffer-cluster

build: ## Build bin/coffer.
	GOGC=400 $(GO) build -ldflags "-s -w -X main.version=$(VERSION)" -o bin/ .

SOURCE_DATE_EPOCH ?= $(shell git log -1 --format=%ct 2>/dev/null || echo 0)

dist: ## Build static programs, Debian packages and an OCI image for amd64 and arm64, and pack the clients, into bin/dist, reproducibly.
	rm -rf bin/dist
	GOFLAGS='$(GIVEN_FLAGS)' $(GO) run -trimpath ./node/tools/dist -version $(VERSION) -tags $(TAGS) -time $(SOURCE_DATE_EPOCH) -out bin/dist

# The packages whose tests drive a browser.
PAGES = $(shell grep -rl --include='*_test.go' '"coffer/http/page/pagetest"' * | sed -E 's|^|coffer/|; s|/[^/]*$$||' | sort -u)

# One package more at a time than there are cores: tests wait for disks and timers.
OVERLAP = -p $$(($$(getconf _NPROCESSORS_ONLN 2>/dev/null || echo 2) + 1))

check: ## Test domains and APIs, but no package with pages, without the race detector: for the daily loop.
	$(IN_MEMORY) GOGC=400 $(GO) test -vet=off $(OVERLAP) ./fsm/... ./ledgerchain ./node/tools/architecture $(filter-out $(PAGES),$(filter coffer/http%,$(PACKAGES)))

# The program that tests start as a process, built once: without the race detector, with the switches of the tag rig.
PROGRAM := $(CURDIR)/bin/test/coffer

# The packages in which goroutines share memory. make test-race runs them a second time, under the race
# detector and with -short, which leaves out their slow tests that make one call at a time.
CONCURRENT := ./node ./cluster ./store ./snapshot ./snapshot/audit ./fsm ./ledgerchain \
  ./node/archiver ./node/command ./node/dev ./node/display ./node/listen ./node/logging ./node/offline ./node/offsite ./node/offsite/place ./node/offsite/replay ./node/offsite/shipper ./node/offsite/site ./node/setup ./node/task ./node/witness ./http/rail/banklink \
  ./http/admin ./http/api ./http/api/budget ./http/api/ratelimit ./http/apitest ./http/auth ./http/console ./http/egress ./http/ledger/client ./http/mail ./http/names ./http/phone ./http/secret \
  ./http/rail/evm ./http/rail/evm/eth ./http/rail/stripe ./http/aevion/veilnetx ./http/vaultspay/atlas ./http/vaultspay/webhooks/decision

# Long tests start early, so that short ones fill the time in which they wait.
EARLY    := ./node/tools/rig . ./http/contract ./node ./cluster ./node/bench ./http/console/... ./fsm/modules
PACKAGES  = $(shell $(GO) list -e -f '{{if or .Error .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' $(EARLY) ./...)

# make test-system has the packages with a browser, an outside server, a compiler or a cluster in real time.
# make test has all others, so that a new package cannot be forgotten.
SYSTEM = $(PAGES) coffer $(addprefix coffer/,cluster node node/bench node/offsite/place node/tools/dist node/tools/rig \
  node/tools/testreport node/tools/vet http/rail/banklink/folder http/rail/banklink/pgp http/rail/evm)
RELEASES := coffer/node/tools/release

# make test also has these tests of SYSTEM: the tour, three nodes that lose their leader, and the data of the first release.
SMOKE := ^TestScripts$$/^tour$$|^TestAClusterSurvivesTheLossOfItsLeader$$|^TestLegacyDataIsUpgraded$$|^TestLegacyBackupsAreRestored$$

# make test leaves these tests of its packages to make test-system. They take long, start a compiler, or race a timeout of the product.
SLOW := ^TestNoCommandTakesMoneyFromWhomScreeningStops|^TestEveryInvariantFindsWhatItIsFor|^TestEveryTypeIsEncodedAsByTheLibrary
SLOW := $(SLOW)|^TestProofsAreTheSameWhenTheLowestTiles|^TestTheTypeScriptClient|^TestAPartnerIsAskedOnce|^TestDuckDB
SLOW_PACKAGES := ./fsm/modules ./http/contract ./node/archiver

# These tests also judge how long the product takes when DEADLINES is set.
TIMED := ^TestFaults$$//^(T1|T7|T8|T19)_|^TestASoleVoterLeadsAtOnce|^TestGracefulRestartsOneByOne|^TestALeaderThatClosesHandsOver
TIMED := $(TIMED)|^TestANameOfAnyLength|^TestNoPayoutReachesTheBankTwice

# The runs without the race detector keep their files in memory, where Linux offers 4 GB that may hold programs.
# The run with the detector and make faults use the disk.
IN_MEMORY = $(shell grep -s ' /dev/shm ' /proc/mounts | grep -qv noexec && df -Pk /dev/shm | awk 'NR == 2 && $$4 > 4e6 { print "TMPDIR=/dev/shm" }')

# Garbage is collected as by a node (node/memory.go). Each target leaves the events of its tests in RESULTS.
# Go reuses the result of an unchanged package unless TESTFLAGS is -count=1. It cannot see a change of
# PROGRAM or of a server, so the tests that start one always get that flag.
RESULTS := bin/test/results
TEST     = COFFER_TEST_PROGRAM=$(PROGRAM) GOGC=400 GORACE=atexit_sleep_ms=0 bin/testreport run $(RESULTS)/$@.json \
  $(GO) test -json -vet=off -timeout 30m $(TESTFLAGS)
# Tiers and their parts run in turn also under make -j: they share a budget of memory, or need an idle machine.
EACH     = $(MAKE) --no-print-directory --keep-going --assume-old=program --jobs=1

program:
	$(GO) build -o bin/ ./node/tools/testreport
	GOGC=400 $(GO) build -tags $(TAGS),rig -ldflags=-w -o $(PROGRAM) .

# Few programs run at once, each with a limit, so that 4 GB are enough on any number of cores.
test: export GOMEMLIMIT ?= 800MiB
test: export GOMAXPROCS ?= 2
test: program ## Check format, vet, and test every domain and API, all releases' data, the tour and a failover. Needs only Go.
	@$(EACH) format vet test-packages test-releases test-smoke

test-packages: program
	@$(IN_MEMORY) $(TEST) -p 3 -skip '$(SLOW)' $(filter-out $(SYSTEM) $(RELEASES),$(PACKAGES))

test-releases: program
	@$(IN_MEMORY) $(TEST) -count=1 -parallel 3 $(RELEASES)

test-smoke: program
	@$(IN_MEMORY) $(TEST) -count=1 -p 3 -run '$(SMOKE)' . ./node ./node/tools/rig

test-system: program ## Test with browsers, outside servers and real clusters. A test whose tool is missing is skipped.
	@$(EACH) test-system-packages test-slow

test-slow: program
	@$(IN_MEMORY) $(TEST) -count=1 $(OVERLAP) -run '$(SLOW)' $(SLOW_PACKAGES)

test-system-packages: program
	@$(IN_MEMORY) $(TEST) -count=1 $(OVERLAP) $(filter $(SYSTEM),$(PACKAGES))

# An empty test of a standard package shows whether the detector can be built here. CI insists on it.
test-race: program ## Test the packages with goroutines under the race detector.
	@if $(GO) test -race -run '^$$' errors >/dev/null 2>&1; then $(TEST) -count=1 $(OVERLAP) -race -short $(CONCURRENT); else \
	  echo "The race detector needs a C compiler: no test has run with it."; test -z "$(CI)"; fi

# DATED has the packages whose results depend on the day, and UNDATED their tests that do not.
DATED   := ./http/contract ./http/console/books ./http/console/bank ./http/vaultspay ./http/virtuoz/staff
UNDATED := ^TestAPI$$/^road$$|^TestIVMS101|^TestACustomerReadsHelp|^TestOpenAPI$$|$(SLOW)

test-dates: program ## Run the dated tests at 23:30 on 31 December, and while Europe's summer time ends.
	@$(EACH) test-new-year test-summer-time

test-new-year:    override export CLOCK = 2027-12-31T23:30:00Z
test-summer-time: override export CLOCK = 2027-10-31T00:59:55Z
test-new-year test-summer-time: program
	@TZ=Europe/Berlin $(IN_MEMORY) $(TEST) -count=1 $(OVERLAP) -skip '$(UNDATED)' $(DATED)

test-deadlines: program ## Judge the product's deadlines, such as that of a failover. Needs an idle machine.
	@DEADLINES=1 $(IN_MEMORY) $(TEST) -count=1 -p 1 -run '$(TIMED)' ./cluster ./http/screening/match ./node/tools/rig

# These clusters mostly wait, so the longest round runs beside the other two.
test-faults: program previous ## Run one round each of the faults membership, mixed-releases and postings. Needs an idle machine.
	@$(EACH) --jobs=2 test-mixed-releases test-other-faults

test-mixed-releases: ROUNDS = T23
test-other-faults:   ROUNDS = T17|T24
test-mixed-releases test-other-faults: program
	@FAULTS=1 COUNT=1 LANES=1 $(IN_MEMORY) $(TEST) -count=1 -run '^TestFaults$$/^($(ROUNDS))_' ./node/tools/rig

test-all: program ## Run all test targets above and lint, with the tools that are installed.
	@$(EACH) TESTFLAGS=-count=1 test test-system test-dates test-race lint test-deadlines test-faults

test-image: dist ## Unpack the image with skopeo and umoci, and set up three nodes from it.
	IMAGE=$$(ls $(CURDIR)/bin/dist/*.oci.tar) $(GO) test -count=1 -tags $(TAGS),image -v -run TestThreeNodesRunFromTheImage ./node/tools/rig

tests: program
	@$(EACH) TESTFLAGS=-count=1 test-packages test-releases test-system test-race

slowest: ## List the slowest packages and tests of the latest runs.
	@$(GO) run ./node/tools/testreport slowest $(RESULTS)/*.json

race: program ## Run the tests of make test and make test-system, all with the race detector.
	$(TEST) -count=1 -race ./...

screenshots: ## Picture every page, wide and narrow, light and dark, into screenshots/. Needs Chromium.
	SCREENSHOTS=$(CURDIR)/screenshots $(GO) test -count=1 $(PAGES)

picture: ## Renew the README's picture of the console. Needs Chromium.
	SCREENSHOTS=$(CURDIR)/screenshots $(GO) test -count=1 -run TestTheOverviewShowsAMonthOfBusiness ./http/console/books
	cp screenshots/console.png docs/console.png

clients: ## Generate clients for Go and TypeScript, and move money with them.
	CLIENTS=1 $(GO) test ./http/contract -run GeneratedClients

format:
	@files=$$("$$($(GO) env GOROOT)/bin/gofmt" -l .) && test -z "$$files" || { echo "$$files"; echo "gofmt these files"; exit 1; }

vet:
	GOGC=400 $(GO) vet ./...

lint: export GOGC = 400
lint: format ## Check format, and vet for Linux, macOS and Windows.
	$(GO) build -o bin/ ./node/tools/vet
	nice bin/vet linux/amd64,$(TAGS) linux/amd64,$(TAGS),rig linux/arm64,$(TAGS) darwin/arm64,$(TAGS) windows/amd64,$(TAGS)

# Where .ci/install puts the oldest Python that the client supports, with its linters.
PYTHON_CLIENT := http/ledger/client/python
PYTHON_TOOL    = PATH="$(USER_CACHE)/coffer/python/bin:$$PATH"

lint-python: ## Run ruff and mypy --strict on the client for Python and on its test programs. .ci/install python installs both.
	$(PYTHON_TOOL) ruff check --no-cache --config $(PYTHON_CLIENT)/pyproject.toml $(PYTHON_CLIENT) testdata/clients
	$(PYTHON_TOOL) ruff format --check --no-cache --config $(PYTHON_CLIENT)/pyproject.toml $(PYTHON_CLIENT) testdata/clients
	for program in testdata/clients/*-python/main.py; do \
	  $(PYTHON_TOOL) mypy --strict --python-version 3.10 --cache-dir bin/mypy $(PYTHON_CLIENT)/coffer_ledger $$program || exit; \
	done

golangci: ## Run golangci-lint on the Go files added after the release b52b99c; installs it once.
	GOGC=400 GOMEMLIMIT=3GiB .ci/golangci

bench: build ## Measure. BENCH="--only transfers,batches --against OTHER/coffer" compares two builds in pairs; --help lists the rest.
	$(GO) run ./node/tools/measure $(BENCH)

golden: ## Rewrite all goldens; read the diff. What is in testdata/releases is never rewritten.
	$(GO) test ./fsm/modules ./http/contract -run 'Golden|Wire|Permanent|OldLog|API' -update
	$(GO) test . -run TestScripts/version -update
	$(GO) test ./node/tools/manual -run Reference -update

# Where http/rail/evm/gethtest looks for it: below the cache directory of the user.
GETH_VERSION := 1.16.9
USER_CACHE   := $(if $(filter Darwin,$(shell uname)),$(HOME)/Library/Caches,$(or $(XDG_CACHE_HOME),$(HOME)/.cache))
GETH_DIR     := $(USER_CACHE)/coffer/geth-$(GETH_VERSION)

geth: ## Build geth once, in about five minutes. Without it the tests on a real chain are skipped.
	test -x "$(GETH_DIR)/geth" || GOBIN="$(GETH_DIR)" GOFLAGS='$(GIVEN_FLAGS)' CGO_ENABLED=0 $(GO) install -trimpath github.com/ethereum/go-ethereum/cmd/geth@v$(GETH_VERSION)

# Where http/oidc/oidctest looks for it. The lock file pins every package, and no script of theirs runs.
PROVIDER_DIR  := $(USER_CACHE)/coffer/oidc-provider-8.8.1
PROVIDER_LOCK := http/oidc/oidctest/testdata/package-lock.json

provider: ## Install npm's oidc-provider once. Without it the test of single sign-on in a browser is skipped.
	@cmp -s $(PROVIDER_LOCK) "$(PROVIDER_DIR)/installed" && exit; \
	mkdir -p "$(PROVIDER_DIR)" && cp $(dir $(PROVIDER_LOCK))package*.json "$(PROVIDER_DIR)" && cd "$(PROVIDER_DIR)" && rm -f installed && \
	npm ci --ignore-scripts --no-audit --no-fund --loglevel=error && cp package-lock.json installed

# Where node/tools/rig looks for the compiler of the client for TypeScript.
TYPESCRIPT     := 5.9.3
TYPESCRIPT_DIR := $(USER_CACHE)/coffer/typescript
TSC            := $(TYPESCRIPT_DIR)/node_modules/.bin/tsc

typescript: ## Install npm's typescript once. Without it the client for TypeScript is not tested.
	@"$(TSC)" --version 2>/dev/null | grep -qx 'Version $(TYPESCRIPT)' && exit; \
	npm install --prefix "$(TYPESCRIPT_DIR)" --ignore-scripts --no-audit --no-fund --loglevel=error typescript@$(TYPESCRIPT)

# Where http/virtuoz/staff looks for the judge of Travel Rule exports.
IVMS101     := 2.0.0
IVMS101_DIR := $(USER_CACHE)/coffer/ivms101

ivms101: ## Install npm's ivms101 once. Without it no outside validator judges the Travel Rule exports.
	@grep -qs '"version": "$(IVMS101)"' "$(IVMS101_DIR)/node_modules/ivms101/package.json" && exit; \
	npm install --prefix "$(IVMS101_DIR)" --ignore-scripts --no-audit --no-fund --loglevel=error ivms101@$(IVMS101)

# The program carries the compiled client, so that neither its build nor its users need a compiler.
TYPESCRIPT_CLIENT := http/ledger/client/typescript
COMPILED          ?= $(TYPESCRIPT_CLIENT)/compiled

compiled-client: typescript ## Compile the client for TypeScript after a change of its sources. Commit the result.
	rm -rf "$(COMPILED)/esm" "$(COMPILED)/cjs"
	"$(TSC)" --project $(TYPESCRIPT_CLIENT) --outDir "$(COMPILED)/esm"
	"$(TSC)" --project $(TYPESCRIPT_CLIENT) --outDir "$(COMPILED)/cjs" --module commonjs --moduleResolution node10 --declaration false --removeComments --noCheck

# The release that shares a cluster with these sources in fault T23. node/tools/rig looks for it there.
PREVIOUS     := 38a5aa41
PREVIOUS_DIR := $(USER_CACHE)/coffer/release-$(PREVIOUS)

previous: ## Build the previous release once, from the history of git, for the mixed cluster of make faults.
	@test -x "$(PREVIOUS_DIR)/coffer" && exit; \
	git cat-file -e '$(PREVIOUS)^{commit}' 2>/dev/null || { \
	  echo "The mixed cluster needs release $(PREVIOUS), and the history of git lacks that commit here: use a full clone, or git fetch --unshallow."; exit 2; }; \
	mkdir -p "$(PREVIOUS_DIR)" && sources=$$(mktemp -d "$(PREVIOUS_DIR)/sources.XXXXXX") && trap 'rm -rf "$$sources"' EXIT && \
	git archive $(PREVIOUS) | tar -x -C "$$sources" && cd "$$sources" && \
	GOGC=400 $(GO) build -buildvcs=false -ldflags "-w -X main.version=$(PREVIOUS)" -o bin/ . && mv bin/coffer "$(PREVIOUS_DIR)/coffer"

# FAULT is a name or a code. The tests are named by the codes.
FAULT_NAMES := kill-one:T1 kill-all:T2 kill-single:T3 crash:T4 power-loss:T5 disk-errors:T7 partition:T8 paused-leader:T9 vote-storm:T10
FAULT_NAMES := $(FAULT_NAMES) divergent-log:T11 disk-full:T12 bit-flips:T14 foreign-files:T15 cut-snapshot:T16 membership:T17 rolling-restart:T19 repeats:T20
FAULT_NAMES := $(FAULT_NAMES) backup:T21 withdrawal:T22 mixed-releases:T23 postings:T24 site-loss:T25 clients:T26 bank-link:T27 blockchain:EVM
override FAULT := $(or $(patsubst $(FAULT):%,%,$(filter $(FAULT):%,$(FAULT_NAMES))),$(FAULT))

# With FAULTS a fault runs as often as it is stated, in lanes: clusters side by side,
# each renewed after a few rounds. FAULT=T8 picks one fault, COUNT=20 how often, over
# all lanes, LANES=6 how many lanes instead of the fault's own number, MINUTES=40
# begins no lap later than that (of each fault; a lap takes one to three minutes),
# SEED=1 the first seed. Every fault ends with a line "FAULTS ...": counts, violations
# and figures, also when its time was over. Of a lap that failed the files stay.
faults: check-faults $(if $(filter T23,$(FAULT)),,geth) $(if $(filter-out T23,$(FAULT)),,previous) ## Long fault loops on every package. FAULT=partition COUNT=20 MINUTES=40 LANES=6 SEED=1: see docs/contribute/faults.md.
	@if [ -n "$(FAULT)" ]; then \
	  FAULTS=1 $(GO) test -count=1 -timeout 24h ./store ./cluster ./node ./node/tools/rig -run '^TestFaults$$/^$(FAULT)_|^Test$(FAULT)[A-Z]' -v; \
	else \
	  FAULTS=1 $(GO) test -count=1 -timeout 96h ./store/... ./cluster ./node ./node/tools/rig -v; \
	fi

simulate: ## Let seeded years pass at a bank, and judge them. SEED=1 COUNT=10: see docs/contribute/simulation.md.
	@for given in 'SEED=$(SEED)' 'SHRINK=$(SHRINK)'; do \
	  echo "$$given" | grep -qE '=[0-9]{0,18}$$' || { echo "$$given: give a whole number of at most 18 digits"; exit 2; }; \
	done
	@for given in 'COUNT=$(COUNT)' 'DAYS=$(DAYS)' 'WAIT=$(WAIT)'; do \
	  echo "$$given" | grep -qE '=([1-9][0-9]{0,3})?$$' || { echo "$$given: give a whole number from 1 to 9999"; exit 2; }; \
	done
	@YEARS=1 STORY='$(abspath $(STORY))' KEEP='$(abspath $(KEEP))' $(IN_MEMORY) GOGC=400 $(GO) test -count=1 -timeout 96h ./node/tools/simulate -run '^TestYears$$' -v

# A mistyped value is refused before anything is built, and does not turn a short run into one of hours.
check-faults:
	@test -z '$(FAULT)' || grep -rqE 'func Test$(FAULT)[A-Z]|"$(FAULT)_' --include=*_test.go store cluster node || { \
	  echo 'There is no fault $(FAULT). The names and codes are: $(FAULT_NAMES)'; exit 2; }
	@for given in 'COUNT=$(COUNT)' 'LANES=$(LANES)' 'MINUTES=$(MINUTES)'; do \
	  echo "$$given" | grep -qE '=([0-9]*[1-9][0-9]*)?$$' || { echo "$$given: give a whole number above zero"; exit 2; }; \
	done

soak: faults ## The former name of make faults.

fuzz: ## Fuzz every decoder for FUZZTIME each.
	@for package in $$($(GO) list ./...); do \
	  for target in $$($(GO) test -list '^Fuzz' $$package | grep '^Fuzz'); do \
	    echo "== $$package $$target"; \
	    $(GO) test -run '^$$' -fuzz "^$$target\$$" -fuzztime $${FUZZTIME:-30s} -fuzzminimizetime 10x $$package || exit 1; \
	  done; \
	done

clean: ## Remove what the targets made, but not the data.
	rm -rf bin

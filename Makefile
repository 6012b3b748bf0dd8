# Targets of Coffer. `make run` and `make test` need nothing but Go.

GO                ?= go
TAGS              := hashicorpmetrics
VERSION           ?= $(shell git describe --tags --always --dirty 2>/dev/null || echo dev)
SOURCE_DATE_EPOCH ?= $(shell git log -1 --format=%ct 2>/dev/null || echo 0)
PLATFORMS         := linux/amd64,$(TAGS) linux/amd64,$(TAGS),rig,image,race,measure linux/arm64,$(TAGS) darwin/arm64,$(TAGS),measure windows/amd64,$(TAGS)

# One set of flags, so that all targets share what is compiled. Tables for a debugger
# slow down each of a hundred links; stack traces and profiles need none.
GIVEN_FLAGS    := $(shell $(GO) env GOFLAGS)
export GOFLAGS := $(GIVEN_FLAGS) -trimpath -tags=$(TAGS) -gcflags=all=-dwarf=false
export GO TAGS

# Go does without a C compiler where there is none, but not where CC names none.
ifeq ($(shell command -v $(firstword $(shell $(GO) env CC))),)
export CGO_ENABLED = 0
endif

# Tiers and their parts run in turn also under make -j: they share a budget of memory, or need an idle machine.
EACH = $(MAKE) --no-print-directory --keep-going --assume-old=program --jobs=1

# make test has two parts, whose results it adds up. The smoke tests mostly wait, so they run beside the others.
QUICK_RESULTS = bin/test/results/test-packages.json bin/test/results/test-smoke.json

# No target is a file.
.PHONY: $(shell sed -n 's/^\([a-z][a-z0-9-]*\):.*/\1/p' Makefile)
.DEFAULT_GOAL := help

## Start here
run: build ## Build, start one node on 127.0.0.1:4001 and load a sample company.
	bin/coffer dev --sample --log-level warn

# Few programs run at once, each with a limit, so that 4 GB are enough on any number of cores.
test: export GOMEMLIMIT ?= 800MiB
test: export GOMAXPROCS ?= 2
test: export REPLAYS ?= one
test: program ## Check format, and test every domain and API, all releases' data, the tour and a failover.
	@rm -f $(QUICK_RESULTS)
	@REPORT=part $(EACH) --jobs=2 test-packages format test-smoke; status=$$?; bin/testreport total $(QUICK_RESULTS) && exit $$status
build: ## Build bin/coffer.
	GOGC=400 $(GO) build -ldflags "-s -w -X main.version=$(VERSION)" -o bin/ .
cluster: build ## Build and run three nodes on loopback; Ctrl-C stops all.
	bin/coffer dev --nodes 3 --data-dir coffer-cluster
help: ## Show the targets.
	@awk -F '(:.*)?## ' '/^## / { print gap $$2; gap = "\n" } /^[a-z0-9-]+:.*## / { printf "  %-16s %s\n", $$1, $$2 }' Makefile

## Change the code
check: export REPLAYS ?= one
check: ## Test only the domains and the APIs without pages.
	@.ci/test $@
golden: ## Rewrite the golden files, except those of releases. Read the diff.
	@.ci/test $@
lint: format ## Check format, and vet for Linux, macOS and Windows.
	GOGC=400 nice $(GO) run ./node/tools/vet $(PLATFORMS)
golangci: ## Run golangci-lint on the Go files added after the release b52b99c.
	GOGC=400 GOMEMLIMIT=3GiB .ci/golangci
lint-python: ## Run ruff and mypy on the client for Python, after .ci/install python.
	.ci/clients lint-python
lint-openapi: ## Run Redocly on the OpenAPI documents, after .ci/install redocly.
	.ci/clients lint-openapi
compiled-client: typescript ## Compile the clients for TypeScript. Commit the result.
	.ci/clients compile-typescript
flags: ## Print the GOFLAGS with which your own go commands reuse what make has compiled.
	@echo "$$GOFLAGS"
clean: ## Remove what the targets made, but not the data.
	rm -rf bin

## Test more (docs/contribute/testing.md)
test-system: program ## Test with browsers, outside servers and real clusters.
	@$(EACH) test-system-packages test-slow
test-race: program ## Test the packages with goroutines under the race detector.
	@.ci/test $@
test-dates: program ## Run the dated tests on 31 December, and while Europe's summer time ends.
	@$(EACH) test-new-year test-summer-time
test-deadlines: program ## Judge deadlines, such as that of a failover. Needs an idle machine.
	@.ci/test $@
test-faults: program previous ## Run one round each of three faults. Needs an idle machine.
	@$(EACH) --jobs=2 test-mixed-releases test-other-faults
test-all: program ## Run make test, the five tiers above and the checks of make lint.
	@$(EACH) TESTFLAGS=-count=1 REPLAYS=all test test-system test-dates test-race lint test-deadlines test-faults
test-image: dist ## Set up three nodes from the image. Needs skopeo and umoci.
	@.ci/test $@
clients: ## Generate clients for Go and TypeScript, and move money with them.
	@.ci/test $@
slowest: ## List the slowest packages and tests of the latest runs.
	@$(GO) run ./node/tools/testreport slowest bin/test/results/*.json

## Run for long
faults: ## Break real clusters. FAULT=partition COUNT=20: see docs/contribute/testing.md#faults.
	@.ci/faults
simulate: ## Let seeded years pass at a bank. SEED=1 COUNT=10: see docs/contribute/testing.md#a-simulated-year.
	@STORY='$(abspath $(STORY))' KEEP='$(abspath $(KEEP))' .ci/test $@
fuzz: ## Fuzz every decoder for FUZZTIME each.
	@.ci/test $@
race: program ## Test every package under the race detector.
	@.ci/test $@
bench: build ## Measure. BENCH=--help lists the options.
	$(GO) run -tags $(TAGS),measure ./node/tools/measure $(BENCH)

## Publish
dist: ## Build programs, Debian packages, an OCI image, SBOMs and the clients into bin/dist, reproducibly.
	rm -rf bin/dist
	GOFLAGS='$(GIVEN_FLAGS)' $(GO) run -trimpath ./node/tools/dist -version $(VERSION) -tags $(TAGS) -time $(SOURCE_DATE_EPOCH) -out bin/dist
screenshots: ## Picture every page into screenshots/. Needs Chromium.
	@.ci/test $@
picture: program ## Renew the manual's pictures of the console. Needs Chromium.
	@.ci/test $@

## Install one tool of the tests (.ci/install installs all)
geth: ## Build geth, for the tests on a real chain. This takes minutes.
provider: ## Install npm's oidc-provider, for single sign-on.
typescript: ## Install npm's typescript, for its client.
ivms101: ## Install npm's ivms101, which judges Travel Rule exports.
previous: ## Build the previous release from the history of git, for the mixed cluster.
geth provider typescript ivms101 previous:
	@.ci/install $@

# The rest are parts of the targets above. Tests start the program with the switches of the tag rig.
program:
	$(GO) build -o bin/ ./node/tools/testreport
	GOGC=400 $(GO) build -tags $(TAGS),rig -ldflags=-w -o bin/test/coffer .
format:
	@files=$$("$$($(GO) env GOROOT)/bin/gofmt" -l .) && test -z "$$files" || { echo "$$files"; echo "gofmt these files"; exit 1; }
test-packages:        program; @.ci/test $@
test-smoke:           program; @.ci/test $@
test-system-packages: program; @.ci/test $@
test-slow:            program; @.ci/test $@
test-new-year:        program; @.ci/test $@
test-summer-time:     program; @.ci/test $@
test-mixed-releases:  program; @.ci/test $@
test-other-faults:    program; @.ci/test $@

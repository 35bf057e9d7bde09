# Everyday tasks. CONTRIBUTING.md says which tools they need.
PROFILE   := $(CURDIR)/cmd/mqsim/release.pgo
PLATFORMS := linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64
DIST      := dist
CATALOGUE := internal/base/i18n/zh

.PHONY: test lint generate-quick generate kafka-settings seeds baseline animation sequences preview-time worker-campaign capacity-campaign \
	real-runs real-comparison real-score growth real-rates cpu-costs cpu-speed mutants bench archives translated dist

# make test LONG=1 also runs the long tests, as .ci/run does. EXHAUSTIVE=1 also runs the campaigns in full, as .ci/nightly does.
test:
	MQSIM_LONG=$(LONG) MQSIM_EXHAUSTIVE=$(EXHAUSTIVE) go test -timeout 60m ./...

lint:
	.ci/lint

# Rewrites the embed lists, schema, reference and catalogue. It runs no simulation and changes no golden file.
generate-quick:
	go run ./cmd/dev/generate/enginesource
	go test ./internal/study -run TestFilesAreGenerated -update
	go generate ./...
	go test ./cmd/internal/cli -run TestReferenceIsCurrent -update
	go test ./cmd/internal/stored -run TestPageOfJSONKeys -update
	go test ./cmd/dev/generate/translations -run TestCatalogue -update

# Also rewrites every golden file and generated page, by running the long tests. Read the diff.
generate: generate-quick
	MQSIM_UPDATE=1 go test -timeout 40m ./...
	go -C cmd/dev/accuracy/conformance test . -run TestPageOfRequests -update

# After adding a release of Kafka to its profile: reads the names of the settings from each release's jars. It needs Maven and a JDK.
kafka-settings:
	go run ./cmd/dev/generate/kafkasettings -dir $(DIST)/kafka-settings

# Checks the library's expectations and reports on 20 seeds, where CI takes one. Run it before renewing the baseline.
seeds:
	go test ./runner -run 'TestLibrary$$' -long -seeds 20 -timeout 60m

# After a change that is meant to change results.
baseline:
	go run ./cmd/mqsim run -k '*' --case '*' -q --other-seeds 0 --force -f baseline -o runner/testdata/library-baseline.json

# Records the animations of both READMEs. It needs Chromium and a Chinese font.
animation:
	go run ./cmd/dev/generate/pagetool animation docs/images/play.gif
	go run ./cmd/dev/generate/pagetool animation docs/images/play.zh-CN.gif

# Follows messages through every system of the library, and compares what is shown with the run's history and trace.
sequences:
	go test ./runner -run TestSequencesOfTheLibrary -sequences 1000000 -timeout 1h

# Builds the static site and measures in Chromium its first task on a slow link, the front page's responses and each scenario's preview.
preview-time:
	go run ./cmd/mqsim play --static dist/mqsim-page
	go run ./cmd/dev/generate/pagetool slow dist/mqsim-page
	go run ./cmd/dev/generate/pagetool front dist/mqsim-page
	go run ./cmd/dev/generate/pagetool previews dist/mqsim-page

# Runs examples/kafka-worker under 100 fault schedules, and finds its planted bugs. It needs confluent-kafka, and mostly waits.
worker-campaign:
	go build -o $(DIST)/mqsim ./cmd/mqsim
	MQSIM=$(abspath $(DIST))/mqsim examples/kafka-worker/campaign

# Compares capacity with long runs and with the arithmetic, on random clusters of up to 30 brokers and 2,000 partitions.
capacity-campaign:
	go test ./cmd/internal/capacity -v -timeout 0 -run TestRandomClusters -clusters $(or $(CLUSTERS),60)

# make real-runs SEEDS=1..45 [BUDGET=1h] runs random scenarios on real brokers, and resumes if it is repeated. See the README beside STORE.
STORE ?= cmd/internal/verify/testdata/real/random
real-runs:
	go run ./cmd/dev/accuracy/failures -budget $(or $(BUDGET),0) -store '$(STORE)' -logs '$(LOGS)' run $(or $(SEEDS),$(error name the seeds: SEEDS=1..45))

# make real-comparison [CELLS=blackout] [RUNS=2] [BUDGET=1h] runs the comparison's failures on real brokers, and resumes if it is repeated.
real-comparison:
	go run ./cmd/dev/accuracy/failures -budget $(or $(BUDGET),0) -runs $(or $(RUNS),1) -logs '$(LOGS)' cells $(CELLS)

# Scores the stored runs, or the random ones of SEEDS, blind and with today's models. It needs no broker.
real-score:
	go run ./cmd/dev/accuracy/failures -store '$(STORE)' score $(SEEDS)

# Counts the statements of all packages at ten times the size, and lists those that grow fastest. .ci/nightly leaves out the engines.
growth:
	go test ./cmd/dev/rules/growth -v -run TestWork -exhaustive -everything

# Measures the comparison's setups, or those of SETUPS, on real brokers, and scores the models. All take 35 minutes on an idle Linux machine.
real-rates:
	go run ./cmd/dev/accuracy/measure $(or $(SETUPS),rates)
	go test ./cmd/dev/accuracy/rates -run 'TestModelsAgree|TestPage' -measure

# Measures real brokers for 20 minutes on an idle Linux machine, and rewrites the models' costs. Set sim.Speedup for that machine.
cpu-costs:
	go run ./cmd/dev/accuracy/measure machine kafka rocketmq rabbitmq mirrored
	go test ./cmd/dev/accuracy/cpucost -run TestModels -update
	go test ./cmd/dev/accuracy/cpucost -update

# Prints this machine's cpu.speed.
cpu-speed:
	go run ./cmd/dev/accuracy/measure speed

# Mutates the packages of cmd/dev/rules/mutate/scope.yaml, or those of PACKAGES, and renews cmd/dev/rules/mutate/README.md. It resumes after an interruption.
# KEEP=1 tries only new mutants and survivors.
mutants:
	go run ./cmd/dev/rules/mutate $(if $(KEEP),-keep) $(PACKAGES)

bench:
	go test -run '^$$' -bench '$(or $(BENCH),Scenario|Batches|Production|ManyClients)' -count 6 -pgo $(PROFILE) ./runner

# One archive for each platform. Its program has the digests of the source in place of the source itself.
archives:
	set -e; stamp=$$(go run ./cmd/dev/generate/stamp); for platform in $(PLATFORMS); do \
		os=$${platform%/*} arch=$${platform#*/}; name=mqsim-$$os-$$arch; \
		CGO_ENABLED=0 GOOS=$$os GOARCH=$$arch go build -tags mqsim_release -trimpath -pgo "$(PROFILE)" -gcflags all=-dwarf=false \
			-ldflags "-s -w $$stamp" -o "$(DIST)/$$name/" ./cmd/mqsim; \
		cp deploy/archive/README*.md "$(DIST)/$$name"; \
		mkdir -p "$(DIST)/$$name/examples"; cp examples/server.properties "$(DIST)/$$name/examples"; \
		(cd "$(DIST)"; if [ $$os = windows ]; then zip -qr $$name.zip $$name; else tar -czf $$name.tar.gz $$name; fi; rm -r $$name); \
	done

# A release has no sentence that is marked as untranslated.
translated:
	@if grep -Hn -A1 '^#, untranslated' "$(CATALOGUE)"/*.po; then echo 'translate these entries before a release' >&2; exit 1; fi

dist: translated
	rm -rf "$(DIST)"/mqsim-*
	$(MAKE) archives
	go run ./cmd/mqsim play --static "$(DIST)/mqsim-page"
	cd "$(DIST)" && tar -czf mqsim-page.tar.gz mqsim-page && rm -r mqsim-page
	cd "$(DIST)" && shasum -a 256 mqsim-* > SHA256SUMS

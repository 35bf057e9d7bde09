# Everyday tasks. CONTRIBUTING.md explains them.
PROFILE   := $(CURDIR)/cmd/mqsim/release.pgo
PLATFORMS := linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64

.PHONY: test lint generate baseline animation preview-time bench dist

# make test EXHAUSTIVE=1 runs every sweep in full, as CI does.
test:
	MQSIM_EXHAUSTIVE=$(EXHAUSTIVE) go test -timeout 40m ./...

lint:
	.ci/lint

# Rewrites everything that is generated from the source: embed lists, schema, reference, catalogue and golden files.
generate:
	go run ./internal/dev/enginesource
	go generate ./...
	go run ./cmd/mqsim explain --markdown > docs/reference.md
	MQSIM_UPDATE=1 go test -timeout 40m ./...

# After a change that is meant to change results.
baseline:
	go run ./cmd/mqsim run -k '*' -q -f baseline -o docs/ci/baseline.json

# Records the animation of the README. It needs Chromium.
animation:
	go test ./play -run TestAnimation -animation $(CURDIR)/docs/play.gif

# Builds the static site and measures in Chromium how long each scenario's preview takes.
preview-time:
	go run ./cmd/mqsim play --static dist/mqsim-page
	go test ./play -v -timeout 30m -run TestPreviewTime -site $(CURDIR)/dist/mqsim-page

bench:
	go test -run '^$$' -bench '$(or $(BENCH),Scenario|Batches)' -count 6 -pgo $(PROFILE) ./runner

dist:
	rm -rf dist && mkdir dist
	set -e; for platform in $(PLATFORMS); do \
		os=$${platform%/*} arch=$${platform#*/}; name=mqsim-$$os-$$arch; \
		CGO_ENABLED=0 GOOS=$$os GOARCH=$$arch go build -trimpath -pgo $(PROFILE) -ldflags '-s -w' -o dist/$$name/ ./cmd/mqsim; \
		cp README.md README.zh-CN.md dist/$$name; \
		if [ $$os = windows ]; then (cd dist && zip -qr $$name.zip $$name); else tar -C dist -czf dist/$$name.tar.gz $$name; fi; \
		rm -r dist/$$name; \
	done
	go run ./cmd/mqsim play --static dist/mqsim-page
	tar -C dist -czf dist/mqsim-page.tar.gz mqsim-page && rm -r dist/mqsim-page
	cd dist && shasum -a 256 mqsim-* > SHA256SUMS

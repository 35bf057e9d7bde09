package install

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/gofrs/flock"

	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// pin is a release that can be fetched: as Maven artifacts, or from conda-forge if it has none.
type pin struct {
	model, version, lib string
	artifacts           []string
}

// pins have one release of each supported line. Kafka gets the logging library of its own archive.
var pins = []pin{
	{"kafka", "3.9.1", "libs", []string{"org.apache.kafka:kafka_2.13:3.9.1", "org.slf4j:slf4j-reload4j:1.7.36"}},
	kafka4("4.1.0", "2.24.3"),
	kafka4("4.4.0", "2.25.4"),
	rocketMQ("4.9.7"), // Maven did not find the broker of 4.9.8
	rocketMQ("5.3.3"),
	rocketMQ("5.5.1"),
	{model: "rabbitmq", version: "3.13.7"},
	{model: "rabbitmq", version: "4.2.5"},
}

func kafka4(version, log4j string) pin {
	return pin{"kafka", version, "libs", []string{"org.apache.kafka:kafka_2.13:" + version,
		"org.apache.logging.log4j:log4j-slf4j-impl:" + log4j, "org.apache.logging.log4j:log4j-core:" + log4j}}
}

func rocketMQ(version string) pin {
	p := pin{model: "rocketmq", version: version, lib: "lib"}
	for _, part := range []string{"broker", "namesrv", "tools"} {
		p.artifacts = append(p.artifacts, "org.apache.rocketmq:rocketmq-"+part+":"+version)
	}
	return p
}

// complete is the file that marks a finished download. A conda environment cannot be renamed into place.
const complete = ".complete"

// Cache is the directory of fetched distributions.
type Cache string

// UserCache returns $MQSIM_BROKERS, or a directory in the user's cache.
func UserCache() (Cache, error) {
	dir := os.Getenv("MQSIM_BROKERS")
	if dir == "" {
		base, err := os.UserCacheDir()
		if err != nil {
			return "", err
		}
		dir = filepath.Join(base, "mqsim", "brokers")
	}
	dir, err := filepath.Abs(dir)
	return Cache(dir), err
}

func pinOf(model, version string) (pin, bool) {
	for _, p := range pins {
		if p.model == model && Line(p.version) == Line(version) {
			return p, true
		}
	}
	return pin{}, false
}

// Pinned returns the pinned release in the line of a version, whether or not it has been fetched.
func (c Cache) Pinned(model, version string) (Distribution, bool) {
	p, ok := pinOf(model, version)
	home := filepath.Join(string(c), model, p.version)
	if _, err := os.Stat(filepath.Join(home, complete)); err == nil {
		if d, err := Open(home); err == nil {
			return d, ok
		}
	}
	return Distribution{Model: model, Version: p.version, Home: home}, ok
}

// Fetch downloads the pinned release in the line of a version, unless the cache has it.
func (c Cache) Fetch(ctx context.Context, model, version string) (Distribution, error) {
	d, ok := c.Pinned(model, version)
	if !ok {
		return d, i18n.Errorf("%s %s cannot be fetched", model, version)
	}
	if err := os.MkdirAll(filepath.Dir(d.Home), 0o755); err != nil {
		return d, err
	}
	lock := flock.New(d.Home + ".lock")
	if _, err := lock.TryLockContext(ctx, time.Second); err != nil {
		return d, err
	}
	defer func() { _ = lock.Unlock() }()
	d, _ = c.Pinned(model, version)
	if d.Installed() {
		return d, nil
	}
	p, _ := pinOf(model, version)
	if err := p.download(ctx, d.Home); err != nil {
		return d, err
	}
	if err := os.WriteFile(filepath.Join(d.Home, complete), nil, 0o644); err != nil {
		return d, err
	}
	return Open(d.Home)
}

func (p pin) download(ctx context.Context, home string) error {
	if err := os.RemoveAll(home); err != nil { // what an interrupted download has left
		return err
	}
	if p.artifacts == nil {
		return Exec(ctx, filepath.Dir(home), "micromamba", "create", "-q", "-y", "-p", home,
			"--override-channels", "-c", "conda-forge", "rabbitmq-server="+p.version)
	}
	pom := []byte("<project><modelVersion>4.0.0</modelVersion><groupId>mqsim</groupId><artifactId>broker</artifactId><version>1</version><dependencies>\n")
	for _, artifact := range p.artifacts {
		id := strings.Split(artifact, ":")
		pom = fmt.Appendf(pom, "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>\n", id[0], id[1], id[2])
	}
	if err := os.Mkdir(home, 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(home, "pom.xml"), append(pom, "</dependencies></project>\n"...), 0o644); err != nil {
		return err
	}
	return Exec(ctx, home, "mvn", "-q", "-B", "--strict-checksums", "dependency:copy-dependencies", "-DoutputDirectory="+p.lib)
}

// Exec runs a build or package tool in a directory. If it fails, the error has its output.
func Exec(ctx context.Context, dir, tool string, args ...string) error {
	cmd := exec.CommandContext(ctx, tool, args...)
	cmd.Dir, cmd.WaitDelay = dir, time.Second
	sandbox.EndWithParent(cmd)
	if out, err := cmd.CombinedOutput(); err != nil && ctx.Err() == nil {
		return i18n.Errorf("%s failed: %w\n%s", tool, err, strings.TrimSpace(string(out)))
	}
	return ctx.Err()
}

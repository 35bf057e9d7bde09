//go:build linux

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// thread is what the kernel has counted for a thread.
type thread struct {
	name          string
	nanos, writes int64
}

// reading has the threads of a host's processes, by their folders in /proc.
type reading struct {
	at      time.Time
	threads map[string]thread
}

// processesIn returns the folders in /proc of the processes that work in a directory or below it.
func processesIn(dir string) (found []string) {
	all, _ := filepath.Glob("/proc/[0-9]*") // the pattern is valid
	for _, process := range all {
		if cwd, err := os.Readlink(process + "/cwd"); err == nil && strings.HasPrefix(cwd+"/", dir+"/") {
			found = append(found, process)
		}
	}
	return found
}

var numbering = regexp.MustCompile(`[-_#. ]*\d*[-_#. ]+\d+.*$|[-_#. ]*\d*$`)

func readThreads(processes []string) reading {
	r := reading{at: time.Now(), threads: map[string]thread{}}
	for _, process := range processes {
		tasks, _ := filepath.Glob(process + "/task/*") // the pattern is valid
		for _, task := range tasks {
			if t, err := readThread(task); err == nil { // or it has ended
				r.threads[task] = t
			}
		}
	}
	return r
}

func readThread(task string) (t thread, err error) {
	var text [3]string
	for i, name := range []string{"comm", "schedstat", "io"} {
		data, err := os.ReadFile(filepath.Join(task, name))
		if err != nil {
			return t, err
		}
		text[i] = strings.TrimSpace(string(data))
	}
	t.name = numbering.ReplaceAllString(text[0], "")
	_, writes, _ := strings.Cut(text[2], "syscw:")
	_, err = fmt.Sscan(text[1], &t.nanos)
	if err == nil {
		_, err = fmt.Sscan(writes, &t.writes)
	}
	return t, err
}

// since returns, by the names of threads, the microseconds of CPU time and the write calls per second since an earlier reading.
func (r reading) since(earlier reading) (cpu, writes map[string]int64) {
	cpu, writes = map[string]int64{}, map[string]int64{}
	for task, t := range r.threads {
		cpu[t.name] += t.nanos - earlier.threads[task].nanos
		writes[t.name] += t.writes - earlier.threads[task].writes
	}
	took := r.at.Sub(earlier.at).Microseconds()
	for name := range cpu {
		cpu[name], writes[name] = cpu[name]*1000/took, writes[name]*1e6/took
	}
	return lump(cpu), writes
}

// lump adds up the entries that take less than a thousandth of a core, which keeps the data small.
func lump(cpu map[string]int64) map[string]int64 {
	kept := map[string]int64{}
	for name, micros := range cpu {
		if micros < 1000 {
			name = "other"
		}
		kept[name] += micros
	}
	return kept
}

// readIdle returns the microseconds for which all cores together have had nothing to run.
func readIdle() (int64, error) {
	const tick = 10_000

	stat, err := os.ReadFile("/proc/stat")
	if err != nil {
		return 0, err
	}

	var user, nice, system, idle, waiting int64
	_, err = fmt.Sscanf(string(stat), "cpu %d %d %d %d %d", &user, &nice, &system, &idle, &waiting)
	return (idle + waiting) * tick, err
}

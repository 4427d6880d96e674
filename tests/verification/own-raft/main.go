// ownraft FOLDER [SEED all|some|sound] records each variant and each bug into a file.
package main

import (
	"fmt"
	"os"
	"path/filepath"

	"raftglass"
)

type variant struct {
	nodes, timeout, heartbeat int
	batch, snapshots          int
	loss, unreported          float64
	preVote, noOp, isLazy     bool
	says                      says   // of a lab's tests
	dialect                   string // a lab's names of messages and fields
	isStateless               bool   // only the lab's network and tests report
}

func (v variant) isLab() bool { return v.says != 0 }

var plain = variant{nodes: 5, timeout: 150 * ms, heartbeat: 50 * ms, batch: 100}

func changed(change func(*variant)) variant {
	v := plain
	change(&v)
	return v
}

func lab(says says, dialect string, isStateless bool) variant {
	return changed(func(v *variant) {
		v.says, v.dialect, v.isStateless, v.snapshots = says, dialect, isStateless, 20
	})
}

var sound = map[string]variant{
	"plain":            plain,
	"three-nodes":      changed(func(v *variant) { v.nodes = 3 }),
	"long-timeouts":    changed(func(v *variant) { v.timeout = 600 * ms }),
	"short-timeouts":   changed(func(v *variant) { v.timeout, v.heartbeat = 60*ms, 20*ms }),
	"pre-vote":         changed(func(v *variant) { v.preVote = true }),
	"snapshots":        changed(func(v *variant) { v.snapshots = 10 }),
	"one-entry-a-time": changed(func(v *variant) { v.batch = 1 }),
	"batches":          changed(func(v *variant) { v.isLazy, v.noOp = true, true }),
	"lossy-network":    changed(func(v *variant) { v.loss = 0.2 }),
	"lost-lines":       changed(func(v *variant) { v.unreported, v.snapshots = 0.3, 50 }),
}

var soundLabs = map[string]variant{
	"instances":            lab(instances, "paper", false),
	"instances-no-states":  lab(instances, "short", true),
	"restarts":             lab(restarts, "snake", false),
	"restarts-no-states":   lab(restarts, "paper", true),
	"down":                 lab(down, "short", false),
	"only-members":         lab(onlyMembers, "paper", false),
	"only-members-and-tap": lab(onlyMembers, "snake", true),
}

// run.ts says which rule must find each.
var labBugs = []struct {
	bug string
	variant
}{
	{"appends-repeated-entries", lab(instances, "paper", false)},
	{"refuses-with-its-old-term", lab(instances, "short", true)},
	{"sends-its-old-term-with-its-new-log", lab(instances, "snake", true)},
	{"leader-applies-before-it-commits", lab(instances, "paper", true)},
	{"applies-each-entry-in-a-thread", lab(instances, "paper", true)},
	{"waits-for-all-votes", lab(instances, "short", true)},
	{"does-not-count-itself", lab(instances, "snake", true)},
	{"votes-twice", lab(instances, "short", true)},
	{"votes-without-looking-at-logs", lab(instances, "snake", false)},
}

var bugs = []string{
	"votes-twice", "forgets-its-vote", "forgets-its-term",
	"forgets-its-log", "votes-without-looking-at-logs", "votes-by-length-alone",
	"votes-by-term-alone", "wins-without-majority", "counts-old-votes", "counts-a-vote-twice",
	"vote-of-the-last-term-stays", "equal-timeouts", "refused-vote-restarts-timer",
	"heartbeats-stop", "leader-ignores-newer-terms", "leader-drops-its-uncommitted-entries",
	"counts-entries-that-it-only-sent", "commits-old-terms", "commits-without-majority",
	"commits-before-it-compares", "appends-at-the-end", "ignores-the-term-before",
	"keeps-other-entries", "always-cuts-its-log", "follows-old-leaders",
}

func main() {
	folder, seed, which := os.Args[1], int64(1), "all"
	if len(os.Args) > 3 {
		fmt.Sscan(os.Args[2], &seed)
		which = os.Args[3]
	}
	for name, v := range sound {
		if which != "some" || name == "snapshots" || name == "lost-lines" {
			record(filepath.Join(folder, "sound-"+name+".ndjson"), "", v, seed)
		}
	}
	for name, v := range soundLabs {
		record(filepath.Join(folder, "sound-lab-"+name+".ndjson"), "", v, seed)
	}
	for _, each := range labBugs {
		if which != "sound" {
			record(filepath.Join(folder, "lab-"+each.bug+".ndjson"), each.bug, each.variant, seed)
		}
	}
	for n, bug := range bugs {
		if which == "all" || (which == "some" && n%4 == 0) {
			record(filepath.Join(folder, "bug-"+bug+".ndjson"), bug, plain, seed)
		}
	}
}

func record(file, bug string, v variant, seed int64) {
	reporter := raftglass.Open(file)
	c := newClock(seed, reporter)
	if v.isLab() {
		for n, nodes := range []int{5, 3, 7} {
			v.nodes = nodes
			newWorld(c, bug, v).test(fmt.Sprint("Test", n+1))
			if bug != "" {
				break // One test must do to find it.
			}
		}
	} else {
		newWorld(c, bug, v).begin("")
		c.runUntil(func() bool { return c.now >= 60*second })
	}
	reporter.Close()
	if dropped := reporter.Dropped(); dropped > 0 {
		fmt.Fprintf(os.Stderr, "%s: %d lines were dropped.\n", file, dropped)
	}
}

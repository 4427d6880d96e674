// tests/clusters/lab.test.ts runs these, and reads their recordings. Those named Fails do.
package lab

import (
	"encoding/gob"
	"log"
	"math"
	"os"
	"strings"
	"testing"

	"raftglass"
)

// JSON has no word for either field.
type odd struct {
	Number float64
	Pairs  map[[2]int]*int
}

func init() { gob.Register(odd{}) }

var leftOver *instance

func TestSoundWithStoppedInstance(t *testing.T) {
	c := newCluster(t, false)
	old := c.restart(0)
	c.nodes[1].stand(1)
	c.nodes[1].push(1, 101, strings.Repeat("long", 300_000),
		odd{math.NaN(), map[[2]int]*int{{1, 2}: new(int), {3, 4}: new(int)}})
	old.stand(1)
	old.push(1, "from a stopped instance")
	leftOver = c.nodes[2]
	leftOver.isStopped = true
}

func TestSoundWithProcesses(t *testing.T) {
	c := newCluster(t, true)
	old := c.restart(2)
	c.nodes[0].stand(1)
	if leftOver != nil {
		leftOver.push(1, "from an earlier test")
	}
	commands := []any{}
	for command := 1; command <= 500; command++ {
		commands = append(commands, command)
	}
	c.nodes[0].push(1, commands...)
	old.push(1, "from a stopped process")
}

func TestFailsWithProcesses(t *testing.T) {
	c := newCluster(t, true)
	c.nodes[0].stand(1)
	c.nodes[0].push(1, 101)
	c.restart(1)
	c.nodes[1].stand(2)
	c.nodes[1].push(2, 102)
	raftglass.Lab.Fatalf(t.Fatalf, "%d is not %d", 102, 101)
}

func failing(t *testing.T, fail func()) {
	newCluster(t, false).nodes[0].push(1, 101)
	defer raftglass.Lab.Step("end badly")()
	fail()
}

func TestFailsByLog(t *testing.T) {
	failing(t, func() { raftglass.Lab.Fatal(log.Fatal, "apply error") })
}
func TestFailsUnseen(t *testing.T)  { failing(t, t.FailNow) }
func TestFailsByPanic(t *testing.T) { failing(t, func() { panic("no entry") }) }
func TestFailsByExit(t *testing.T)  { failing(t, func() { os.Exit(1) }) }

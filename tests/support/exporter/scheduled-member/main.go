// One member of a hashicorp/raft cluster under a schedule of faults: scheduled-member ID FOLDER.
// Each line on stdin holds its whole settings as JSON. It prints its own state and the results of
// its writes, which are the truth of a run. It is built together with ../member/faults.go.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"exportapi"
)

const electionTimeout = 2 * time.Second

type addresses struct{ Raft, Exporter string }

type settings struct {
	Addresses map[string]addresses
	// Founders are the first voters. Voters and Learners are what a leader makes of the members.
	Founders, Voters, Learners []string
	Cut                        []string // the addresses that it can't reach
	Store                      string   // "works", "fails", "slow" or "hangs"
	ExportPort                 string   // "open", "dropped" or "closed"
	WritesPerSecond            int
	HandsOver                  bool
}

var current atomic.Value

func wanted() settings { return current.Load().(settings) }

type machine struct{}

func (machine) Apply(*raft.Log) interface{}          { return nil }
func (machine) Snapshot() (raft.FSMSnapshot, error)  { return machine{}, nil }
func (machine) Restore(file io.ReadCloser) error     { return file.Close() }
func (machine) Persist(sink raft.SnapshotSink) error { return sink.Close() }
func (machine) Release()                             {}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func contains(list []string, item string) bool {
	for _, each := range list {
		if each == item {
			return true
		}
	}
	return false
}

func main() {
	id, folder := os.Args[1], os.Args[2]
	// The exporter looks its own address up, which no name server needs to hear of.
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		return nil, errors.New("there is no name server")
	}}
	input := json.NewDecoder(os.Stdin)
	var first settings
	must(input.Decode(&first))
	current.Store(first)

	listener, err := net.Listen("tcp", first.Addresses[id].Raft)
	must(err)
	links := &network{Listener: listener}
	links.cut(first.Cut)
	store := openStore(filepath.Join(folder, "journal"))
	store.condition.Store(first.Store)
	node, exporter := startNode(id, folder, links, store)
	port := &exportPort{address: first.Addresses[id].Exporter, exporter: exporter}
	port.set(first.ExportPort)
	witness(id, node)
	go load(node)
	go changeMembers(node)

	for {
		var next settings
		if input.Decode(&next) != nil {
			return // The runner has ended.
		}
		if next.HandsOver && !wanted().HandsOver {
			go node.LeadershipTransfer()
		}
		current.Store(next)
		links.cutOnly(next.Cut)
		store.condition.Store(next.Store)
		port.set(next.ExportPort)
	}
}

func startNode(id, folder string, links *network, store *journalStore) (*raft.Raft, *exportapi.Exporter) {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(id)
	config.LogOutput = io.Discard
	config.HeartbeatTimeout = electionTimeout
	config.ElectionTimeout = electionTimeout
	config.LeaderLeaseTimeout = electionTimeout
	config.ShutdownOnRemove = false
	// A member that misses a busy spell needs a snapshot.
	config.SnapshotInterval = 5 * time.Second
	config.SnapshotThreshold = 200
	config.TrailingLogs = 200

	snapshots, err := raft.NewFileSnapshotStore(folder, 1, io.Discard)
	must(err)
	transport := exportapi.WrapTransport(config.LocalID, raft.NewNetworkTransport(links, 3, 10*time.Second, io.Discard))
	transport.Logs = store
	transport.HeartbeatTimeout = config.HeartbeatTimeout
	transport.Exporter.DialWith(links.dialContext)
	hasState, err := raft.HasExistingState(store, store, snapshots)
	must(err)
	if !hasState && contains(wanted().Founders, id) {
		var founders raft.Configuration
		for _, each := range wanted().Founders {
			founders.Servers = append(founders.Servers, raft.Server{ID: raft.ServerID(each), Address: addressOf(each)})
		}
		must(raft.BootstrapCluster(config, store, store, snapshots, transport, founders))
	}
	node, err := raft.NewRaft(config, machine{}, store, store, snapshots, transport)
	must(err)
	must(transport.Export(node, exportapi.Options{
		Listen:      "127.0.0.1:0",
		Logf:        func(string, ...interface{}) {},
		PeerAddress: func(peer exportapi.Member) string { return wanted().Addresses[peer.ID].Exporter },
	}))
	return node, transport.Exporter
}

func addressOf(id string) raft.ServerAddress { return raft.ServerAddress(wanted().Addresses[id].Raft) }

// changeMembers has a leader bring the configuration to the wanted one, one member at a time.
func changeMembers(node *raft.Raft) {
	for range time.Tick(500 * time.Millisecond) {
		if node.State() != raft.Leader {
			continue
		}
		voters, learners := membersOf(node)
		want := wanted()
		for id := range want.Addresses {
			isMember := contains(voters, id) || contains(learners, id)
			switch {
			case contains(want.Voters, id):
				if !contains(voters, id) {
					node.AddVoter(raft.ServerID(id), addressOf(id), 0, time.Second).Error()
				}
			case contains(want.Learners, id):
				if !isMember {
					node.AddNonvoter(raft.ServerID(id), addressOf(id), 0, time.Second).Error()
				}
			case isMember:
				node.RemoveServer(raft.ServerID(id), 0, time.Second).Error()
			}
		}
	}
}

func membersOf(node *raft.Raft) (voters, learners []string) {
	for _, server := range node.GetConfiguration().Configuration().Servers {
		if server.Suffrage == raft.Voter {
			voters = append(voters, string(server.ID))
		} else {
			learners = append(learners, string(server.ID))
		}
	}
	return voters, learners
}

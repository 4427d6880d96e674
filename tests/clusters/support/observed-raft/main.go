// Three nodes of hashicorp/raft in one process, reported to the file that is named. The first leader
// is stopped when all have a leader; the program ends when the others have elected one.
package main

import (
	"io"
	"os"
	"time"

	"github.com/hashicorp/raft"

	"raftglass"
)

type nothing struct{}

func (nothing) Apply(*raft.Log) interface{}          { return nil }
func (nothing) Snapshot() (raft.FSMSnapshot, error)  { return nothing{}, nil }
func (nothing) Restore(file io.ReadCloser) error     { return file.Close() }
func (nothing) Persist(sink raft.SnapshotSink) error { return sink.Close() }
func (nothing) Release()                             {}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func leaderOf(nodes map[raft.ServerAddress]*raft.Raft) raft.ServerAddress {
	for {
		for address, node := range nodes {
			if node.State() == raft.Leader {
				return address
			}
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func main() {
	reporter := raftglass.Open(os.Args[1])
	addresses := []raft.ServerAddress{"S1", "S2", "S3"}
	reporter.Members("S1", "S2", "S3")
	transports := map[raft.ServerAddress]*raft.InmemTransport{}
	members := raft.Configuration{}
	for _, address := range addresses {
		_, transports[address] = raft.NewInmemTransport(address)
		server := raft.Server{ID: raft.ServerID(address), Address: address}
		members.Servers = append(members.Servers, server)
	}
	nodes := map[raft.ServerAddress]*raft.Raft{}
	for _, address := range addresses {
		for _, other := range addresses {
			transports[address].Connect(other, transports[other])
		}
		config := raft.DefaultConfig()
		config.LocalID, config.LogOutput = raft.ServerID(address), io.Discard
		store, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
		must(raft.BootstrapCluster(config, store, store, snapshots, transports[address], members))
		node, err := raft.NewRaft(config, nothing{}, store, store, snapshots, transports[address])
		must(err)
		nodes[address] = node
		raftglass.Observe(reporter, address, node)
	}
	first := leaderOf(nodes)
	must(nodes[first].Apply([]byte("value"), time.Second).Error())
	time.Sleep(500 * time.Millisecond)
	must(nodes[first].Shutdown().Error())
	delete(nodes, first)
	leaderOf(nodes)
	time.Sleep(500 * time.Millisecond)
	reporter.Close()
}

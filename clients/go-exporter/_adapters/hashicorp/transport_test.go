package exportapi

import (
	"io"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// The race detector sees the wrapper and the links between exporters only within one process.
func TestThreeNodesInOneProcess(t *testing.T) {
	t.Parallel()
	var exporters sync.Map
	var servers []raft.Server
	var node *raft.Raft
	var wrapped *Transport
	for _, id := range []raft.ServerID{"a", "b", "c"} {
		config := raft.DefaultConfig()
		config.LocalID, config.LogOutput = id, io.Discard
		tcp, err := raft.NewTCPTransport("127.0.0.1:0", nil, 3, time.Second, io.Discard)
		expect(t, err, nil)
		wrapped = WrapTransport(id, tcp)
		wrapped.HeartbeatTimeout = config.HeartbeatTimeout
		store := raft.NewInmemStore()
		node, err = raft.NewRaft(config, &raft.MockFSM{}, store, store, raft.NewInmemSnapshotStore(), wrapped)
		expect(t, err, nil)
		defer func(node *raft.Raft) { node.Shutdown().Error() }(node)
		expect(t, wrapped.Export(node, Options{Listen: "127.0.0.1:0", PeerAddress: func(peer Member) string {
			address, _ := exporters.Load(peer.ID)
			return address.(string)
		}}), nil)
		exporters.Store(string(id), wrapped.Exporter.Address())
		servers = append(servers, raft.Server{ID: id, Address: tcp.LocalAddr()})
	}
	socket := watch(t, wrapped.Exporter)
	await(t, socket, `"partial":true`)
	expect(t, node.BootstrapCluster(raft.Configuration{Servers: servers}).Error(), nil)
	for _, part := range []string{`"granted":true`, `leader"`, `"state":"follower"`, "heartbeat-reply"} {
		await(t, socket, part)
	}
	await(t, watch(t, wrapped.Exporter), `"electionTimeoutMinMs":1000,"electionTimeoutMaxMs":3000`)
}

// reloading stands for a node of a newer version than Debian has.
type reloading struct{ HeartbeatTimeout time.Duration }

func (node reloading) ReloadableConfig() reloading { return node }

func TestTheNodesOwnHeartbeatTimeoutWins(t *testing.T) {
	wrapped := WrapTransport("a", nil)
	wrapped.HeartbeatTimeout = time.Second
	expect(t, wrapped.heartbeatTimeoutOf(reloading{5 * time.Second}), 5*time.Second)
}

type movedTo raft.ServerAddress

func (address movedTo) ServerAddr(raft.ServerID) (raft.ServerAddress, error) {
	return raft.ServerAddress(address), nil
}

func TestAProviderOutweighsTheConfiguration(t *testing.T) {
	tcp, err := raft.NewTCPTransportWithConfig("127.0.0.1:0", nil, &raft.NetworkTransportConfig{ServerAddressProvider: movedTo("new:1")})
	expect(t, err, nil)
	wrapped := WrapTransport("a", tcp)
	config := raft.DefaultConfig()
	config.LocalID = "a"
	config.LogOutput = io.Discard
	store := raft.NewInmemStore()
	node, err := raft.NewRaft(config, &raft.MockFSM{}, store, store, raft.NewInmemSnapshotStore(), wrapped)
	expect(t, err, nil)
	defer func() { node.Shutdown().Error() }()
	expect(t, node.BootstrapCluster(raft.Configuration{Servers: []raft.Server{{ID: "a", Address: "old:1"}}}).Error(), nil)
	expect(t, wrapped.readState(node).Members[0].Address, "new:1")
}

// preVoting stands for a transport of version 1.7, which Debian does not have.
type preVoting struct{ raft.Transport }

func (preVoting) RequestPreVote(_ raft.ServerID, _ raft.ServerAddress, args *raft.RequestVoteRequest, reply *raft.RequestVoteResponse) error {
	reply.Term, reply.Granted = args.Term, true
	return nil
}

func TestPreVoteIsKeptIfTheTransportHasIt(t *testing.T) {
	wrapped := WrapTransport("a", preVoting{})
	plain := WrapTransport("a", &raft.InmemTransport{})
	expect(t, KeepPreVote(plain, preVoting.RequestPreVote) == raft.Transport(plain), true)

	wrapped.Exporter.running = 1
	sender := KeepPreVote(wrapped, preVoting.RequestPreVote).(interface {
		RequestPreVote(raft.ServerID, raft.ServerAddress, *raft.RequestVoteRequest, *raft.RequestVoteResponse) error
	})
	expect(t, sender.RequestPreVote("b", "", &raft.RequestVoteRequest{Term: 2}, &raft.RequestVoteResponse{}), nil)
	expect(t, (<-wrapped.Exporter.own).Message.Details, PreVote)
	expect(t, (<-wrapped.Exporter.own).Message.Payload, Fields{"term": uint64(2), "granted": true})
}

type endedPipeline struct{ raft.AppendPipeline }

func (endedPipeline) Consumer() <-chan raft.AppendFuture {
	replies := make(chan raft.AppendFuture)
	close(replies)
	return replies
}

func TestAPipelineMayCloseItsChannel(t *testing.T) {
	p := &pipeline{AppendPipeline: endedPipeline{}, transport: WrapTransport("a", nil), replies: make(chan raft.AppendFuture, 1)}
	p.forwardReplies()
	expect(t, len(p.replies), 0)
}

// Gives a node of github.com/hashicorp/raft the Export API. This file belongs in the folder
// exportapi, and needs Go 1.18.

package exportapi

import (
	"errors"
	"io"
	"reflect"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// Transport reports the calls that a node sends, and their replies.
type Transport struct {
	raft.Transport
	Exporter *Exporter
	// Logs may be set before Export, so that viewers get the terms of the last entries.
	Logs raft.LogStore
	// HeartbeatTimeout may be set before Export, so that viewers get election timers from a version of
	// hashicorp/raft whose ReloadableConfig lacks it.
	HeartbeatTimeout time.Duration

	id          string
	hasPreVote  bool
	isPreVoting int32
	addresses   map[raft.Server]string // by addressOf, in State's goroutine
	addressesAt time.Time
}

// addressLifetime is how long an address is kept, since each lookup may leave a line in Raft's log.
const addressLifetime = 2 * time.Second

// WrapTransport returns the transport to give to raft.NewRaft. It reports nothing until Export.
func WrapTransport(id raft.ServerID, inner raft.Transport) *Transport {
	return &Transport{Transport: inner, Exporter: New(), id: string(id)}
}

// Export starts the exporter, which runs until the node shuts down.
func (t *Transport) Export(node *raft.Raft, options Options) error {
	if node == nil {
		return errors.New("there is no Raft node to export")
	}
	if options.Name == "" {
		options.Name = t.id
	}
	self := Member{ID: t.id, Address: string(t.LocalAddr())}
	e := t.Exporter
	read := func() State {
		state := t.readState(node)
		if state.Role == Inactive { // Raft closes its transport only if somebody waits for the shutdown.
			e.leave()
		}
		return state
	}
	// This passes through the loop that a hung disk blocks, and appends nothing. An error is an answer too.
	verify := func() { _ = node.VerifyLeader().Error() }
	err := e.Start(Node{
		System: "hashicorp/raft", Self: self, State: read, TermAt: t.termAt, VerifyLeader: verify, announcesChanges: true,
	}, options)
	if err != nil {
		e.Close()
		return err
	}
	node.RegisterObserver(raft.NewObserver(nil, false, func(o *raft.Observation) bool {
		switch o.Data.(type) {
		case raft.RaftState, raft.LeaderObservation, raft.RequestVoteRequest:
			e.wake()
			e.pollNow.send()
		}
		return false
	}))
	if reflect.ValueOf(t.Transport).MethodByName("RequestPreVote").IsValid() && !t.hasPreVote {
		e.options.Logf("The exporter's wrapper has switched pre-vote off. To keep it on, give " +
			"exportapi.KeepPreVote(wrapped, raft.WithPreVote.RequestPreVote) to raft.NewRaft.")
	}
	return nil
}

func (t *Transport) termAt(index uint64) (uint64, bool) {
	var entry raft.Log
	ok := t.Logs != nil && t.Logs.GetLog(index, &entry) == nil
	return entry.Term, ok
}

// Close implements raft.WithClose, which Raft calls when it has shut down.
func (t *Transport) Close() error {
	defer t.Exporter.leave()
	if inner, ok := t.Transport.(raft.WithClose); ok {
		return inner.Close()
	}
	return nil
}

var hashicorpRoles = map[string]string{"Follower": Follower, "Candidate": Candidate, "Leader": Leader, "Shutdown": Inactive}

// addressOf returns where the transport dials a server. With a ServerAddressProvider, which
// EncodePeer asks, the address in Raft's configuration may be out of date.
func (t *Transport) addressOf(server raft.Server) string {
	if time.Since(t.addressesAt) > addressLifetime {
		t.addresses = map[raft.Server]string{}
		t.addressesAt = time.Now()
	}
	if _, ok := t.addresses[server]; !ok {
		t.addresses[server] = string(t.DecodePeer(t.EncodePeer(server.ID, server.Address)))
	}
	return t.addresses[server]
}

func (t *Transport) readState(node *raft.Raft) (state State) {
	if future := node.GetConfiguration(); future.Error() == nil {
		for _, server := range future.Configuration().Servers {
			state.Members = append(state.Members, Member{string(server.ID), t.addressOf(server), server.Suffrage != raft.Voter})
		}
	}
	stats := node.Stats()
	for stats["state"] != node.State().String() { // Stats reads the role before the term.
		stats = node.Stats()
	}
	number := func(name string) uint64 {
		value, _ := strconv.ParseUint(stats[name], 10, 64)
		return value
	}
	last := "last_log"
	if number("last_snapshot_index") > number("last_log_index") {
		last = "last_snapshot"
	}
	state.Facts = Facts{Term: number("term"), CommitIndex: number("commit_index"), LastApplied: number("applied_index"),
		LastLogIndex: number(last + "_index"), LastLogTerm: number(last + "_term"), SnapshotIndex: number("last_snapshot_index")}
	// A follower checks its last contact every one to two timeouts, and stands if that is one timeout old.
	timeout := t.heartbeatTimeoutOf(node).Milliseconds()
	state.Facts.ElectionTimeoutMinMs, state.Facts.ElectionTimeoutMaxMs = timeout, 3*timeout
	if state.Role = hashicorpRoles[stats["state"]]; state.Role == Candidate && atomic.LoadInt32(&t.isPreVoting) == 1 {
		state.Role = PreCandidate
	}
	if state.Role == Follower {
		state.LastContact, state.Leader = node.LastContact(), leaderOf(node, state.Members)
	}
	return state
}

// heartbeatTimeoutOf asks the node if it can, because newer versions let the timeout change.
func (t *Transport) heartbeatTimeoutOf(node any) time.Duration {
	if method := reflect.ValueOf(node).MethodByName("ReloadableConfig"); method.IsValid() {
		if field := method.Call(nil)[0].FieldByName("HeartbeatTimeout"); field.IsValid() {
			return time.Duration(field.Int())
		}
	}
	return t.HeartbeatTimeout
}

func leaderOf(node *raft.Raft, members []Member) string {
	if newer, ok := any(node).(interface {
		LeaderWithID() (raft.ServerAddress, raft.ServerID)
	}); ok {
		_, id := newer.LeaderWithID()
		return string(id)
	}
	for _, member := range members {
		if member.Address == string(node.Leader()) {
			return member.ID
		}
	}
	return ""
}

// finish reports the reply, if there is one. An error does not tell whether the request arrived.
func finish(call *Call, err error, reply func() Fields) error {
	if err == nil {
		call.Reply(reply)
	}
	return err
}

// RequestVote implements raft.Transport.
func (t *Transport) RequestVote(id raft.ServerID, target raft.ServerAddress, args *raft.RequestVoteRequest, reply *raft.RequestVoteResponse) error {
	atomic.StoreInt32(&t.isPreVoting, 0)
	call := t.Exporter.Request(t.id, string(id), RequestVote, voteFields(args))
	return finish(call, t.Transport.RequestVote(id, target, args, reply), voteFields(reply))
}

// AppendEntries implements raft.Transport.
func (t *Transport) AppendEntries(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, reply *raft.AppendEntriesResponse) error {
	call := t.reportAppend(id, args)
	return finish(call, t.Transport.AppendEntries(id, target, args, reply), appendReplyFields(reply))
}

// InstallSnapshot implements raft.Transport.
func (t *Transport) InstallSnapshot(id raft.ServerID, target raft.ServerAddress, args *raft.InstallSnapshotRequest, reply *raft.InstallSnapshotResponse, data io.Reader) error {
	call := t.Exporter.Request(t.id, string(id), InstallSnapshot, func() Fields {
		return Fields{"term": args.Term, "lastIncludedIndex": args.LastLogIndex, "lastIncludedTerm": args.LastLogTerm, "bytes": args.Size}
	})
	return finish(call, t.Transport.InstallSnapshot(id, target, args, reply, data), func() Fields {
		return Fields{"term": reply.Term, "success": reply.Success}
	})
}

// TimeoutNow implements raft.Transport.
func (t *Transport) TimeoutNow(id raft.ServerID, target raft.ServerAddress, args *raft.TimeoutNowRequest, reply *raft.TimeoutNowResponse) error {
	none := func() Fields { return nil }
	call := t.Exporter.Request(t.id, string(id), TimeoutNow, none)
	return finish(call, t.Transport.TimeoutNow(id, target, args, reply), none)
}

var hashicorpKinds = map[raft.LogType]string{
	raft.LogCommand: WriteEntry, raft.LogNoop: NoOpEntry, raft.LogBarrier: BarrierEntry, raft.LogConfiguration: MembersEntry,
}

func (t *Transport) reportAppend(to raft.ServerID, args *raft.AppendEntriesRequest) *Call {
	kind := AppendEntries
	if len(args.Entries) == 0 {
		kind = Heartbeat
	}
	return t.Exporter.Request(t.id, string(to), kind, func() Fields {
		if kind == Heartbeat && args.PrevLogEntry == 0 { // It says nothing of the log.
			return Fields{"term": args.Term}
		}
		return Fields{"term": args.Term, "prevLogIndex": args.PrevLogEntry, "prevLogTerm": args.PrevLogTerm,
			"entryCount": len(args.Entries), "leaderCommit": args.LeaderCommitIndex,
			"lastEntries": LastEntries(len(args.Entries), func(i int) Entry {
				entry := args.Entries[i]
				return Entry{Index: entry.Index, Term: entry.Term, Kind: hashicorpKinds[entry.Type]}
			})}
	})
}

func appendReplyFields(reply *raft.AppendEntriesResponse) func() Fields {
	return func() Fields {
		fields := Fields{"term": reply.Term, "success": reply.Success}
		if !reply.Success {
			fields["lastLogIndex"] = reply.LastLog
		}
		return fields
	}
}

// voteFields reads the requests and replies of votes and pre-votes, by the names of their fields.
func voteFields(message any) func() Fields {
	return func() Fields {
		fields := Fields{}
		for name, key := range map[string]string{"Term": "term", "LastLogIndex": "lastLogIndex", "LastLogTerm": "lastLogTerm", "Granted": "granted"} {
			if field := reflect.ValueOf(message).Elem().FieldByName(name); field.IsValid() {
				fields[key] = field.Interface()
			}
		}
		if vote, ok := message.(*raft.RequestVoteRequest); ok && vote.LeadershipTransfer {
			fields["leadershipTransfer"] = true
		}
		return fields
	}
}

// KeepPreVote returns the transport for hashicorp/raft 1.7 and later, which has pre-vote if the inner
// one has. method is always raft.WithPreVote.RequestPreVote. The function is generic so that this
// file also compiles with older versions of hashicorp/raft, which lack the types.
func KeepPreVote[Inner, Args, Reply any](t *Transport, method func(Inner, raft.ServerID, raft.ServerAddress, *Args, *Reply) error) raft.Transport {
	inner, ok := any(t.Transport).(Inner)
	if !ok {
		return t
	}
	t.hasPreVote = true
	send := func(id raft.ServerID, target raft.ServerAddress, args *Args, reply *Reply) error {
		return method(inner, id, target, args, reply)
	}
	return preVoteTransport[Args, Reply]{t, send}
}

// preVoteTransport adds the method that hashicorp/raft looks for from version 1.7 on.
type preVoteTransport[Args, Reply any] struct {
	*Transport
	send func(raft.ServerID, raft.ServerAddress, *Args, *Reply) error
}

func (t preVoteTransport[Args, Reply]) RequestPreVote(id raft.ServerID, target raft.ServerAddress, args *Args, reply *Reply) error {
	atomic.StoreInt32(&t.isPreVoting, 1)
	call := t.Exporter.Request(t.id, string(id), PreVote, voteFields(args))
	return finish(call, t.send(id, target, args, reply), voteFields(reply))
}

// AppendEntriesPipeline implements raft.Transport.
func (t *Transport) AppendEntriesPipeline(id raft.ServerID, target raft.ServerAddress) (raft.AppendPipeline, error) {
	inner, err := t.Transport.AppendEntriesPipeline(id, target)
	if err != nil {
		return nil, err
	}
	p := &pipeline{AppendPipeline: inner, transport: t, to: id, replies: make(chan raft.AppendFuture), closed: make(chan struct{})}
	go p.forwardReplies()
	return p, nil
}

type pipeline struct {
	raft.AppendPipeline
	transport *Transport
	to        raft.ServerID
	calls     sync.Map // the reported calls that await a reply, by their request
	replies   chan raft.AppendFuture
	closed    chan struct{}
	closing   sync.Once
}

func (p *pipeline) AppendEntries(args *raft.AppendEntriesRequest, reply *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	if call := p.transport.reportAppend(p.to, args); call != nil {
		p.calls.Store(args, call)
	}
	return p.AppendPipeline.AppendEntries(args, reply)
}

func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.replies }

func (p *pipeline) Close() error {
	p.closing.Do(func() { close(p.closed) })
	return p.AppendPipeline.Close()
}

// forwardReplies goes on after the exporter has stopped, because replication depends on it.
func (p *pipeline) forwardReplies() {
	for replies := p.AppendPipeline.Consumer(); ; {
		select {
		case future, isOpen := <-replies:
			if !isOpen {
				return
			}
			p.reportReply(future)
			select {
			case p.replies <- future:
			case <-p.closed:
				return
			}
		case <-p.closed:
			return
		}
	}
}

func (p *pipeline) reportReply(future raft.AppendFuture) {
	defer p.transport.Exporter.closeOnPanic()
	if call, ok := p.calls.LoadAndDelete(future.Request()); ok {
		finish(call.(*Call), future.Error(), appendReplyFields(future.Response()))
	}
}

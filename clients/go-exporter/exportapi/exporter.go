// Package exportapi serves the Export API and the Raftglass page from within a member of a Raft
// cluster. Each member reports its own state and calls, and collects its peers' reports, so that
// any one of them shows the whole cluster.
//
// Raft's goroutines only put a message into a queue, or leave it out if the queue is full.
// Everything else runs in the exporter's goroutines, where a panic stops only the exporter.
package exportapi

import (
	"context"
	"log"
	"net"
	"runtime/debug"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
)

// DefaultPort is the port that the Export API specifies.
const DefaultPort = 10100

// The states of a node, in the words of the Export API.
const (
	Follower     = "follower"
	PreCandidate = "candidate|pre-candidate"
	Candidate    = "candidate"
	Leader       = "leader"
	Inactive     = "inactive"
	running      = "running"
	unknown      = "unknown"
	unreachable  = "unreachable"
)

const (
	maxViewers = 200
	maxMembers = 100
	maxText    = 255 // bytes of an id, name or address
	queueSize  = 4096
)

// Member is an entry of the cluster's configuration.
type Member struct {
	ID        string `json:"id"`
	Address   string `json:"address"` // host:port of its Raft server
	IsLearner bool   `json:"isLearner,omitempty"`
}

// Facts are the Export API's `raft` field of a node.
type Facts struct {
	Term         uint64 `json:"term"`
	VotedFor     string `json:"votedFor,omitempty"`
	CommitIndex  uint64 `json:"commitIndex"`
	LastApplied  uint64 `json:"lastApplied"`
	LastLogIndex uint64 `json:"lastLogIndex"`
	LastLogTerm  uint64 `json:"lastLogTerm"`
	// LogTerms is set by the exporter. "41:3 47:5" means term 3 from index 41, and term 5 from 47.
	LogTerms string `json:"logTerms,omitempty"`
	// LastEntries is set by the exporter: a leader's entries that are not committed yet.
	LastEntries []Entry `json:"lastEntries,omitempty"`
	// SnapshotIndex is the last entry that its snapshot holds, or 0 if it has none.
	SnapshotIndex uint64 `json:"snapshotIndex,omitempty"`
	// How soon and how late a follower stands for election after its last contact; 0 if unknown.
	ElectionTimeoutMinMs int64 `json:"electionTimeoutMinMs,omitempty"`
	ElectionTimeoutMaxMs int64 `json:"electionTimeoutMaxMs,omitempty"`
	// These two are set by the exporter: for how long Node's VerifyLeader has not returned, and for
	// how long its CallLeader has failed although that leader is heard.
	StalledMs           int64 `json:"stalledMs,omitempty"`
	LeaderUnreachableMs int64 `json:"leaderUnreachableMs,omitempty"`
}

// State is what a member knows of itself.
type State struct {
	Role    string   `json:"role"`
	Facts   Facts    `json:"facts"`
	Members []Member `json:"members"`
	// A follower may name its leader's id, and when it last heard from it.
	Leader      string    `json:"-"`
	LastContact time.Time `json:"-"`
}

// Node connects the exporter to one Raft implementation.
type Node struct {
	System string // such as "pfsd"
	Self   Member
	// State is polled from one goroutine. It may wait for Raft's locks.
	State func() State
	// Follow passes a peer's reports, as its ServeReports sends them, to receive until ctx ends.
	// It sends the peer its ReportsKey, and returns ErrNoExporter if the peer has no exporter or
	// refuses. If nil, reports use the export port.
	Follow func(ctx context.Context, peer Member, receive func([]byte)) error
	// TermAt reads an entry's term from the log, in State's goroutine. It may be nil.
	TermAt func(index uint64) (term uint64, ok bool)
	// EntryAt describes an entry of the log, in State's goroutine. It may be nil. It is of use where
	// calls are reported by their receivers, so that none shows the entries of a cut-off leader.
	EntryAt func(index uint64) (entry Entry, ok bool)
	// VerifyLeader returns once the loop that takes a leader's writes has answered. It may be nil.
	VerifyLeader func()
	// CallLeader calls that member the way a forwarded write would, but changes nothing. It is nil
	// unless followers forward writes, and it needs calls to be reported by their receivers.
	CallLeader func(ctx context.Context, id string) error

	announcesChanges bool // It wakes the exporter at each change of role, so polls can be rare.
}

// Options are the operator's choices. Every field may be left out.
type Options struct {
	// Listen is the host:port of the page and the Export API; ":10100" by default.
	Listen string
	// Name is this member's name in the page; its host name by default.
	Name string
	// AllowOrigins names the pages that may watch beside those of members and loopback, such as
	// "https://wiki.example.org".
	AllowOrigins []string
	// PeerAddress returns the host:port of a peer's exporter; its host and our port by default.
	PeerAddress func(Member) string
	// Logf is log.Printf by default.
	Logf func(format string, args ...interface{})
	// Token, if set, is required of viewers and peers. All members share it.
	Token string
	// TokenFile names a file that holds the token, and wins over Token.
	TokenFile string
}

// Exporter does nothing until it is started.
type Exporter struct {
	calls      uint64 // first, because atomic access needs it aligned on 32-bit machines
	awakeUntil int64  // likewise
	running    int32
	isLeaving  int32
	token      string
	node       Node
	options    Options
	ctx        context.Context
	cancel     func()
	began      time.Time
	run        string // makes the ids of messages unique across members and restarts
	address    string // where it listens; empty if it could not
	dial       func(ctx context.Context, network, address string) (net.Conn, error)

	listener         atomic.Value
	closing          sync.Once
	pollNow, tickNow nudge
	announceNow      nudge
	identityLock     sync.Mutex // held by those that change the identity
	gathered         nudge      // reaches only those that are waiting

	limiter   callLimiter
	own       chan observation
	heard     chan peerNews
	viewers   *broadcast
	peers     *broadcast
	identity  atomic.Value // of this member
	directory atomic.Value

	leaderContact atomic.Value

	isTokenUnusable bool // The operator asked for a token, but it is invalid or can't be read.
}

// New returns an exporter that can be given to Raft's hooks before the node exists.
func New() *Exporter {
	ctx, cancel := context.WithCancel(context.Background())
	began := time.Now()
	e := &Exporter{
		ctx: ctx, cancel: cancel, began: began, run: strconv.FormatInt(began.UnixNano(), 36),
		own: make(chan observation, queueSize), heard: make(chan peerNews, maxMembers),
		viewers: newBroadcast(maxViewers), peers: newBroadcast(2 * maxMembers),
		options: Options{Logf: log.Printf},
		dial:    new(net.Dialer).DialContext,
		pollNow: make(nudge, 1), tickNow: make(nudge, 1), announceNow: make(nudge, 1), gathered: make(nudge),
	}
	e.directory.Store(directory{})
	return e
}

// Start begins to export; call it once. If the port or the token can't be used it returns the
// error. Without the port it still reports through ServeReports; without the token, to nobody.
func (e *Exporter) Start(node Node, options Options) error {
	if options.Listen == "" {
		options.Listen = ":" + strconv.Itoa(DefaultPort)
	}
	if options.Logf == nil {
		options.Logf = log.Printf
	}
	e.node, e.options = node, options
	var listener net.Listener
	var err error
	if e.token, err = readToken(options); err == nil {
		listener, err = listen(options.Listen)
	} else {
		e.isTokenUnusable = true
	}
	if err == nil {
		e.address = listener.Addr().String()
		e.listener.Store(listener)
	}
	e.wake()
	e.identify()
	atomic.StoreInt32(&e.running, 1)
	e.spawn(e.pollState)
	e.spawn(newHub(e).run)
	if err == nil {
		e.spawn(func() { e.serveHTTP(listener) })
		e.spawn(e.announceAliases)
	}
	return err
}

// IsReporting says whether peers can get this member's reports, even though Start has failed.
func (e *Exporter) IsReporting() bool {
	return atomic.LoadInt32(&e.running) == 1 && !e.isTokenUnusable
}

// Address returns the host:port where the exporter listens.
func (e *Exporter) Address() string { return e.address }

// Close disconnects viewers and peers, and frees the port. Raft is not affected.
func (e *Exporter) Close() {
	atomic.StoreInt32(&e.running, 0)
	e.closing.Do(func() {
		if listener, ok := e.listener.Load().(net.Listener); ok {
			listener.Close()
		}
		e.cancel()
	})
}

// leave tells viewers and peers that this member has shut down, and closes the exporter. It waits
// briefly for them, since the process may be about to end.
func (e *Exporter) leave() {
	atomic.StoreInt32(&e.isLeaving, 1)
	e.tickNow.send()
	for end := e.now() + keepAliveInterval; e.hasAudience() && e.now() < end; {
		time.Sleep(time.Millisecond)
	}
	e.Close()
}

func (e *Exporter) spawn(work func()) {
	go func() {
		defer e.closeOnPanic()
		work()
	}()
}

// closeOnPanic must be deferred. An exporter that went on after a fault might report falsely.
func (e *Exporter) closeOnPanic() {
	if fault := recover(); fault != nil {
		e.Close()
		e.options.Logf("The exporter stopped because of an internal error: %v\n%s", fault, debug.Stack())
	}
}

// now is the time since New, which does not jump when the system's clock is set.
func (e *Exporter) now() time.Duration { return time.Since(e.began) }

// sleep returns false if ctx ended first.
func sleep(ctx context.Context, duration time.Duration) bool {
	timer := time.NewTimer(duration)
	defer timer.Stop()
	select {
	case <-ctx.Done():
		return false
	case <-timer.C:
		return true
	}
}

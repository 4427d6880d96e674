// Records the calls between members. This is the only code that runs in Raft's goroutines.

package exportapi

import (
	"strconv"
	"sync"
	"sync/atomic"
	"time"
)

// The kinds of call, in the words of the Export API.
const (
	Heartbeat       = "heartbeat"
	AppendEntries   = "append-entries"
	RequestVote     = "request-vote"
	PreVote         = "pre-vote"
	WriteRequest    = "write-request"
	InstallSnapshot = "install-snapshot"
	TimeoutNow      = "timeout-now"
)

// A busy cluster makes more calls than anybody can watch. Each kind of call to each member has
// its own allowance, so that entries never crowd out votes or heartbeats.
const (
	callsPerSecond = 40
	callBurst      = 200
)

// Fields are the numbers and booleans of a message. Any other value but "lastEntries" and "entryId"
// is left out, so that no name or content of a file can leave.
type Fields map[string]interface{}

// Call is a request whose reply is of interest. It is nil for all others.
type Call struct {
	exporter   *Exporter
	request    *message
	at         time.Duration
	isReported bool
}

// Request reports a request between two members, by their ids. Either the senders or the
// receivers report a call, never both. fields is called before Request returns, or not at all.
func (e *Exporter) Request(from, to, kind string, fields func() Fields) *Call {
	if atomic.LoadInt32(&e.running) == 0 {
		return nil
	}
	defer e.closeOnPanic()
	if isOfElection(kind) {
		e.wake()
	}
	isWanted := (isOfElection(kind) || e.hasAudience()) && e.limiter.allows(laneOf(to, kind, fields), e.now())
	if !isWanted && !e.isFromLeader(to, kind) {
		return nil
	}
	call := &Call{exporter: e, request: &message{Source: from, Target: to, Details: kind, Payload: fields()}, at: e.now()}
	if isWanted {
		call.report()
	}
	return call
}

// isFromLeader says whether a leader calls this member. The reply may depose it, so it is read
// even if nobody watches.
func (e *Exporter) isFromLeader(to, kind string) bool {
	return to == e.node.Self.ID && (kind == Heartbeat || kind == AppendEntries)
}

func (c *Call) report() {
	e := c.exporter
	c.request.ID = e.run + "-" + strconv.FormatUint(atomic.AddUint64(&e.calls, 1), 36)
	c.isReported = e.record(observation{At: c.at, Message: c.request})
}

type reign struct {
	leader string
	term   uint64
}

// leaderContact is the last call that this member took from a leader of its own term.
type leaderContact struct {
	reign
	at time.Duration
}

// Reply reports the reply to the request.
func (c *Call) Reply(fields func() Fields) {
	if c == nil {
		return
	}
	e, request := c.exporter, c.request
	defer e.closeOnPanic()
	reply := &message{Source: request.Target, Target: request.Source, Details: request.Details + "-reply", Payload: fields()}

	// Only the reply has this member's term for sure: a polled one is stale just after a freeze.
	deposes := false
	if term := request.term(); term > 0 && e.isFromLeader(request.Target, request.Details) {
		deposes = reply.term() > term
		if reply.term() == term {
			e.leaderContact.Store(leaderContact{reign{request.Source, uint64(term)}, e.now()})
		}
	}
	if deposes {
		e.wake()
	}
	if deposes && !c.isReported && e.limiter.allows(lane{request.Target, "deposing"}, e.now()) {
		c.report()
	}

	if c.isReported {
		reply.ID = request.ID + "-reply"
		e.record(observation{At: e.now(), Message: reply, Deposes: deposes})
	}
}

func (e *Exporter) record(o observation) bool {
	if !o.Message.sanitize() {
		return false
	}
	select {
	case e.own <- o:
		e.tickNow.send()
		return true
	default:
		atomic.StoreInt32(&e.limiter.hasSkipped, 1)
		return false
	}
}

type lane struct{ to, kind string }

// laneOf gives a snapshot's last part its own allowance, so that the other parts can't hide its end.
func laneOf(to, kind string, fields func() Fields) lane {
	if kind == InstallSnapshot && fields()["done"] == true {
		return lane{to, kind + " done"}
	}
	return lane{to, kind}
}

type callLimiter struct {
	hasSkipped int32
	mu         sync.Mutex
	refilledAt map[lane]time.Duration // when the lane will have its whole allowance again
}

func (l *callLimiter) allows(key lane, now time.Duration) bool {
	const cost = time.Second / callsPerSecond
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.refilledAt == nil || len(l.refilledAt) > queueSize {
		l.refilledAt = map[lane]time.Duration{}
	}
	at := l.refilledAt[key]
	if at < now {
		at = now
	}
	if at-now >= callBurst*cost {
		atomic.StoreInt32(&l.hasSkipped, 1)
		return false
	}
	l.refilledAt[key] = at + cost
	return true
}

// takeSkipped tells whether a call was left out since it was last asked.
func (l *callLimiter) takeSkipped() bool { return atomic.SwapInt32(&l.hasSkipped, 0) == 1 }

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

// Call is a request that was reported. It is nil if the request was left out.
type Call struct {
	exporter   *Exporter
	request    *message
	isOutdated bool
}

// Request reports a request between two members, by their ids. Either the senders or the
// receivers report a call, never both. fields is called before Request returns, or not at all.
func (e *Exporter) Request(from, to, kind string, fields func() Fields) *Call {
	if atomic.LoadInt32(&e.running) == 0 {
		return nil
	}
	defer e.closeOnPanic()
	isOutdated := e.isOutdated(from, to, kind, fields)
	if isOfElection(kind) || isOutdated {
		e.wake()
	} else if !e.hasAudience() {
		return nil
	}
	if !e.limiter.allows(laneOf(to, kind, fields), e.now()) {
		return nil
	}
	id := e.run + "-" + strconv.FormatUint(atomic.AddUint64(&e.calls, 1), 36)
	request := &message{Source: from, Target: to, Details: kind, ID: id, Payload: fields()}
	if !e.record(request, false) {
		return nil
	}
	return &Call{e, request, isOutdated}
}

type reign struct {
	leader string
	term   uint64
}

// isOutdated says whether a leader of an older term calls this member, whose reply will depose it.
// Of a sitting leader's calls, only the first is read.
func (e *Exporter) isOutdated(from, to, kind string, fields func() Fields) bool {
	if to != e.node.Self.ID || kind != Heartbeat && kind != AppendEntries {
		return false
	}
	own := atomic.LoadUint64(&e.term)
	if last, _ := e.lastReign.Load().(reign); last == (reign{from, own}) {
		return false
	}
	if term := (&message{Payload: fields()}).term(); term > 0 && term < float64(own) {
		return true
	}
	e.lastReign.Store(reign{from, own})
	return false
}

// Reply reports the reply to the request.
func (c *Call) Reply(fields func() Fields) {
	if c == nil {
		return
	}
	defer c.exporter.closeOnPanic()
	c.exporter.record(&message{
		Source: c.request.Target, Target: c.request.Source, Details: c.request.Details + "-reply",
		ID: c.request.ID + "-reply", Payload: fields(),
	}, c.isOutdated)
}

func (e *Exporter) record(m *message, deposes bool) bool {
	if !m.sanitize() {
		return false
	}
	select {
	case e.own <- observation{At: e.now(), Message: m, Deposes: deposes}:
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

// Catches up after a sleep. The election that woke the exporter may be over before it has reached
// its peers, so each member holds on to its last votes and roles, and sends them first.

package exportapi

import "time"

const (
	recentFor = 3 * time.Second
	// After a leader is deposed, the peers may sleep on for a whole election timeout.
	deposalFor = 10 * time.Second
	maxRecent  = 1024
	// A viewer waits this long for peers that don't answer. It gives an exporter up after 1.5 s.
	viewerPatience = time.Second
	// The date of what happened at an unknown time during the sleep.
	whileAsleep = -time.Hour
)

// recentChange is a vote, or a new role, term or configuration, with the state before it.
type recentChange struct {
	observation
	before *State
}

func (c recentChange) hasExpired(now time.Duration) bool {
	if c.Deposes {
		return c.At < now-deposalFor
	}
	return c.At < now-recentFor
}

// waking lasts until every peer is accounted for. Meanwhile all news waits in the cluster's queue.
type waking struct {
	sleptAt, wokeAt time.Duration
	firstChangeAt   time.Duration
	answeredAt      map[string]time.Duration
	isAfterFreeze   bool
}

func (h *hub) beginWaking(now time.Duration) {
	h.isAsleep = false
	h.waking = &waking{sleptAt: h.sleptAt, wokeAt: now, firstChangeAt: now, answeredAt: map[string]time.Duration{}}
	for _, change := range h.recent {
		h.waking.noteChange(change.At)
	}
}

func (w *waking) noteChange(at time.Duration) {
	if at > w.sleptAt && at < w.firstChangeAt {
		w.firstChangeAt = at
	}
}

// receive queues a peer's news, and with the first also what the peer did while we slept.
func (w *waking) receive(c *cluster, id string, news peerNews) {
	if _, hasAnswered := w.answeredAt[id]; hasAnswered {
		c.receive(id, news)
		return
	}
	w.answeredAt[id] = news.at
	r := news.report
	if r == nil {
		c.pending = append(c.pending, pendingItem{
			observation: observation{At: whileAsleep}, reporter: id, absence: news.absence, foundAt: news.at})
		return
	}
	if r.Before != nil {
		c.pending = append(c.pending, pendingItem{
			observation: observation{At: whileAsleep, State: r.Before}, reporter: id, isFirst: true})
		news.isFirst = false
	}
	var missed []observation
	for _, o := range r.Recent {
		if w.noteChange(o.At); o.At > w.sleptAt {
			missed = append(missed, o)
		} else if o.State != nil {
			missed = append(missed, observation{At: whileAsleep, State: o.State})
		}
	}
	r.Recent, r.Observations = nil, append(missed, r.Observations...)
	c.receive(id, news)
}

// finishWaking returns false while it still waits for peers.
func (h *hub) finishWaking(now time.Duration) bool {
	w, c := h.waking, h.cluster
	if len(c.members) == 0 {
		c.apply(pendingItem{observation: observation{At: now, State: h.state}, reporter: c.self.ID})
	}
	h.linkOnly(c.updateViews())
	isComplete := now-w.wokeAt >= 2*reorderDelay && h.state.Role != unknown
	for id := range h.links {
		at, hasAnswered := w.answeredAt[id]
		isComplete = isComplete && hasAnswered && at <= now-reorderDelay
	}
	patience := silenceLimit
	if h.viewers.isUsed() {
		patience = viewerPatience
	}
	if !isComplete && now-w.wokeAt < patience {
		return false
	}
	for id := range h.links {
		if _, hasAnswered := w.answeredAt[id]; !hasAnswered {
			w.receive(c, id, peerNews{at: w.wokeAt, absence: absenceAfter(now-w.wokeAt, c.views[id])})
		}
	}
	c.dateLateDeaths()
	at, settled := w.firstChangeAt, whileAsleep
	if w.isAfterFreeze { // Its own role during the freeze would be a false claim.
		at, settled = now-reorderDelay, now-reorderDelay
	}
	deposals := c.deposalsUpTo(settled)
	c.skipTo(settled)
	h.stream.resume(at, c.picture(now), w.isAfterFreeze)
	for _, reply := range deposals {
		h.stream.sendEvent(at, reply)
	}
	h.waking = nil
	return true
}

// deposalsUpTo returns the queued replies that depose a leader. They must not be skipped with the
// rest, since a pfsd leader keeps its role, and no picture shows that it has stopped.
func (c *cluster) deposalsUpTo(at time.Duration) (replies []*message) {
	for _, item := range c.pending {
		if item.Deposes && item.Message != nil && item.At <= at {
			replies = append(replies, item.Message)
		}
	}
	return replies
}

// absenceAfter says what a peer is that has not answered for so long. A sound one can take over a
// second if a single packet is lost, so a short silence only confirms an outage that we knew of.
func absenceAfter(silence time.Duration, view *memberView) string {
	if silence >= silenceLimit || view.absence == unreachable {
		return unreachable
	}
	return unknown
}

// A member that took part in the election, such as a leader that handed over, died only after it.
func (c *cluster) dateLateDeaths() {
	hasSent := map[string]bool{}
	for _, item := range c.pending {
		if item.Message != nil {
			hasSent[item.Message.Source] = true
		}
	}
	for i, item := range c.pending {
		if view := c.views[item.reporter]; item.absence == Inactive && hasSent[item.reporter] && view.isReporting() {
			c.pending[i].At, view.heardAt = item.foundAt, item.foundAt
		}
	}
}

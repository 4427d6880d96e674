// The exporter's main loop: it sends this member's report to the peers, merges all reports into
// the cluster, and sends the resulting messages to the viewers.

package exportapi

import (
	"reflect"
	"sync/atomic"
	"time"
)

// A report must arrive within reorderDelay of what it tells.
const tickInterval = reorderDelay / 2

// The stream waits this long for the name of a member that joins. Viewers take a pause of
// 1.5 s for a frozen exporter, so this and idleInterval must stay well below that.
const namePatience = 600 * time.Millisecond

type hub struct {
	*Exporter
	cluster *cluster
	stream  *stream
	links   map[string]*peerLink

	state        *State // as last reported
	stateReadAt  time.Duration
	reportedAt   time.Duration
	lastIdentity *identity
	tickedAt     time.Duration
	recent       []recentChange
	isAsleep     bool
	sleptAt      time.Duration
	waking       *waking // nil unless it is catching up
}

func newHub(e *Exporter) *hub {
	now := e.now()
	return &hub{
		Exporter: e, cluster: newCluster(e.node.Self),
		stream: &stream{system: e.node.System, self: e.node.Self.ID, began: e.began},
		links:  map[string]*peerLink{}, state: &State{Role: unknown},
		stateReadAt: now, tickedAt: now, isAsleep: true,
	}
}

func (h *hub) run() {
	for atomic.LoadInt32(&h.isLeaving) == 0 {
		h.tick(h.now())
		if !h.isAsleep || h.peers.isUsed() {
			sleep(h.ctx, tickInterval)
		}
		isPeerWaiting := len(h.peers.slots) > len(h.peers.subscribers)
		if h.isAsleep && !isPeerWaiting {
			h.rest(2*keepAliveInterval, h.tickNow) // Usually the next poll ends it.
		}
		if h.ctx.Err() != nil {
			return
		}
	}
	now := h.now()
	h.reportSelf(now, observation{At: now, State: h.state.withRole(Inactive)})
	h.publish(now + reorderDelay)
	h.viewers.send(h.stream.batch)
	h.Close()
}

func (h *hub) tick(now time.Duration) {
	if now-h.tickedAt > silenceLimit-keepAliveInterval {
		// This process was frozen. What it knew of its peers, and what they sent meanwhile, is stale.
		h.linkOnly(nil)
		h.cluster.forgetPeers()
		h.wake()
		h.beginWaking(now)
		h.stateReadAt, h.waking.isAfterFreeze = now, true
		// Viewers must see a gap, or they would date everything that has changed to this moment.
		h.viewers.dropAll()
	}
	h.tickedAt = now
	h.reportSelf(now)
	h.receiveNews()
	isAlone := len(h.state.Members) == 0 && !h.viewers.isUsed()
	if isAlone || !h.shouldFollow() && h.waking == nil {
		h.doze(now)
		return
	}
	if h.isAsleep {
		h.beginWaking(now)
	}
	if h.waking != nil && !h.finishWaking(now) {
		return
	}
	if h.awaitsName(now) {
		return
	}
	h.publish(now)
	if len(h.stream.batch) == 0 { // A greeting must not overtake the messages that it sums up.
		h.viewers.admit(func(wantsPast bool) [][]byte { return h.stream.greeting(now-reorderDelay, wantsPast) })
	}
	for i := 0; i < maxConnections; i++ {
		h.gathered.send()
	}
}

// awaitsName holds everything back while a joining member has not introduced itself, so that it is
// added by its name and not by its address. The messages keep their order and their times.
func (h *hub) awaitsName(now time.Duration) bool {
	h.linkOnly(h.cluster.updateViews())
	for id, link := range h.links {
		if now-link.madeAt < namePatience && h.cluster.views[id].identity.Name == "" && !h.stream.shown.has(id) {
			return true
		}
	}
	return false
}

func (h *hub) doze(now time.Duration) {
	if !h.isAsleep {
		h.linkOnly(nil)
		h.isAsleep, h.sleptAt, h.waking = true, now, nil
	}
	h.cluster.skipTo(now)
}

func (h *hub) receiveNews() {
	for n := len(h.heard); n > 0; n-- {
		news := <-h.heard
		if news.link.ctx.Err() != nil {
			continue
		}
		if news.report.hasVotes() {
			h.wake()
		}
		if h.waking != nil {
			h.waking.receive(h.cluster, news.link.peer.ID, news)
		} else {
			h.cluster.receive(news.link.peer.ID, news)
		}
	}
}

func (h *hub) publish(now time.Duration) {
	h.stream.hasViewers = len(h.viewers.subscribers) > 0
	h.cluster.advance(now, func(at time.Duration, m *message) {
		if m != nil {
			h.stream.sendEvent(at, m)
		} else {
			h.stream.sendChanges(at, h.cluster.picture(now))
		}
	})
	h.linkOnly(h.cluster.updateViews())
	picture := h.cluster.picture(now)
	h.directory.Store(picture.directory)
	h.stream.sendChanges(now-reorderDelay, picture)
	if batch := h.stream.takeBatch(now - reorderDelay); len(batch) > 0 {
		h.viewers.send(batch)
	}
}

func (h *hub) reportSelf(now time.Duration, last ...observation) {
	r := &report{From: h.node.Self.ID, HasSkipped: h.limiter.takeSkipped()}
	add := func(o observation) {
		if o.State != nil && !haveSameStanding(*o.State, *h.state) || o.isVote() {
			h.recent = append(h.recent, recentChange{o, h.state})
			h.wake()
		}
		if o.State != nil {
			if h.stateReadAt = o.At; reflect.DeepEqual(o.State, h.state) {
				return
			}
			h.state = o.State
		}
		r.Observations = append(r.Observations, o)
	}
	for n := len(h.own); n > 0; n-- {
		add(<-h.own)
	}
	if now-h.stateReadAt > stuckAfter {
		add(observation{At: now, State: h.state.withRole(unknown)})
	}
	for _, o := range last {
		add(o)
	}
	for len(h.recent) > maxRecent || len(h.recent) > 0 && h.recent[0].hasExpired(now) {
		h.recent = h.recent[1:]
	}
	if id := h.identity.Load().(*identity); id != h.lastIdentity {
		r.Identity, h.lastIdentity = id, id
	}
	h.cluster.receive(r.From, peerNews{at: now, report: r})
	isDue := len(r.Observations) > 0 || r.Identity != nil || r.HasSkipped || now-h.reportedAt >= keepAliveInterval-tickInterval
	if isDue && len(h.peers.subscribers) > 0 {
		r.SentAt, h.reportedAt = h.now(), now
		h.peers.send([][]byte{encode(r)})
	}
	h.peers.admit(func(bool) [][]byte {
		if h.isAsleep && h.cluster.missesAMember() {
			h.wake() // This peer may be the missing member, which has just started.
		}
		return [][]byte{encode(h.firstReport())}
	})
}

func (h *hub) firstReport() report {
	r := report{
		From: h.node.Self.ID, Identity: h.lastIdentity, Names: h.cluster.names(), Before: h.state,
		Observations: []observation{{At: h.stateReadAt, State: h.state}},
	}
	for _, change := range h.recent {
		r.Recent = append(r.Recent, change.observation)
	}
	if len(h.recent) > 0 {
		r.Before = h.recent[0].before
	}
	if r.Before.Role == unknown {
		r.Before = nil
	}
	r.SentAt = h.now()
	return r
}

// linkOnly follows these peers at these addresses, and no others.
func (h *hub) linkOnly(peers map[string]Member) {
	for id, link := range h.links {
		if peer, ok := peers[id]; !ok || peer.Address != link.peer.Address {
			link.stop()
			delete(h.links, id)
		}
	}
	for id, peer := range peers {
		if h.links[id] == nil {
			h.links[id] = h.linkTo(peer)
		}
	}
}

// The exporter's main loop: it sends this member's report to the peers, merges all reports into
// the cluster, and sends the resulting messages to the viewers.

package exportapi

import (
	"reflect"
	"time"
)

const tickInterval = 25 * time.Millisecond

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
	// After a start or a freeze, viewers wait until every member is accounted for, or for a second.
	isGathering bool
	wokeAt      time.Duration
}

func newHub(e *Exporter) *hub {
	now := e.now()
	return &hub{
		Exporter: e, cluster: newCluster(e.node.Self),
		stream: &stream{system: e.node.System, self: e.node.Self.ID, began: e.began},
		links:  map[string]*peerLink{}, state: &State{Role: unknown},
		stateReadAt: now, tickedAt: now, wokeAt: now, isGathering: true,
	}
}

func (h *hub) run() {
	for sleep(h.ctx, tickInterval) {
		h.tick(h.now())
	}
}

func (h *hub) tick(now time.Duration) {
	if now-h.tickedAt > silenceLimit-keepAliveInterval {
		// This process was frozen. What it knew of its peers, and what they sent meanwhile, is stale.
		h.linkOnly(nil)
		h.cluster.forgetPeers()
		h.stateReadAt, h.wokeAt, h.isGathering = now, now, true
		// Viewers must see a gap, or they would date everything that has changed to this moment.
		h.viewers.dropAll()
	}
	h.tickedAt = now
	h.reportSelf(now)
	for n := len(h.heard); n > 0; n-- {
		if news := <-h.heard; news.link.ctx.Err() == nil {
			h.cluster.receive(news.link.peer.ID, news)
		}
	}
	h.stream.hasViewers = len(h.viewers.subscribers) > 0
	h.cluster.advance(now, func(at time.Duration, m *message) {
		if m != nil {
			h.stream.sendEvent(at, m)
		} else {
			h.stream.sendChanges(at, h.cluster.picture(now))
		}
	})
	h.linkOnly(h.cluster.updateViews())
	awake := now - h.wokeAt
	if h.isGathering && (awake < 2*reorderDelay || awake < time.Second && !h.cluster.isComplete()) {
		return
	}
	h.isGathering = false
	picture := h.cluster.picture(now)
	h.directory.Store(picture.directory)
	h.stream.sendChanges(now-reorderDelay, picture)
	if batch := h.stream.takeBatch(now - reorderDelay); len(batch) > 0 {
		h.viewers.send(batch)
	}
	if len(h.stream.batch) == 0 { // A greeting must not overtake the messages that it sums up.
		h.viewers.admit(func() []byte { return h.stream.greeting(now - reorderDelay) })
	}
}

func (h *hub) reportSelf(now time.Duration) {
	r := &report{From: h.node.Self.ID, HasSkipped: h.limiter.takeSkipped()}
	add := func(o observation) {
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
		add(observation{At: now, State: &State{Role: unknown, Facts: h.state.Facts, Members: h.state.Members}})
	}
	if id := h.identity.Load().(*identity); id != h.lastIdentity {
		r.Identity, h.lastIdentity = id, id
	}
	h.cluster.receive(r.From, peerNews{at: now, report: r})
	if len(r.Observations) > 0 || r.Identity != nil || r.HasSkipped || now-h.reportedAt >= keepAliveInterval {
		r.SentAt, h.reportedAt = h.now(), now
		h.peers.send([][]byte{encode(r)})
	}
	h.peers.admit(func() []byte {
		return encode(report{
			From: r.From, SentAt: h.now(), Identity: h.lastIdentity, Names: h.cluster.names(),
			Observations: []observation{{At: h.stateReadAt, State: h.state}},
		})
	})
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

// Tells a member that is down from one that has moved, since an old port refuses connections too.

package exportapi

// refusal says at which of a member's addresses this member was refused, by a leader's account.
type refusal int

const (
	unjudged refusal = iota // No leader has reported since the absence began.
	atCurrentAddress
	atOldAddress // as after a restart during a split
)

// judgeRefusals judges each absence once, as soon as a leader reports. Judging it again would
// mistake every restart for a move, because the members learn a new port one by one.
func (c *cluster) judgeRefusals() {
	if c.isCatchingUp() {
		return
	}

	for id, view := range c.views {
		if view.absence == Inactive && view.refusal == unjudged {
			view.refusal = c.refusalOf(id)
		}
	}
}

// isCatchingUp says whether news from the time of a sleep is still queued. A refusal arrives
// sooner than the leader's report, and must not be judged by what the leader said before the sleep.
func (c *cluster) isCatchingUp() bool {
	return len(c.pending) > 0 && c.pending[0].At == whileAsleep
}

func (c *cluster) refusalOf(id string) refusal {
	found := unjudged
	for _, view := range c.views {
		if !view.isReporting() || view.state.Role != Leader {
			continue
		}
		if hasOtherAddress(view.state, id, c.peers()) {
			return atOldAddress
		}
		found = atCurrentAddress
	}
	return found
}

// hasOtherAddress says whether the leader has another address for that peer than this member has.
// If all their addresses differ, the two only take different routes.
func hasOtherAddress(leader *State, id string, peers map[string]Member) bool {
	differs := false
	sharesRoutes := false
	for _, member := range leader.Members {
		peer, isPeer := peers[member.ID]
		if member.ID == id {
			differs = isPeer && peer.Address != member.Address
		} else if isPeer && peer.Address == member.Address {
			sharesRoutes = true
		}
	}
	return differs && sharesRoutes
}

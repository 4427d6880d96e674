package exportapi

import "testing"

func TestASnapshotsPartsDoNotCrowdOutItsEnd(t *testing.T) {
	var limiter callLimiter
	allows := func(isDone bool) bool {
		return limiter.allows(laneOf("b", InstallSnapshot, func() Fields { return Fields{"done": isDone} }), 0)
	}
	for i := 0; i < callBurst; i++ {
		allows(false)
	}
	expect(t, allows(false), false)
	expect(t, allows(true), true)
}

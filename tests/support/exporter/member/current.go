// Uses what the previous release's exporter lacks.

package main

import (
	"github.com/hashicorp/raft"

	"exportapi"
)

func init() {
	configure = func(wrapped *exportapi.Transport, config *raft.Config) {
		wrapped.HeartbeatTimeout = config.HeartbeatTimeout
	}
}

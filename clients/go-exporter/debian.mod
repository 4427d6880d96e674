// go.mod for a machine without a network, which has Debian's golang-golang-x-net-dev instead.
module raftglass/exporter

go 1.17

require golang.org/x/net v0.7.0

replace golang.org/x/net => /usr/share/gocode/src/golang.org/x/net

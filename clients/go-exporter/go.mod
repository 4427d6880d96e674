module raftglass/exporter

go 1.17

require golang.org/x/net v0.7.0

module ownraft

go 1.19

require raftglass v0.0.0

replace raftglass => ../../../clients/go

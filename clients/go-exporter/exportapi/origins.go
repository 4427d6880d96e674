// Decides which pages may watch: those of members, of loopback, and of the allowed origins.

package exportapi

import (
	"context"
	"net"
	"net/url"
	"os"
	"regexp"
	"strconv"
	"strings"
	"time"
)

const maxHosts = 64

var (
	hostAndPort = regexp.MustCompile(`(?i)^([a-z0-9._-]+|\[[0-9a-f:.]+\])(:[0-9]{1,5})?$`)
	// Nobody can register these names on the internet, and then point them at a member.
	privateName = regexp.MustCompile(`^[a-z0-9_-]+$|\.(local|lan|internal|home\.arpa)$`)
)

// identity is how a member introduces itself to its peers.
type identity struct {
	Name   string   `json:"name"`
	Listen string   `json:"listen"`
	Hosts  []string `json:"hosts"` // the names and addresses under which browsers may reach it
}

func (e *Exporter) identify() {
	hostname, _ := os.Hostname()
	id := identity{Name: e.options.Name, Listen: e.address, Hosts: []string{hostname, hostname + ".local"}}
	if id.Name == "" {
		id.Name = hostname
		// Members that share a machine differ by their ports.
		if _, port, err := net.SplitHostPort(e.address); err == nil && port != strconv.Itoa(DefaultPort) {
			id.Name += ":" + port
		}
	}
	addresses, _ := net.InterfaceAddrs()
	for _, address := range addresses {
		if network, ok := address.(*net.IPNet); ok && network.IP.IsGlobalUnicast() && len(id.Hosts) < maxHosts-1 {
			id.Hosts = append(id.Hosts, network.IP.String())
		}
	}
	e.identity.Store(&id)
	e.spawn(func() {
		if names, _ := net.DefaultResolver.LookupAddr(e.ctx, hostOf(e.node.Self.Address)); len(names) > 0 {
			named := id
			named.Hosts = append([]string{strings.TrimSuffix(names[0], ".")}, id.Hosts...)
			e.identity.Store(&named)
		}
	})
}

// allowsOrigin tells whether a page of that origin may watch. reachedAs is the request's Host.
func (e *Exporter) allowsOrigin(origin, reachedAs string) bool {
	for _, allowed := range e.options.AllowOrigins {
		if strings.EqualFold(strings.TrimSuffix(allowed, "/"), origin) {
			return true
		}
	}
	page, err := url.Parse(strings.ToLower(origin))
	if err != nil || page.Scheme != "http" && page.Scheme != "https" {
		return false
	}
	host := page.Hostname()
	if isLoopback(host) || e.isMemberHost(host) {
		return true
	}
	// The page that this exporter served is trusted, too, but not under any public name: another
	// site could point its own name here (DNS rebinding).
	isOwnPage := strings.EqualFold(page.Host, reachedAs)
	if net.ParseIP(host) != nil {
		return isOwnPage
	}
	return privateName.MatchString(host) && (isOwnPage || e.resolvesToMember(host))
}

func (e *Exporter) isMemberHost(host string) bool {
	for _, hosts := range [][]string{e.identity.Load().(*identity).Hosts, e.directory.Load().(directory).hosts} {
		for _, known := range hosts {
			if known != "" && strings.EqualFold(known, host) {
				return true
			}
		}
	}
	return false
}

func (e *Exporter) resolvesToMember(name string) bool {
	ctx, cancel := context.WithTimeout(e.ctx, 2*time.Second)
	defer cancel()
	addresses, _ := net.DefaultResolver.LookupHost(ctx, name)
	for _, address := range addresses {
		if e.isMemberHost(address) {
			return true
		}
	}
	return false
}

func isLoopback(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }

func hostOf(address string) string {
	host, _, _ := net.SplitHostPort(address)
	return host
}

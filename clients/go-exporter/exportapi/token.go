// The optional shared token. The export port takes it as Raftglass's relay does, and reports that
// travel another way need a key that is derived from it.

package exportapi

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io/ioutil"
	"net/http"
	"regexp"
	"strings"
	"unicode/utf16"
)

var validToken = regexp.MustCompile(`^[A-Za-z0-9_-]{16,128}$`)

// readToken returns "" if the operator asked for none. Its errors never repeat the token.
func readToken(options Options) (string, error) {
	token := options.Token
	if options.TokenFile != "" {
		data, err := ioutil.ReadFile(options.TokenFile)
		if err != nil {
			return "", fmt.Errorf("can't read the token: %w", err)
		}
		token = strings.TrimSpace(decodeText(data))
		if strings.ContainsRune(token, 0) {
			return "", errors.New("the token's file is in UTF-32, or in UTF-16 without a byte order mark; save it as UTF-8")
		}
	} else if token == "" {
		return "", nil
	}
	if !validToken.MatchString(token) {
		return "", errors.New(`the token must have 16 to 128 letters, digits, "-" or "_"; make one with: openssl rand -hex 16`)
	}
	return token, nil
}

// decodeText follows a byte order mark. Windows tools write one, and PowerShell's ">" writes UTF-16.
func decodeText(data []byte) string {
	var order binary.ByteOrder
	switch {
	case bytes.HasPrefix(data, []byte{0xff, 0xfe}):
		order = binary.LittleEndian
	case bytes.HasPrefix(data, []byte{0xfe, 0xff}):
		order = binary.BigEndian
	default:
		return strings.TrimPrefix(string(data), "\ufeff")
	}
	var units []uint16
	for i := 2; i+1 < len(data); i += 2 {
		units = append(units, order.Uint16(data[i:]))
	}
	return string(utf16.Decode(units))
}

// ReportsKey returns what Follow must send to that peer, for its ServeReports; "" without a token.
// It reveals nothing of the token, and opens neither an export port nor another member's reports.
// Members are upgraded one by one, so it must stay the same in every release.
func (e *Exporter) ReportsKey(peer Member) string {
	if e.token == "" {
		return ""
	}
	digest := hmac.New(sha256.New, []byte(e.token))
	digest.Write([]byte("raftglass reports of " + peer.ID))
	return hex.EncodeToString(digest.Sum(nil))
}

func (e *Exporter) acceptsKey(key string) bool {
	if e.isTokenUnusable {
		return false
	}
	return e.token == "" || hmac.Equal([]byte(key), []byte(e.ReportsKey(e.node.Self)))
}

// isAuthorized takes no cookie, which browsers would send to every other port of the host.
func (e *Exporter) isAuthorized(r *http.Request) bool {
	if e.token == "" {
		return true
	}
	carried := r.URL.Query()["token"]
	if words := strings.Fields(r.Header.Get("Authorization")); len(words) == 2 && strings.EqualFold(words[0], "bearer") {
		carried = append(carried, words[1])
	}
	wanted := sha256.Sum256([]byte(e.token))
	for _, text := range carried {
		if sum := sha256.Sum256([]byte(text)); subtle.ConstantTimeCompare(sum[:], wanted[:]) == 1 {
			return true
		}
	}
	return false
}

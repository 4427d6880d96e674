// Serves the page. It is a single file, so it keeps working when the member that served it dies.
// Anybody can get that file, so it names no member. The page asks for those with the token.

package exportapi

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"html"
	"io"
	"io/ioutil"
	"net/http"
	"strings"
	"sync"
)

// pageFiles is filled by page_files.go, which Raftglass's build writes. The file "/" is the page
// from just after <head>.
var pageFiles = map[string]*pageFile{}

type pageFile struct {
	contentType       string
	encoded           string // DEFLATE, in base64
	once              sync.Once
	compressed, plain []byte
}

func (e *Exporter) servePage(w http.ResponseWriter, r *http.Request) {
	path := strings.TrimSuffix(r.URL.Path, "index.html")
	file := pageFiles[path]
	if len(pageFiles) == 0 {
		http.Error(w, "This exporter was built without the page. Copy its files from Raftglass's dist/exporter, "+
			"or run: raftglass "+r.Host, http.StatusServiceUnavailable)
		return
	} else if file == nil && strings.TrimRight(path, ".,;:)]}>") == "/" {
		// The link was copied with the end of its sentence.
		w.Header().Set("Location", "./")
		w.WriteHeader(http.StatusFound)
		return
	} else if file == nil {
		http.Error(w, "There is nothing here. The page is at /.", http.StatusNotFound)
		return
	}
	for name, value := range map[string]string{
		"Content-Type":            file.contentType,
		"Cache-Control":           "private, no-cache",
		"Content-Security-Policy": "frame-ancestors 'none'; require-trusted-types-for 'script'",
		"Referrer-Policy":         "same-origin",
		"X-Content-Type-Options":  "nosniff",
	} {
		w.Header().Set(name, value)
	}
	head := ""
	if path == "/" {
		head = `<!doctype html><html lang="en"><head>` + meta("raftglass-server", "daemon")
		if site := r.Header.Get("Sec-Fetch-Site"); site != "" {
			head += meta("raftglass-opened", site)
		}
	}
	file.once.Do(func() {
		file.compressed, _ = base64.StdEncoding.DecodeString(file.encoded)
		file.plain, _ = ioutil.ReadAll(flate.NewReader(bytes.NewReader(file.compressed)))
	})
	checksum := crc32.Update(crc32.ChecksumIEEE([]byte(head)), crc32.IEEETable, file.plain)
	tag := fmt.Sprintf(`W/"%x"`, checksum)
	w.Header().Set("ETag", tag)
	if r.Header.Get("If-None-Match") == tag {
		w.WriteHeader(http.StatusNotModified)
	} else if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		w.Header().Set("Content-Encoding", "gzip")
		file.writeGzip(w, []byte(head), checksum)
	} else {
		io.WriteString(w, head)
		w.Write(file.plain)
	}
}

// asksForFacts tells whether the page wants to know what it should show.
func asksForFacts(r *http.Request) bool {
	return strings.TrimSuffix(r.URL.Path, "index.html") == "/" && r.URL.RawQuery == "facts"
}

// serveFacts answers with the fields of ServerFacts, in Raftglass's src/viewer/core/base/server-facts.ts.
func (e *Exporter) serveFacts(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	json.NewEncoder(w).Encode(map[string]interface{}{
		"exporter":   strings.Join(e.exportersFor(r), ","),
		"isOwn":      true,
		"isDirect":   !isProxied(r),
		"needsToken": e.token != "",
	})
}

// exportersFor lists this exporter, and its peers unless they would lead around a proxy.
func (e *Exporter) exportersFor(r *http.Request) []string {
	urls := []string{"ws" + strings.TrimPrefix(pageOrigin(r), "http") + "/"}
	if !isProxied(r) {
		urls = append(urls, e.awaitDirectory().exporters...)
	}
	return urls
}

func isProxied(r *http.Request) bool {
	for name := range r.Header {
		if name == "Forwarded" || name == "X-Real-Ip" || strings.HasPrefix(name, "X-Forwarded-") {
			return true
		}
	}
	return false
}

// writeGzip puts head before the blocks that the build compressed, which spares the daemon from
// compressing megabytes for each visitor (RFC 1952).
func (f *pageFile) writeGzip(w io.Writer, head []byte, checksum uint32) {
	w.Write([]byte{0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 255})
	blocks, _ := flate.NewWriter(w, flate.NoCompression)
	blocks.Write(head)
	blocks.Flush()
	w.Write(f.compressed)
	binary.Write(w, binary.LittleEndian, []uint32{checksum, uint32(len(head) + len(f.plain))})
}

func pageOrigin(r *http.Request) string {
	if r.Header.Get("X-Forwarded-Proto") == "https" {
		return "https://" + r.Host
	}
	return "http://" + r.Host
}

func meta(name, content string) string {
	return `<meta name="` + name + `" content="` + html.EscapeString(content) + `" />`
}

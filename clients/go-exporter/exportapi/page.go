// Serves the page. It is a single file, so it keeps working when the member that served it dies.

package exportapi

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/binary"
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

func servePage(w http.ResponseWriter, r *http.Request, peers []string) {
	path := strings.TrimSuffix(r.URL.Path, "index.html")
	file := pageFiles[path]
	if len(pageFiles) == 0 {
		http.Error(w, "This exporter was built without the page. Copy its files from Raftglass's dist/exporter, "+
			"or run: raftglass "+r.Host, http.StatusServiceUnavailable)
		return
	} else if file == nil {
		http.Error(w, "There is nothing here. The page is at /.", http.StatusNotFound)
		return
	}
	for name, value := range map[string]string{
		"Content-Type":            file.contentType,
		"Cache-Control":           "no-store",
		"Content-Security-Policy": "frame-ancestors 'none'; require-trusted-types-for 'script'",
		"Referrer-Policy":         "same-origin",
		"X-Content-Type-Options":  "nosniff",
	} {
		w.Header().Set(name, value)
	}
	head := ""
	if path == "/" {
		own := "ws" + strings.TrimPrefix(pageOrigin(r), "http") + "/"
		head = `<!doctype html><html lang="en"><head>` +
			meta("raftglass-exporter", strings.Join(append([]string{own}, peers...), ","))
		if site := r.Header.Get("Sec-Fetch-Site"); site != "" {
			head += meta("raftglass-opened", site)
		}
	}
	file.once.Do(func() {
		file.compressed, _ = base64.StdEncoding.DecodeString(file.encoded)
		file.plain, _ = ioutil.ReadAll(flate.NewReader(bytes.NewReader(file.compressed)))
	})
	if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		w.Header().Set("Content-Encoding", "gzip")
		file.writeGzip(w, []byte(head))
	} else {
		io.WriteString(w, head)
		w.Write(file.plain)
	}
}

// writeGzip puts head before the blocks that the build compressed, which spares the daemon from
// compressing megabytes for each visitor (RFC 1952).
func (f *pageFile) writeGzip(w io.Writer, head []byte) {
	w.Write([]byte{0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 255})
	blocks, _ := flate.NewWriter(w, flate.NoCompression)
	blocks.Write(head)
	blocks.Flush()
	w.Write(f.compressed)
	checksum := crc32.Update(crc32.ChecksumIEEE(head), crc32.IEEETable, f.plain)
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

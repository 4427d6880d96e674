package exportapi

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"io"
	"os"
	"testing"
)

// TestMain gives the tests a small page to serve, unless Raftglass's build has added the real one.
func TestMain(m *testing.M) {
	if len(pageFiles) == 0 {
		var compressed bytes.Buffer
		writer, _ := flate.NewWriter(&compressed, flate.DefaultCompression)
		io.WriteString(writer, "<title>Raftglass</title></head></html>")
		writer.Close()
		pageFiles["/"] = &pageFile{
			contentType: "text/html; charset=utf-8",
			encoded:     base64.StdEncoding.EncodeToString(compressed.Bytes()),
		}
	}
	os.Exit(m.Run())
}

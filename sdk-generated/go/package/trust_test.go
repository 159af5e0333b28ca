package agwp_test

import (
	"context"
	"crypto/tls"
	"encoding/pem"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	agwp "agwp.dev/go"
)

func TestACAFileSaysWhomToTrust(t *testing.T) {
	address := os.Getenv("AGWP_TLS_SERVER")
	if address == "" {
		t.Skip("AGWP_TLS_SERVER names no server")
	}
	queue := aQueue()
	trusting := aClient(t, address, agwp.WithCAFile(os.Getenv("AGWP_TLS_CA")))

	equal(t, "queue", theJob(t, trusting, aJob(t, trusting, queue).JobId).Queue, queue)

	_, err := aClient(t, address, agwp.WithTriesMax(1)).GetQueue(context.Background(), queue)
	var noAnswer *agwp.NoAnswerError
	if !errors.As(err, &noAnswer) || !strings.Contains(err.Error(), "certificate") {
		t.Errorf("got %v", err)
	}
}

func TestHTTP2IsNotTakenThoughAProxyOffersIt(t *testing.T) {
	spoken := make(chan string, 1)
	proxy := httptest.NewUnstartedServer(http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) { spoken <- request.Proto }))
	proxy.EnableHTTP2 = true
	proxy.TLS = &tls.Config{NextProtos: []string{"h2", "http/1.1"}}
	proxy.StartTLS()
	defer proxy.Close()
	file := filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: proxy.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}

	_, err := aClient(t, proxy.URL, agwp.WithCAFile(file), agwp.WithTriesMax(1)).GetQueue(context.Background(), "q")

	if len(spoken) == 0 {
		t.Fatal(err)
	}
	equal(t, "protocol", <-spoken, "HTTP/1.1")
}

func TestACAFileWithoutCertificatesIsRefusedByName(t *testing.T) {
	empty := filepath.Join(t.TempDir(), "empty.pem")
	if err := os.WriteFile(empty, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{empty, empty + ".none"} {
		if _, err := agwp.NewClient("https://127.0.0.1:1", agwp.WithCAFile(file)); err == nil || !strings.Contains(err.Error(), "empty.pem") {
			t.Errorf("%s: got %v", file, err)
		}
	}
}

// Command goget tries what modulezip has written as a user would: it serves the folder as https://agwp.dev, on loopback, and has the go
// command fetch the latest version with no module proxy between. That reads the import page and holds the archive to the rules for modules.
package main

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	agwp "agwp.dev/go"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: goget DIST")
	}
	if runtime.GOOS == "darwin" || runtime.GOOS == "windows" {
		fmt.Println("Skipped: on this system the go command cannot be told to trust a certificate of ours.")
		return
	}
	if err := run(os.Args[1]); err != nil {
		log.Fatal(err)
	}
}

func run(dist string) error {
	user, err := os.MkdirTemp("", "goget")
	if err != nil {
		return err
	}
	defer os.RemoveAll(user)
	trusted := filepath.Join(user, "trusted.pem")
	certificate, err := selfSigned(trusted)
	if err != nil {
		return err
	}
	site := httptest.NewUnstartedServer(pages(dist))
	site.TLS = &tls.Config{Certificates: []tls.Certificate{certificate}}
	site.StartTLS()
	defer site.Close()
	proxy := httptest.NewServer(tunnelTo(site.Listener.Addr().String()))
	defer proxy.Close()

	command := exec.Command("sh", "-c", "go mod init user.example/app && go get agwp.dev/go@latest && go list -m agwp.dev/go")
	command.Dir = user
	command.Env = append(os.Environ(), "GOPROXY=direct", "GOSUMDB=off", "GOFLAGS=-modcacherw", "GOMODCACHE="+filepath.Join(user, "modules"),
		"HTTPS_PROXY="+proxy.URL, "NO_PROXY=", "no_proxy=", "SSL_CERT_FILE="+trusted)
	out, err := command.CombinedOutput()
	if err != nil || !strings.HasSuffix(string(out), "\nagwp.dev/go v"+agwp.Version+"\n") {
		return fmt.Errorf("the go command did not get v%s (%v):\n%s", agwp.Version, err, out)
	}
	return nil
}

// The two places that publishing.md names.
func pages(dist string) http.Handler {
	site := http.NewServeMux()
	site.HandleFunc("/go", func(answer http.ResponseWriter, request *http.Request) {
		http.ServeFile(answer, request, filepath.Join(dist, "agwp.dev", "go", "index.html"))
	})
	site.Handle("/modules/agwp.dev/go/@v/", http.StripPrefix("/modules", http.FileServer(http.Dir(dist))))
	return site
}

// An HTTPS proxy for which every host is at this address.
func tunnelTo(address string) http.HandlerFunc {
	return func(answer http.ResponseWriter, _ *http.Request) {
		site, err := net.Dial("tcp", address)
		if err != nil {
			http.Error(answer, err.Error(), http.StatusBadGateway)
			return
		}
		defer site.Close()
		caller, _, err := http.NewResponseController(answer).Hijack()
		if err != nil {
			http.Error(answer, err.Error(), http.StatusBadGateway)
			return
		}
		defer caller.Close()
		fmt.Fprint(caller, "HTTP/1.1 200 OK\r\n\r\n")
		go io.Copy(caller, site)
		io.Copy(site, caller)
	}
}

// A certificate for agwp.dev, which is also written to the file.
func selfSigned(file string) (tls.Certificate, error) {
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return tls.Certificate{}, err
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), DNSNames: []string{"agwp.dev"}, NotAfter: time.Now().Add(time.Hour)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		return tls.Certificate{}, err
	}
	err = os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600)
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: private}, err
}

package agwp_test

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	agwp "agwp.dev/go"
)

func Test_after_one_connection_has_kept_silent_the_next_try_takes_a_new_one(t *testing.T) {
	const idle = 3
	var connected, answered sync.WaitGroup
	var used sync.Map
	connected.Add(idle)
	// Each connection carries one answer, and is then forgotten by the network.
	network := httptest.NewServer(http.HandlerFunc(func(writer http.ResponseWriter, request *http.Request) {
		if _, isForgotten := used.LoadOrStore(request.RemoteAddr, true); isForgotten {
			<-request.Context().Done()
			return
		}
		if request.URL.Path == "/v1/jobs/first" {
			connected.Done()
			connected.Wait()
		}
		_, _ = io.WriteString(writer, minimalJob)
	}))
	defer network.Close()
	client := aClient(t, network.URL, agwp.WithTriesMax(2), agwp.WithRequestTimeout(3*time.Second))
	for range idle {
		answered.Add(1)
		go func() {
			defer answered.Done()
			_, _ = client.GetJob(context.Background(), "first")
		}()
	}
	answered.Wait()

	equal(t, "the job", theJob(t, client, "j1").JobId, "j1")
}

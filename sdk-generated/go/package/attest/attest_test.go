package attest_test

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
	"agwp.dev/go/attest"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func errorOf[T any](_ T, err error) error {
	return err
}

func wantError(t *testing.T, err error, part string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), part) {
		t.Errorf("got %v, want an error with %q", err, part)
	}
}

func claim(job agwp.Job) *agwp.ClaimedJob {
	claimed, _ := agwptest.Claim(job)
	return claimed
}

func privatePEM(key any) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: must(x509.MarshalPKCS8PrivateKey(key))})
}

func TestCanonicalJSONVectors(t *testing.T) {
	var file struct {
		Vectors []struct{ Name, Input, Canonical, Digest string }
	}
	if err := json.Unmarshal(must(os.ReadFile("../../../../spec/canonical-json-vectors.json")), &file); err != nil || len(file.Vectors) == 0 {
		t.Fatal("no vectors: ", err)
	}
	for _, vector := range file.Vectors {
		if got := must(attest.CanonicalJSON([]byte(vector.Input))); string(got) != vector.Canonical {
			t.Errorf("%s: got %s, want %s", vector.Name, got, vector.Canonical)
		}
		// The server rejects a payload with unpaired surrogates.
		if strings.Contains(vector.Name, "unpaired surrogates") {
			continue
		}
		job := agwp.Job{Subject: agwp.Ptr("gitCommit:4b")}
		if err := json.Unmarshal([]byte(vector.Input), &job.Payload); err != nil {
			t.Fatal(err)
		}
		statement := must(attest.Statement(claim(job), agwp.JobOutcomePassed, nil))
		if !strings.Contains(string(statement), strings.TrimPrefix(vector.Digest, "sha256:")) {
			t.Errorf("%s: %s lacks %s", vector.Name, statement, vector.Digest)
		}
	}
	wantError(t, errorOf(attest.CanonicalJSON([]byte(`{"a":`))), "not valid JSON")
	wantError(t, errorOf(attest.CanonicalJSON([]byte(`-1e9223372036854775807`))), "out of range")
}

func TestStatementNamesTheSubjectsAndTheClaim(t *testing.T) {
	job := agwp.Job{JobId: "j1", Queue: "q", Attempts: 3, ClaimedBy: agwp.Ptr("oidc|ci|w1"), Name: agwp.Ptr("lint"),
		Subject: agwp.Ptr("gitCommit:4b"), SubjectDigest: agwp.Ptr("sha256:ab")}

	got := must(attest.Statement(claim(job), agwp.JobOutcomeFailed, agwp.Object{"tool": "vet"}))

	want := fmt.Sprintf(`{"_type":"https://in-toto.io/Statement/v1","predicate":{"check":"lint","fencing_token":3,"job_id":"j1",`+
		`"payload_digest":{"sha256":"%x"},"principal":"oidc|ci","queue":"q","result":"FAILED","tool":"vet","worker":"w1"},`+
		`"predicateType":"https://agwp.dev/attestation/job/v1",`+
		`"subject":[{"digest":{"gitCommit":"4b"},"name":"j1"},{"digest":{"sha256":"ab"},"name":"j1"}]}`, sha256.Sum256([]byte("{}")))
	if string(got) != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	wantError(t, errorOf(attest.Statement(claim(agwp.Job{}), agwp.JobOutcomePassed, nil)), "subject or subject_digest")
	wantError(t, errorOf(attest.Statement(claim(job), agwp.JobOutcomePassed, agwp.Object{"result": "x"})), `"result" is reserved`)
	wantError(t, errorOf(attest.Statement(claim(job), "", nil)), "passed or failed")
}

func TestStatementNamesTheJobType(t *testing.T) {
	job, _ := agwptest.Claim(agwp.Job{Type: agwp.Ptr("mail.welcome"), SubjectDigest: agwp.Ptr("sha256:ab")})
	untyped, _ := agwptest.Claim(agwp.Job{SubjectDigest: agwp.Ptr("sha256:ab")})

	if got := string(must(attest.Statement(job, agwp.JobOutcomePassed, nil))); !strings.Contains(got, `"job_type":"mail.welcome"`) {
		t.Errorf("got %s", got)
	}
	extra := agwp.Object{"job_type": "x"}
	wantError(t, errorOf(attest.Statement(job, agwp.JobOutcomePassed, extra)), `"job_type" is reserved`)
	if got := string(must(attest.Statement(untyped, agwp.JobOutcomePassed, extra))); !strings.Contains(got, `"job_type":"x"`) {
		t.Errorf("got %s", got)
	}
}

func TestVerifyAcceptsOnlyTheSignersKeyAndStatement(t *testing.T) {
	ed := must(attest.ParseSigningKey(privatePEM(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)))))
	p256 := must(attest.ParseSigningKey(privatePEM(must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)))))
	// The statement is Pz8/ in standard base64.
	const statement = "???"
	for key, other := range map[*attest.SigningKey]*attest.SigningKey{ed: p256, p256: ed} {
		envelope := string(must(attest.Sign([]byte(statement), key)))
		for _, valid := range []string{
			envelope,
			strings.Replace(envelope, "Pz8/", "Pz8_", 1),
			strings.TrimSuffix(envelope, "}") + `,"Payload":"AAAA"}`,
			string(must(attest.Sign([]byte(statement), other, key))),
		} {
			if got, err := attest.Verify([]byte(valid), key.Public()); string(got) != statement {
				t.Errorf("%s: got %q, %v", valid, got, err)
			}
		}
		if err := errorOf(attest.Verify([]byte(envelope), other.Public())); !errors.Is(err, attest.ErrNotSigned) {
			t.Errorf("another key: got %v", err)
		}
		for _, change := range [][3]string{
			{"Pz8/", "AAAA", "no valid signature"}, {"Pz8/", "!", "base64"}, {"in-toto+", "in-toto.link+", "no valid signature"},
			{"in-toto", "other", "payloadType"}, {"signatures", "other", "1..8 signatures"}, {"{", "[", "not a JSON object"},
		} {
			wantError(t, errorOf(attest.Verify([]byte(strings.Replace(envelope, change[0], change[1], 1)), key.Public())), change[2])
		}
	}
	wantError(t, errorOf(attest.Sign([]byte(statement))), "1..8 keys")
}

func TestUnsupportedKeysAreRejected(t *testing.T) {
	p384 := privatePEM(must(ecdsa.GenerateKey(elliptic.P384(), rand.Reader)))

	wantError(t, errorOf(attest.ParseSigningKey(p384)), "Ed25519 or ECDSA P-256")
	wantError(t, errorOf(attest.ParseSigningKey([]byte("key.pem"))), `one "PRIVATE KEY" block`)
	wantError(t, errorOf(attest.ParseVerificationKey(p384)), `found ["PRIVATE KEY"]`)
}

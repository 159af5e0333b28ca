package main

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/pem"
	"strings"
	"testing"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
	"agwp.dev/go/attest"
)

func TestApproveSignsTheStatement(t *testing.T) {
	der := must(x509.MarshalPKCS8PrivateKey(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))))
	key := must(attest.ParseSigningKey(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})))
	job, _ := agwptest.Claim(agwp.Job{Subject: agwp.Ptr("gitCommit:" + strings.Repeat("4b", 20))})

	statement, err := attest.Verify(agwp.AttestationOf(must(approve(job, key))).Body, key.Public())

	if err != nil || !strings.Contains(string(statement), `"output":{"policy":"v2"}`) {
		t.Fatalf("got %s, %v", statement, err)
	}
}

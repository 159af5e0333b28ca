// Package attest builds the in-toto Statement of a job, and signs and verifies DSSE envelopes with Ed25519 and ECDSA P-256 keys.
package attest

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	agwp "agwp.dev/go"
)

const (
	// StatementMediaType is the media type of an unsigned statement, for [agwp.Verdict.WithAttestation].
	StatementMediaType = "application/vnd.in-toto+json"
	// EnvelopeMediaType is the media type of the envelope that [Sign] returns.
	EnvelopeMediaType = "application/vnd.dsse.envelope.v1+json"
	// JobPredicateType identifies the predicate that binds a statement to one claim of a job.
	JobPredicateType = "https://agwp.dev/attestation/job/v1"
)

// Statement returns the in-toto Statement of a claimed job, as JSON. The payload digest covers all of job.Payload(), so do not modify that map.
// The fields of extra, which may be nil, are added to the predicate. Their values can be of any type that encoding/json encodes, such as
// the job's typed result.
//
// It returns an error if the job has neither a subject nor a subject digest, or if extra contains a field that Statement sets.
func Statement(job *agwp.ClaimedJob, outcome agwp.JobOutcome, extra agwp.Object) ([]byte, error) {
	if outcome != agwp.JobOutcomePassed && outcome != agwp.JobOutcomeFailed {
		return nil, fmt.Errorf("attest: the outcome must be passed or failed, got %q", outcome)
	}
	subjects := subjectsOf(job.Job())
	if len(subjects) == 0 {
		return nil, fmt.Errorf("attest: job %s has nothing to attest; enqueue it with a subject or subject_digest", job.ID())
	}
	predicate, err := predicateOf(job, outcome)
	if err != nil {
		return nil, err
	}
	for name := range extra {
		if _, reserved := predicate[name]; reserved || name == "check" {
			return nil, fmt.Errorf("attest: the predicate field %q is reserved", name)
		}
	}
	maps.Copy(predicate, extra)
	statement, err := json.Marshal(agwp.Object{
		"_type": "https://in-toto.io/Statement/v1", "subject": subjects, "predicateType": JobPredicateType, "predicate": predicate,
	})
	if err != nil {
		return nil, fmt.Errorf("attest: cannot encode the extra fields: %w", err)
	}
	return statement, nil
}

func subjectsOf(job agwp.Job) (subjects []agwp.Object) {
	var digests []string
	for _, digest := range []*string{job.Subject, job.SubjectDigest} {
		if digest != nil {
			digests = append(digests, *digest)
		}
	}
	for _, digest := range slices.Compact(digests) {
		algorithm, hex, _ := strings.Cut(digest, ":")
		subjects = append(subjects, agwp.Object{"name": job.JobId, "digest": agwp.Object{algorithm: hex}})
	}
	return subjects
}

func predicateOf(claimed *agwp.ClaimedJob, outcome agwp.JobOutcome) (agwp.Object, error) {
	job := claimed.Job()
	if job.ClaimedBy == nil || !strings.Contains(*job.ClaimedBy, "|") {
		return nil, errors.New("attest: the job's claimed_by must have the form PRINCIPAL|WORKER")
	}
	// A principal can contain a bar, but a worker label cannot.
	bar := strings.LastIndex(*job.ClaimedBy, "|")
	payload, err := json.Marshal(claimed.Payload())
	if err == nil {
		payload, err = CanonicalJSON(payload)
	}
	if err != nil {
		return nil, fmt.Errorf("attest: cannot compute the payload digest: %w", err)
	}
	predicate := agwp.Object{
		"job_id":         job.JobId,
		"queue":          job.Queue,
		"fencing_token":  claimed.FencingToken(),
		"principal":      (*job.ClaimedBy)[:bar],
		"worker":         (*job.ClaimedBy)[bar+1:],
		"result":         strings.ToUpper(string(outcome)),
		"payload_digest": agwp.Object{"sha256": fmt.Sprintf("%x", sha256.Sum256(payload))},
	}
	if job.Name != nil {
		predicate["check"] = *job.Name
	}
	if job.Type != nil {
		predicate["job_type"] = *job.Type
	}
	return predicate, nil
}

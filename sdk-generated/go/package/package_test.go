package agwp_test

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	agwp "agwp.dev/go"
)

func Test_the_snippets_of_the_readme_are_those_of_the_examples(t *testing.T) {
	var examples string
	for _, example := range must(filepath.Glob("examples/*/*.go"))(t) {
		examples += string(must(os.ReadFile(example))(t))
	}
	equal(t, "snippets", len(snippets(t, "go")), 13)
	equal(t, "snippets of no language", len(snippets(t, "")), len(snippets(t, "go"))+len(snippets(t, "sh")))
	for _, code := range snippets(t, "go") {
		if !strings.Contains(examples, code) {
			t.Errorf("no example has this:\n%s", code)
		}
	}
}

// ReadmeInstallTest covers the README's install commands, which use no proxy.
func Test_the_packed_module_installs_through_a_module_proxy(t *testing.T) {
	server(t)
	dist := t.TempDir()
	execute(t, ".", nil, "go", "run", "./internal/tools/modulezip", dist)
	script := "go get agwp.dev/go@v" + agwp.Version + "; go run .; go vet agwp.dev/go/..."

	equal(t, "through a proxy", execute(t, aModule(t), []string{"GOPROXY=file://" + filepath.ToSlash(dist), "GONOSUMDB=agwp.dev",
		"GOMODCACHE=" + t.TempDir(), "GOFLAGS=-modcacherw"}, "sh", "-ec", script), "Hello, Ada\n")
}

func Test_the_other_examples_do_what_they_say(t *testing.T) {
	t.Parallel()
	client, folder := aClient(t, server(t)), t.TempDir()
	execute(t, ".", nil, "go", "build", "-o", folder, "./examples/worker", "./examples/producer", "./examples/state", "./examples/retries")
	worker := exec.Command(filepath.Join(folder, "worker"))
	equal(t, "start", worker.Start(), nil)
	defer worker.Process.Kill()

	jobID, _, _ := strings.Cut(execute(t, folder, nil, "./producer", must(filepath.Abs("README.md"))(t)), " ")

	job := must(client.GetJobWith(context.Background(), jobID, agwp.GetJobQuery{WaitSeconds: agwp.Ptr[int32](60)}))(t)
	equal(t, "passed", job.Outcome != nil && *job.Outcome == "passed", true)
	equal(t, "end at a signal", errors.Join(worker.Process.Signal(os.Interrupt), worker.Wait()), nil)
	equal(t, "states", execute(t, folder, nil, "./state", jobID, "none"), "succeeded\nno such job\n")
	equal(t, "no server", strings.HasPrefix(execute(t, folder, []string{"AGWP_SERVER=http://127.0.0.1:2"}, "./state", jobID), "retry later"), true)
	equal(t, "retries", execute(t, folder, nil, "./retries"), "queued\n")
}

func snippets(t *testing.T, language string) (codes []string) {
	for _, snippet := range strings.Split(string(must(os.ReadFile("README.md"))(t)), "```"+language+"\n")[1:] {
		code, _, _ := strings.Cut(snippet, "```")
		codes = append(codes, code)
	}
	return codes
}

func aModule(t *testing.T) string {
	folder := t.TempDir()
	execute(t, folder, nil, "go", "mod", "init", "hello")
	equal(t, "writing", os.WriteFile(filepath.Join(folder, "main.go"), []byte(snippets(t, "go")[0]), 0o644), nil)
	return folder
}

func execute(t *testing.T, folder string, environment []string, name string, arguments ...string) string {
	t.Helper()
	command := exec.Command(name, arguments...)
	command.Dir = folder
	command.Env = append(os.Environ(), environment...)
	var said strings.Builder
	command.Stderr = &said
	out, err := command.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", command, err, out, said.String())
	}
	return string(out)
}

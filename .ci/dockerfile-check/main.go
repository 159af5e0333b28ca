// Command dockerfile-check runs the checks of `docker build --check` on one file, with no engine and no registry.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/moby/buildkit/client/llb"
	"github.com/moby/buildkit/client/llb/sourceresolver"
	"github.com/moby/buildkit/frontend/dockerfile/dockerfile2llb"
	"github.com/opencontainers/go-digest"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("Usage: dockerfile-check FILE")
	}
	text, err := os.ReadFile(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	options := dockerfile2llb.ConvertOpt{SourceMap: llb.NewSourceMap(nil, os.Args[1], "Dockerfile", text), MetaResolver: anyImage{}}
	options.SourceMap.Definition = &llb.Definition{}
	found, err := dockerfile2llb.DockerfileLint(context.Background(), text, options)
	if err != nil {
		log.Fatal(err)
	}
	for _, warning := range found.Warnings {
		fmt.Printf("%s: %s\n", warning.RuleName, warning.Detail)
	}
	if found.Error != nil {
		log.Fatal(found.Error.Message)
	}
	if len(found.Warnings) > 0 {
		os.Exit(1)
	}
}

// anyImage stands for the registry: each base image is there, and sets nothing.
type anyImage struct{}

func (anyImage) ResolveImageConfig(_ context.Context, name string, _ sourceresolver.Opt) (string, digest.Digest, []byte, error) {
	return name, "", []byte(`{"rootfs": {"type": "layers"}}`), nil
}

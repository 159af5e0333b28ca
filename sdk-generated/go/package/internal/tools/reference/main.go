// Command reference writes the documentation of each public package as a page in the folder that it is given. It is read and laid out by
// go/doc, as that of pkg.go.dev is; pkgsite itself only runs as a server. Run in the module's folder.
package main

import (
	"bytes"
	_ "embed"
	"go/ast"
	"go/doc"
	"go/doc/comment"
	"go/format"
	"go/parser"
	"go/token"
	"html/template"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	agwp "agwp.dev/go"
)

const module = "agwp.dev/go"

//go:embed page.html
var layout string

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: reference FOLDER")
	}
	listed, err := exec.Command("go", "list", "-f", `{{if ne .Name "main"}}{{.ImportPath}}{{end}}`, "./...").Output()
	if err != nil {
		log.Fatal("go list: ", err)
	}
	packages := slices.DeleteFunc(strings.Fields(string(listed)), func(path string) bool { return strings.Contains(path, "/internal/") })
	for _, path := range packages {
		if err := write(os.Args[1], path); err != nil {
			log.Fatal(err)
		}
	}
}

func write(folder, importPath string) error {
	positions := token.NewFileSet()
	docs, err := read(positions, importPath)
	if err != nil {
		return err
	}
	printer := docs.Printer()
	printer.DocLinkURL = link
	functions := template.FuncMap{
		"version": func() string { return agwp.Version },
		"prose":   func(text string) template.HTML { return template.HTML(printer.HTML(docs.Parser().Parse(text))) },
		"anchor":  anchor,
		"code": func(declaration ast.Node) (string, error) {
			var text bytes.Buffer
			err := format.Node(&text, positions, declaration)
			return text.String(), err
		},
	}
	var page bytes.Buffer
	if err := template.Must(template.New("page").Funcs(functions).Parse(layout)).Execute(&page, docs); err != nil {
		return err
	}
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(folder, pageOf(importPath)), page.Bytes(), 0o644)
}

func read(positions *token.FileSet, importPath string) (*doc.Package, error) {
	names, err := filepath.Glob(filepath.Join(".", strings.TrimPrefix(importPath, module), "*.go"))
	if err != nil {
		return nil, err
	}
	files := make([]*ast.File, len(names))
	for i, name := range names {
		if files[i], err = parser.ParseFile(positions, name, nil, parser.ParseComments); err != nil {
			return nil, err
		}
	}
	return doc.NewFromFiles(positions, files, importPath)
}

func pageOf(importPath string) string {
	if importPath == module {
		return "index.html"
	}
	return filepath.Base(importPath) + ".html"
}

func link(to *comment.DocLink) string {
	if !strings.HasPrefix(to.ImportPath, module) {
		return to.DefaultURL("https://pkg.go.dev")
	}
	return pageOf(to.ImportPath) + (&comment.DocLink{Recv: to.Recv, Name: to.Name}).DefaultURL("")
}

// What a link in a comment leads to: NewClient, Client.GetJob.
func anchor(function *doc.Func) string {
	if function.Recv == "" {
		return function.Name
	}
	return strings.TrimPrefix(strings.Split(function.Recv, "[")[0], "*") + "." + function.Name
}

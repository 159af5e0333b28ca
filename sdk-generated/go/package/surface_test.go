package agwp_test

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var freeze = flag.String("freeze", "", "at a release: the file to write what the package offers to, the next testdata/released.txt")

func Test_what_the_released_module_offers_is_offered_with_the_same_types(t *testing.T) {
	var offered []string
	for folder, prefix := range map[string]string{".": "", "agwptest": "agwptest: "} {
		for _, name := range must(filepath.Glob(folder + "/*.go"))(t) {
			file := must(parser.ParseFile(token.NewFileSet(), name, nil, 0))(t)
			if !strings.HasSuffix(name, "_test.go") && ast.FileExports(file) {
				for _, line := range surfaceOf(file) {
					offered = append(offered, prefix+line)
				}
			}
		}
	}
	slices.Sort(offered)
	if *freeze != "" {
		equal(t, "writing", os.WriteFile(*freeze, []byte(strings.Join(offered, "\n")+"\n"), 0o644), nil)
	}
	for _, line := range strings.Split(strings.TrimSpace(string(must(os.ReadFile("testdata/released.txt"))(t))), "\n") {
		if !slices.Contains(offered, line) {
			t.Errorf("no longer offered: %s", line)
		}
	}
}

func surfaceOf(file *ast.File) (lines []string) {
	ast.Inspect(file, func(node ast.Node) bool {
		switch it := node.(type) {
		case *ast.FuncDecl:
			if of := typesOf(it.Recv); of == "" || ast.IsExported(strings.TrimPrefix(of, "*")) {
				lines = append(lines, fmt.Sprintf("func (%s) %s(%s) (%s)", of, it.Name, typesOf(it.Type.Params), typesOf(it.Type.Results)))
			}
		case *ast.ValueSpec:
			for _, name := range it.Names {
				line := "value " + name.Name
				if it.Type != nil {
					line += " " + types.ExprString(it.Type)
				}
				lines = append(lines, line)
			}
		case *ast.TypeSpec:
			lines = append(lines, surfaceOfType(it)...)
		default:
			return true
		}
		return false
	})
	return lines
}

// A struct may gain fields. Any other type stays as it is: an interface with one more method breaks who implements it.
func surfaceOfType(it *ast.TypeSpec) []string {
	fields, isStruct := it.Type.(*ast.StructType)
	if !isStruct {
		return []string{fmt.Sprintf("type %s %s", it.Name, types.ExprString(it.Type))}
	}
	lines := []string{fmt.Sprintf("type %s struct", it.Name)}
	for _, field := range fields.Fields.List {
		lines = append(lines, fmt.Sprintf("field %s %v %s", it.Name, field.Names, types.ExprString(field.Type)))
	}
	return lines
}

func typesOf(fields *ast.FieldList) string {
	if fields == nil {
		return ""
	}
	var each []string
	for _, field := range fields.List {
		each = append(each, slices.Repeat([]string{types.ExprString(field.Type)}, max(1, len(field.Names)))...)
	}
	return strings.Join(each, ", ")
}

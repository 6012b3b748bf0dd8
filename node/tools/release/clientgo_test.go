package release

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"strings"
	"testing"
)

// addGoClient lists the exported declarations of the Go package in a folder.
func (in inventory) addGoClient(t *testing.T, folder fs.FS) {
	names, err := fs.Glob(folder, "*.go")
	check(t, err)
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		source, err := fs.ReadFile(folder, name)
		check(t, err)
		file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
		check(t, err)
		ast.FileExports(file)
		ast.Inspect(file, dropParameterNames)
		in.add("go package %s", file.Name)
		for _, declaration := range file.Decls {
			switch declaration := declaration.(type) {
			case *ast.FuncDecl:
				in.addGoFunction(declaration)
			case *ast.GenDecl:
				in.addGoGroup(declaration)
			}
		}
	}
}

// dropParameterNames leaves only the types in a signature, because no caller depends on the names.
func dropParameterNames(node ast.Node) bool {
	signature, isSignature := node.(*ast.FuncType)
	if !isSignature {
		return true
	}
	for _, fields := range []*ast.FieldList{signature.Params, signature.Results} {
		if fields == nil {
			continue
		}
		var unnamed []*ast.Field
		for _, field := range fields.List {
			for range max(1, len(field.Names)) {
				unnamed = append(unnamed, &ast.Field{Type: field.Type})
			}
		}
		fields.List = unnamed
	}
	return true
}

func (in inventory) addGoFunction(function *ast.FuncDecl) {
	signature := strings.TrimPrefix(types.ExprString(function.Type), "func")
	if function.Recv == nil {
		in.add("go func %s%s%s", function.Name, typeParameters(function.Type.TypeParams), signature)
		return
	}
	receiver := types.ExprString(function.Recv.List[0].Type)
	if token.IsExported(strings.TrimPrefix(receiver, "*")) {
		in.add("go func (%s) %s%s", receiver, function.Name, signature)
	}
}

func (in inventory) addGoGroup(group *ast.GenDecl) {
	for _, spec := range group.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			in.addGoType(spec)
		case *ast.ValueSpec:
			in.addGoValues(group.Tok, spec)
		}
	}
}

// addGoType gives each field of a struct its own line, so that a new field changes no line.
func (in inventory) addGoType(spec *ast.TypeSpec) {
	name := spec.Name.Name + typeParameters(spec.TypeParams)
	structure, isStruct := spec.Type.(*ast.StructType)
	if !isStruct {
		in.add("go type %s %s", name, types.ExprString(spec.Type))
		return
	}
	in.add("go type %s struct", name)
	for _, field := range structure.Fields.List {
		if len(field.Names) == 0 {
			in.add("go type %s embeds %s", name, types.ExprString(field.Type))
		}
		for _, fieldName := range field.Names {
			in.add("go field %s.%s %s", name, fieldName, types.ExprString(field.Type))
		}
	}
}

func (in inventory) addGoValues(keyword token.Token, spec *ast.ValueSpec) {
	for i, name := range spec.Names {
		line := name.Name
		if spec.Type != nil {
			line += " " + types.ExprString(spec.Type)
		}
		if i < len(spec.Values) {
			line += " = " + types.ExprString(spec.Values[i])
		}
		in.add("go %s %s", keyword, line)
	}
}

// typeParameters returns a text such as [T any], or nothing for a declaration that is not generic.
func typeParameters(fields *ast.FieldList) string {
	if fields == nil {
		return ""
	}
	var parameters []string
	for _, field := range fields.List {
		for _, name := range field.Names {
			parameters = append(parameters, name.Name+" "+types.ExprString(field.Type))
		}
	}
	return "[" + strings.Join(parameters, ", ") + "]"
}

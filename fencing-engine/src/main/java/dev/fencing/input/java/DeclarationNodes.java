package dev.fencing.input.java;

import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.ImportDeclaration;
import com.github.javaparser.ast.NodeList;
import com.github.javaparser.ast.body.AnnotationDeclaration;
import com.github.javaparser.ast.body.AnnotationMemberDeclaration;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.CallableDeclaration;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.CompactConstructorDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.EnumConstantDeclaration;
import com.github.javaparser.ast.body.EnumDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.InitializerDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.type.Type;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.syntax.tree.TypeDeclaration.Kind;
import dev.fencing.java.syntax.tree.TypeParameter;
import dev.fencing.java.syntax.tree.WrittenType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Turns a compilation unit of JavaParser into a source file of ours. */
final class DeclarationNodes {

    private final Offsets offsets;
    private final StatementNodes statements;
    private final UnaryOperator<Statement.Block> bodies;

    private DeclarationNodes(Offsets offsets, UnaryOperator<Statement.Block> bodies) {
        this.bodies = bodies;
        this.offsets = offsets;
        this.statements = new StatementNodes(offsets, this);
    }

    /** Converts a file, replacing the body of each method with what {@code bodies} returns for it. */
    static SourceFile sourceFile(
            CompilationUnit unit, String path, CompactSource source, UnaryOperator<Statement.Block> bodies) {
        return new DeclarationNodes(new Offsets(source), bodies).file(unit, path, source);
    }

    static Statement.Block block(BlockStmt block, CompactSource source) {
        return new DeclarationNodes(new Offsets(source), UnaryOperator.identity()).statements.block(block);
    }

    private SourceFile file(CompilationUnit unit, String path, CompactSource source) {
        String name =
                unit.getPackageDeclaration().map(each -> each.getNameAsString()).orElse("");
        List<Annotation> onPackage = unit.getPackageDeclaration()
                .map(each -> statements.annotations(each.getAnnotations()))
                .orElse(List.of());
        List<SourceFile.Import> imports = new ArrayList<>(source.imports());
        for (ImportDeclaration each : unit.getImports()) {
            imports.add(
                    each.isModule()
                            ? SourceFile.Import.ofModule(each.getNameAsString())
                            : new SourceFile.Import(each.getNameAsString(), each.isStatic(), each.isAsterisk()));
        }
        List<TypeDeclaration> types = new ArrayList<>();
        for (com.github.javaparser.ast.body.TypeDeclaration<?> each : unit.getTypes()) {
            if (each instanceof ClassOrInterfaceDeclaration implicit && implicit.isCompact()) {
                // The parser gives the classes of all compact source files one name. javac takes it from the file.
                int slash = path.lastIndexOf('/');
                implicit.setName(path.substring(slash + 1)
                        .replaceFirst("(?<=.)\\.java$", "")
                        .replace('.', '_'));
                imports.add(SourceFile.Import.ofModule("java.base"));
                // No code can name such a class, so its folder can tell it from another Main.
                types.add(type(each, path.substring(0, slash + 1).replaceAll("[./]", "_")));
            } else {
                types.add(type(each, name));
            }
        }
        return new SourceFile(path, source.original(), name, onPackage, imports, types);
    }

    /** @param around the qualified name of the package or class around it */
    TypeDeclaration type(com.github.javaparser.ast.body.TypeDeclaration<?> type, String around) {
        String name = type.getNameAsString();
        String qualified = around.isEmpty() ? name : around + "." + name;
        Members members = new Members();
        List<TypeParameter> variables = List.of();
        List<WrittenType> supertypes = new ArrayList<>();
        Kind kind = Kind.CLASS;
        if (type instanceof ClassOrInterfaceDeclaration declared) {
            kind = declared.isInterface() ? Kind.INTERFACE : Kind.CLASS;
            variables = StatementNodes.variables(declared.getTypeParameters());
            declared.getExtendedTypes().forEach(each -> supertypes.add(StatementNodes.type(each)));
            declared.getImplementedTypes().forEach(each -> supertypes.add(StatementNodes.type(each)));
        } else if (type instanceof EnumDeclaration declared) {
            kind = Kind.ENUM;
            declared.getImplementedTypes().forEach(each -> supertypes.add(StatementNodes.type(each)));
            declared.getEntries().forEach(each -> members.fields.add(constant(each, name)));
        } else if (type instanceof RecordDeclaration declared) {
            kind = Kind.RECORD;
            variables = StatementNodes.variables(declared.getTypeParameters());
            declared.getImplementedTypes().forEach(each -> supertypes.add(StatementNodes.type(each)));
            declared.getParameters().forEach(each -> members.fields.add(component(each)));
        } else if (type instanceof AnnotationDeclaration) {
            kind = Kind.ANNOTATION;
        }
        boolean constants = kind == Kind.INTERFACE || kind == Kind.ANNOTATION;
        type.getMembers().forEach(each -> members.add(each, qualified, constants));
        return members.type(
                offsets.span(type),
                kind,
                name,
                qualified,
                variables,
                supertypes,
                statements.annotations(type.getAnnotations()));
    }

    TypeDeclaration anonymous(ObjectCreationExpr made, NodeList<BodyDeclaration<?>> body) {
        return anonymous(offsets.span(made), List.of(StatementNodes.type(made.getType())), body);
    }

    private TypeDeclaration anonymous(Span span, List<WrittenType> supertypes, NodeList<BodyDeclaration<?>> body) {
        Members members = new Members();
        body.forEach(each -> members.add(each, "", false));
        return members.type(span, Kind.CLASS, "", "", List.of(), supertypes, List.of());
    }

    private Field constant(EnumConstantDeclaration constant, String type) {
        Span span = offsets.span(constant);
        Optional<TypeDeclaration> body = constant.getClassBody().isEmpty()
                ? Optional.empty()
                : Optional.of(anonymous(span, List.of(), constant.getClassBody()));
        Expression made = new Expression.New(
                span, type, statements.expressions(constant.getArguments()), body, CompilerFacts.NONE);
        return new Field(
                span,
                type,
                List.of(),
                constant.getNameAsString(),
                Field.Visibility.PUBLIC,
                true,
                Optional.of(made),
                statements.annotations(constant.getAnnotations()));
    }

    private Field component(Parameter component) {
        return new Field(
                offsets.span(component),
                StatementNodes.written(component.getType()),
                StatementNodes.arguments(component.getType()),
                component.getNameAsString(),
                Field.Visibility.PRIVATE,
                true,
                Optional.empty(),
                statements.annotations(component.getAnnotations()));
    }

    /** The members of a type, sorted by kind. */
    private final class Members {

        private final List<Field> fields = new ArrayList<>();
        private final List<Method> methods = new ArrayList<>();
        private final List<Statement.Block> initializers = new ArrayList<>();
        private final List<TypeDeclaration> types = new ArrayList<>();

        private void add(BodyDeclaration<?> member, String around, boolean constants) {
            if (member instanceof FieldDeclaration field) {
                field.getVariables().forEach(each -> fields.add(field(field, each, constants)));
            } else if (member instanceof MethodDeclaration method) {
                methods.add(method(method, Optional.of(method.getType()), method.getBody()));
            } else if (member instanceof ConstructorDeclaration constructor) {
                methods.add(method(constructor, Optional.empty(), Optional.of(constructor.getBody())));
            } else if (member instanceof CompactConstructorDeclaration constructor) {
                methods.add(compact(constructor));
            } else if (member instanceof InitializerDeclaration initializer) {
                initializers.add(statements.block(initializer.getBody()));
            } else if (member instanceof com.github.javaparser.ast.body.TypeDeclaration<?> inner) {
                types.add(DeclarationNodes.this.type(inner, around));
            } else if (!(member instanceof AnnotationMemberDeclaration)) {
                throw new IllegalStateException("unknown kind of member: " + member.getClass());
            }
        }

        private Field field(FieldDeclaration field, VariableDeclarator variable, boolean constant) {
            Field.Visibility visibility = field.isPrivate()
                    ? Field.Visibility.PRIVATE
                    : field.isPublic() || constant ? Field.Visibility.PUBLIC : Field.Visibility.PACKAGE;
            return new Field(
                    offsets.span(field.getVariables().size() == 1 ? field : variable),
                    StatementNodes.written(variable.getType()),
                    StatementNodes.arguments(variable.getType()),
                    variable.getNameAsString(),
                    visibility,
                    field.isFinal() || constant,
                    variable.getInitializer().map(statements::expression),
                    statements.annotations(field.getAnnotations()));
        }

        private Method method(CallableDeclaration<?> method, Optional<Type> result, Optional<BlockStmt> body) {
            return new Method(
                    offsets.span(method),
                    method instanceof ConstructorDeclaration ? "<init>" : method.getNameAsString(),
                    StatementNodes.variables(method.getTypeParameters()),
                    result.map(StatementNodes::written).orElse("void"),
                    result.map(StatementNodes::arguments).orElse(List.of()),
                    method.getParameters().stream().map(statements::parameter).toList(),
                    method.getThrownExceptions().stream()
                            .map(StatementNodes::written)
                            .toList(),
                    method.isPrivate(),
                    statements.annotations(method.getAnnotations()),
                    body.map(statements::block).map(bodies),
                    method.isPrivate()
                            || method.isStatic()
                            || method.isFinal()
                            || method.getParentNode()
                                    .filter(type -> type instanceof RecordDeclaration
                                            || (type instanceof ClassOrInterfaceDeclaration named && named.isFinal()))
                                    .isPresent());
        }

        /** A compact constructor takes the components of its record. */
        private Method compact(CompactConstructorDeclaration constructor) {
            return new Method(
                    offsets.span(constructor),
                    "<init>",
                    List.of(),
                    "void",
                    List.of(),
                    constructor.getParentNode().orElse(null) instanceof RecordDeclaration type
                            ? type.getParameters().stream()
                                    .map(statements::parameter)
                                    .toList()
                            : List.of(),
                    List.of(),
                    constructor.isPrivate(),
                    statements.annotations(constructor.getAnnotations()),
                    Optional.of(statements.block(constructor.getBody())),
                    true);
        }

        private TypeDeclaration type(
                Span span,
                Kind kind,
                String name,
                String qualified,
                List<TypeParameter> variables,
                List<WrittenType> supertypes,
                List<Annotation> annotations) {
            return new TypeDeclaration(
                    span,
                    kind,
                    name,
                    qualified,
                    variables,
                    supertypes,
                    annotations,
                    fields,
                    methods,
                    initializers,
                    types);
        }
    }
}

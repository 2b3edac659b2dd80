package dev.fencing.java.program.resolve;

import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A method or constructor, or an initializer in the form of one. {@code field} is the field that it initializes. */
public record Member(Known in, Method method, Optional<Field> field) {
    public Member(Known in, Method method) {
        this(in, method, Optional.empty());
    }

    /** Returns the methods and initializers of a type. */
    public static List<Member> of(Known in) {
        List<Member> all = new ArrayList<>();
        in.type().methods().forEach(method -> all.add(new Member(in, method)));
        in.type().initializers().forEach(block -> all.add(of(in, block)));
        for (Field field : in.type().fields()) {
            if (field.initializer().isPresent()) {
                all.add(of(new KnownField(in, field)));
            }
        }
        return all;
    }

    public static Member of(Known in, Statement.Block initializer) {
        return initializer(in, initializer.span(), List.of(initializer), Optional.empty());
    }

    public static Member of(KnownField known) {
        return initializer(
                known.in(), known.field().span(), List.of(asStatement(known.field())), Optional.of(known.field()));
    }

    /** Returns all initializers of a type as one member. */
    public static Member initializers(Known in) {
        List<Statement> code = new ArrayList<>(in.type().initializers());
        in.type().fields().forEach(field -> code.add(asStatement(field)));
        return initializer(in, in.type().span(), code, Optional.empty());
    }

    private static Statement asStatement(Field field) {
        return new Statement.Local(field.span(), field.type(), field.arguments(), "", field.initializer(), List.of());
    }

    private static Member initializer(Known in, Span span, List<Statement> code, Optional<Field> field) {
        List<Annotation> annotations = field.map(Field::annotations).orElse(List.of());
        return new Member(
                in,
                new Method(
                        span,
                        BodySyntax.CONSTRUCTOR,
                        List.of(),
                        "void",
                        List.of(),
                        List.of(),
                        List.of(),
                        false,
                        annotations,
                        Optional.of(new Statement.Block(span, code))),
                field);
    }

    public String className() {
        return in.type().qualifiedName();
    }

    public boolean isCompiled() {
        return in.file().text().isEmpty();
    }

    public boolean hasBody() {
        return method.body().isPresent();
    }

    /** Whether it has a body in the sources, and not only in a class file. */
    public boolean hasSourceBody() {
        return hasBody() && !isCompiled();
    }

    /** Whether it is a constructor, or an initializer of a field or class. */
    public boolean isConstructor() {
        return method.name().equals(BodySyntax.CONSTRUCTOR);
    }

    /** Returns the index of a variable among the parameters, or -1. */
    public int positionOf(LocalVariable variable) {
        return BodySyntax.position(method.parameters(), variable.declaration());
    }

    /** Compares declarations without their bodies, because javac may convert a file twice. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Member that
                && method.span().equals(that.method.span())
                && className().equals(that.className())
                && in.file().path().equals(that.in.file().path())
                && method.name().equals(that.method.name())
                && field.map(Field::name).equals(that.field.map(Field::name))
                && (!isCompiled() || method.parameters().equals(that.method.parameters()));
    }

    @Override
    public int hashCode() {
        return 31 * (31 * className().hashCode() + method.name().hashCode())
                + method.span().start();
    }

    /** Returns the simple name of its class and its own, as in {@code Billing.bill}. */
    public String fullName() {
        String name = field.map(Field::name).orElse(method.name());
        return in.type().name() + (name.equals(BodySyntax.CONSTRUCTOR) ? "" : "." + name);
    }

    /** Returns its {@link #fullName} as the source spells it, which may differ in Kotlin. */
    public String sourceName() {
        return KotlinLibrary.sourceName(fullName());
    }
}

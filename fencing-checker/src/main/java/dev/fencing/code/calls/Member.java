package dev.fencing.code.calls;

import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.tree.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A method, constructor or initializer of the application. */
public record Member(Known in, Method method) {

    public static final String CONSTRUCTOR = "<init>";

    public String className() {
        return in.type().qualifiedName();
    }

    public boolean isCompiled() {
        return in.file().text().isEmpty();
    }

    /** Compares declarations without their bodies, because javac may convert a file twice. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Member that
                && className().equals(that.className())
                && in.file().path().equals(that.in.file().path())
                && method.span().equals(that.method.span())
                && method.name().equals(that.method.name())
                && (!isCompiled() || method.parameters().equals(that.method.parameters()));
    }

    @Override
    public int hashCode() {
        return Objects.hash(className(), method.name(), method.span());
    }
}

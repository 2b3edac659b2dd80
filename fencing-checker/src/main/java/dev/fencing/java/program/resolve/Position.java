package dev.fencing.java.program.resolve;

import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import java.util.Optional;

/** A place in the code that a path has reached. */
public record Position(Member member, Span span) {

    public static Position of(Member member) {
        return new Position(member, member.method().span());
    }

    /** Returns the line, except in decompiled code, whose lines are not those of its source. */
    public Optional<Integer> line() {
        SourceFile file = member.in().file();
        return file.isKotlin() || member.isCompiled()
                ? Optional.empty()
                : Optional.of(
                        (int) file.text().substring(0, span.start() + 1).lines().count());
    }

    public String path() {
        return member.in().file().path();
    }

    public String describe() {
        String name = path().substring(path().replace('\\', '/').lastIndexOf('/') + 1);
        return line().map(line -> name + ":" + line).orElseGet(() -> member.sourceName());
    }
}

package dev.fencing.code.commit;

import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;

/** A place in the code that a path has reached. */
public record Position(Member member, Span span) {

    /** Returns the file and the line. Decompiled Kotlin has other lines than its source, so it gets the method. */
    String describe() {
        SourceFile file = member.in().file();
        if (file.isKotlin() || member.isCompiled()) {
            return Gap.name(member);
        }
        String name = file.path().substring(file.path().replace('\\', '/').lastIndexOf('/') + 1);
        return name + ":" + file.text().substring(0, span.start() + 1).lines().count();
    }
}

package dev.fencing.input.java;

import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ModuleGraph;
import dev.fencing.java.syntax.tree.SourceFile;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/** Answers the questions of a {@link ModuleGraph} from the paths of two files. */
public record FileRelations(
        BiPredicate<String, String> seeing,
        BiPredicate<String, String> together,
        Function<String, Object> modules,
        Predicate<Callers> elsewhere)
        implements ModuleGraph {

    /** A search for the calls of a method. A module that calls it mentions its name, and one of the types. */
    public record Callers(String path, String name, List<String> types, Predicate<JavaSources> areIn) {}

    public static final FileRelations ONE_MODULE =
            new FileRelations((one, other) -> true, (one, other) -> true, path -> "", callers -> false);

    @Override
    public boolean sees(SourceFile user, SourceFile used) {
        return seeing.test(user.path(), used.path());
    }

    @Override
    public boolean runTogether(SourceFile one, SourceFile other) {
        return together.test(one.path(), other.path());
    }

    @Override
    public Object moduleOf(SourceFile file) {
        return modules.apply(file.path());
    }

    @Override
    public boolean isCalledElsewhere(Member method, List<String> types) {
        return elsewhere.test(new Callers(
                method.in().file().path(), method.method().name(), types, sources -> sources.calls(method)));
    }
}

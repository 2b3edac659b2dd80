package dev.fencing.source;

import dev.fencing.code.resolve.ModuleGraph;
import dev.fencing.code.tree.SourceFile;
import java.util.function.BiPredicate;

/** Answers the questions of a {@link ModuleGraph} from the paths of two files. */
public record FileRelations(BiPredicate<String, String> seeing, BiPredicate<String, String> together)
        implements ModuleGraph {

    public static final FileRelations ONE_MODULE = new FileRelations((one, other) -> true, (one, other) -> true);

    @Override
    public boolean sees(SourceFile user, SourceFile used) {
        return seeing.test(user.path(), used.path());
    }

    @Override
    public boolean runTogether(SourceFile one, SourceFile other) {
        return together.test(one.path(), other.path());
    }
}

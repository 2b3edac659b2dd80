package dev.fencing.java.program.resolve;

import dev.fencing.java.syntax.tree.SourceFile;
import java.util.List;

/** How the modules of a build are related, where their sources are analysed as one program. */
public interface ModuleGraph {

    /** The graph of sources that are compiled together. */
    ModuleGraph ONE_MODULE = new ModuleGraph() {
        @Override
        public boolean sees(SourceFile user, SourceFile used) {
            return true;
        }

        @Override
        public boolean runTogether(SourceFile one, SourceFile other) {
            return true;
        }

        @Override
        public Object moduleOf(SourceFile file) {
            return this;
        }
    };

    /** Whether a file is in the module of another, or in a module that it depends on. */
    boolean sees(SourceFile user, SourceFile used);

    /** Whether two files may be in one process. They are not if they belong to separate applications. */
    boolean runTogether(SourceFile one, SourceFile other);

    /** Returns a key for the module of a file. Files with equal keys run together with the same files. */
    Object moduleOf(SourceFile file);

    /**
     * Whether an application that is analysed separately calls a method, and so judges the paths through it.
     * {@code types} are the simple names of its class and supertypes.
     */
    default boolean isCalledElsewhere(Member method, List<String> types) {
        return false;
    }
}

package dev.fencing.java.syntax.tree;

import java.util.List;

/**
 * One source file.
 *
 * @param path as reports name it
 * @param packageName empty for the unnamed package
 * @param packageAnnotations those of a {@code package-info.java}
 */
public record SourceFile(
        String path,
        String text,
        String packageName,
        List<Annotation> packageAnnotations,
        List<Import> imports,
        List<TypeDeclaration> types) {

    /**
     * An import.
     *
     * @param name qualified, without the star
     */
    public record Import(String name, boolean isStatic, boolean onDemand, boolean isModule) {

        public Import(String name, boolean isStatic, boolean onDemand) {
            this(name, isStatic, onDemand, false);
        }

        /** Returns {@code import module name;} */
        public static Import ofModule(String name) {
            return new Import(name, false, true, true);
        }
    }

    /** Returns the source text of a range. */
    public String written(Span span) {
        int end = Math.min(span.end(), text.length());
        return text.substring(Math.min(span.start(), end), end);
    }

    /** Whether it was decompiled from the classes of a Kotlin file. */
    public boolean isKotlin() {
        return path.endsWith(".kt");
    }
}

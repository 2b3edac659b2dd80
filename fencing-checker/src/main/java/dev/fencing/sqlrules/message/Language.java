package dev.fencing.sqlrules.message;

import java.util.List;

/** Spells the pieces of code in a fix for the language of the file that has the finding. */
public enum Language {
    JAVA,
    KOTLIN;

    public static Language of(String path) {
        return path.endsWith(".kt") ? KOTLIN : JAVA;
    }

    public String nonJobWriter(String table) {
        return nonJobWriter(List.of(table));
    }

    public String nonJobWriter(List<String> tables) {
        String names = "\"" + String.join("\", \"", tables) + "\"";
        return "@NonJobWriter(tables = " + (this == JAVA && tables.size() > 1 ? "{" + names + "}" : array(names))
                + ", reason = \"…\")";
    }

    /** Returns an array of one element in an annotation. */
    public String array(String element) {
        return this == JAVA ? element : "[" + element + "]";
    }

    /** Returns a class in an annotation. */
    public String classLiteral(String type) {
        return type + (this == JAVA ? ".class" : "::class");
    }

    /** Returns a class as the argument of a Java method. */
    public String classArgument(String type) {
        return type + (this == JAVA ? ".class" : "::class.java");
    }

    public String startupListener() {
        return "@EventListener(" + classLiteral("ApplicationReadyEvent") + ")";
    }

    public String epochType() {
        return this == JAVA ? "@FencingEpoch long" : "@FencingEpoch Long";
    }

    public String epochParameter() {
        return this == JAVA ? "@FencingEpoch long epoch" : "@FencingEpoch epoch: Long";
    }
}

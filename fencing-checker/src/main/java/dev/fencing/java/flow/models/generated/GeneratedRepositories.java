package dev.fencing.java.flow.models.generated;

import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import java.util.List;

/**
 * Recognises the class that Hibernate's processor generates for a Jakarta Data repository. Its methods only do what the
 * interface declares, and calls are judged by that declaration, as for a repository that is implemented at run time.
 */
public final class GeneratedRepositories {

    private GeneratedRepositories() {}

    /** Ask only for a file that the build has generated, because anyone can write this annotation. */
    public static boolean isOne(String source) {
        return source.contains("\"org.hibernate.processor.HibernateProcessor\"")
                && source.contains("import jakarta.data.exceptions.");
    }

    /** Returns the file as if its class inherited the interface's methods, and so had no copies of their queries. */
    public static SourceFile withoutImplementation(SourceFile file) {
        return new SourceFile(
                file.path(),
                file.text(),
                file.packageName(),
                List.of(),
                file.imports(),
                file.types().stream()
                        .map(GeneratedRepositories::withoutImplementation)
                        .toList());
    }

    private static TypeDeclaration withoutImplementation(TypeDeclaration type) {
        return new TypeDeclaration(
                type.span(),
                type.kind(),
                type.name(),
                type.qualifiedName(),
                type.parameters(),
                type.supertypes(),
                type.annotations(),
                type.fields().stream()
                        .filter(each -> !each.type().equals("String"))
                        .toList(),
                type.methods().stream()
                        .filter(each -> !Trees.hasAnnotation(each.annotations(), "Override"))
                        .toList(),
                type.initializers(),
                type.types().stream()
                        .map(GeneratedRepositories::withoutImplementation)
                        .toList());
    }
}

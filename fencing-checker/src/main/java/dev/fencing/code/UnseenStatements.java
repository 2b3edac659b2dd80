package dev.fencing.code;

import dev.fencing.code.checks.Suppressions;
import dev.fencing.code.library.MyBatis;
import dev.fencing.code.library.MyBatisPlus;
import dev.fencing.code.library.SqlAnnotations;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * MyBatis' mappers whose statements stand in files that are not at hand, as in the jar of another build: nobody can see
 * what they write. One finding says so of a whole interface.
 */
public final class UnseenStatements {

    /** What statements give that write: a count, whether there were rows, or nothing. */
    private static final Set<String> RESULTS = Set.of("void", "int", "Integer", "long", "Long", "boolean", "Boolean");

    private static final Pattern READS = Pattern.compile(
            "(?:select|get|find|query|list|count|exist|is|has|search|load|fetch|read|sum|max|min|check|total|page)"
                    + "(?!\\p{Ll}).*|exists.*");

    private final ProgramIndex module;
    private final Set<String> mappers = new HashSet<>();
    private final Set<String> extended = new HashSet<>();

    /** @param statements the methods whose statements were read, by their fully qualified names */
    public UnseenStatements(Module sources, Set<String> statements) {
        this.module = sources.index();
        statements.forEach(method -> mappers.add(Names.parent(method)));
        module.allTypes()
                .flatMap(in -> module.withSupertypes(in.type().qualifiedName()).stream()
                        .skip(1))
                .forEach(extended::add);
    }

    /** A finding for each mapper in a file that may write what cannot be seen. */
    public CheckResult in(SourceFile file) {
        List<Finding> findings = new ArrayList<>();
        for (Known in : Known.in(file)) {
            TypeDeclaration type = in.type();
            // The statements of a base mapper belong to the mappers that extend it.
            boolean own = !mappers.contains(type.qualifiedName()) && !extended.contains(type.qualifiedName());
            if (own && type.kind() == TypeDeclaration.Kind.INTERFACE && isMapper(file, type)) {
                type.methods().stream()
                        .filter(method -> isUnseen(file, method))
                        .findFirst()
                        .ifPresent(method -> findings.add(problem(type, method).in(file)));
            }
        }
        return Suppressions.in(file).apply(new CheckResult(findings, List.of()));
    }

    private boolean isMapper(SourceFile file, TypeDeclaration type) {
        Names names = module.names(file);
        return type.annotations().stream().anyMatch(each -> MyBatis.isMapper(names.qualified(each.type(), "")))
                || module.withSupertypes(type.qualifiedName()).stream().anyMatch(MyBatis::isMapper);
    }

    /** Whether a method may write by a statement that does not stand at it, and that no library makes up. */
    private boolean isUnseen(SourceFile file, Method method) {
        return method.body().isEmpty()
                && RESULTS.contains(method.result())
                && !READS.matcher(method.name()).matches()
                && !MyBatisPlus.writes(method.name())
                && method.annotations().stream()
                        .map(each -> module.names(file).qualified(each.type(), ""))
                        .noneMatch(each -> MyBatis.isProvider(each)
                                || SqlAnnotations.holding(each, false).isPresent());
    }

    private static Problem problem(TypeDeclaration type, Method method) {
        return new Problem(
                Rule.UnverifiableSql,
                method.span(),
                "No mapper file was found for " + type.name() + "." + method.name()
                        + ", so it may write a fenced table.",
                "Pass the folder of the mapper file with -Dfencing.mappers. If " + type.name()
                        + " writes no fenced table, add @SuppressWarnings(\"UnverifiableSql\").");
    }
}

package dev.fencing.java.checks.mappers;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.java.flow.models.mybatis.MapperInterfaces;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.reporting.file.Suppressions;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reports, once per interface, the mappers whose mapper file is missing, for example because it is in another jar. */
public final class UnseenStatements {

    private final ProgramIndex module;
    private final Set<String> mappers = new HashSet<>();
    private final Set<String> extended = new HashSet<>();

    /** {@code statements} holds the qualified names of the methods whose SQL was found. */
    public UnseenStatements(ProgramIndex module, Set<String> statements) {
        this.module = module;
        statements.forEach(method -> mappers.add(Names.parent(method)));
        module.allTypes()
                .flatMap(in -> module.withSupertypes(in.type().qualifiedName()).stream()
                        .skip(1))
                .forEach(extended::add);
    }

    /** Reports each mapper in a file that may execute an unknown write. */
    public CheckResult in(SourceFile file) {
        MapperInterfaces interfaces = new MapperInterfaces(module);
        List<Finding> findings = new ArrayList<>();
        for (Known in : Known.in(file)) {
            TypeDeclaration type = in.type();
            // The statements of a base mapper belong to the mappers that extend it.
            boolean own = !mappers.contains(type.qualifiedName()) && !extended.contains(type.qualifiedName());
            if (own && type.kind() == TypeDeclaration.Kind.INTERFACE && interfaces.isMapper(in)) {
                type.methods().stream()
                        .filter(method -> interfaces.needsMapperFile(file, method))
                        .findFirst()
                        .ifPresent(method -> findings.add(problem(type, method).in(file)));
            }
        }
        return Suppressions.in(file).apply(new CheckResult(findings, List.of()));
    }

    private static Problem problem(TypeDeclaration type, Method method) {
        return new Problem(
                Rule.UnverifiableSql,
                method.span(),
                "No mapper file was found for " + type.name() + "." + method.name()
                        + ", so it may write a fenced table.",
                "Add the folder of the mapper file to the checked files (in a build, the option 'mappers').");
    }
}

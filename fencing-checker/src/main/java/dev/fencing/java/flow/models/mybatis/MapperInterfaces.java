package dev.fencing.java.flow.models.mybatis;

import dev.fencing.java.libraries.MyBatis;
import dev.fencing.java.libraries.MyBatisPlus;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.libraries.SqlAnnotations;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import java.util.Set;

/** Recognises mapper interfaces, and where the SQL of their methods comes from. */
public record MapperInterfaces(ProgramIndex module) {

    /** The return types that a write can have. */
    private static final Set<String> RESULTS = Set.of("void", "int", "Integer", "long", "Long", "boolean", "Boolean");

    public boolean isMapper(Known in) {
        Names names = module.names(in.file());
        return in.type().annotations().stream().anyMatch(each -> MyBatis.isMapper(names.qualified(each.type(), "")))
                || module.hasSupertype(in.type().qualifiedName(), MyBatis::isMapper);
    }

    /** Whether a method may write with SQL that is neither in its annotations nor generated. */
    public boolean needsMapperFile(SourceFile file, Method method) {
        return method.body().isEmpty()
                && RESULTS.contains(method.result())
                && !QueryResults.isQuery(method.name())
                && !MyBatisPlus.writes(method.name())
                && method.annotations().stream()
                        .map(each -> module.names(file).qualified(each.type(), ""))
                        .noneMatch(MapperInterfaces::givesSql);
    }

    static boolean givesSql(String annotation) {
        return MyBatis.isProvider(annotation)
                || SqlAnnotations.holding(annotation, false).isPresent();
    }

    /**
     * Whether an annotation names the provider of an update or delete. A query has no update count, and an insert
     * succeeds or throws.
     */
    public static boolean providesCountedWrite(String annotation) {
        return MyBatis.isProvider(annotation)
                && !annotation.endsWith("SelectProvider")
                && !annotation.endsWith("InsertProvider");
    }
}

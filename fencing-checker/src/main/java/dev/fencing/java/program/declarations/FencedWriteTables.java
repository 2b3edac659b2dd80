package dev.fencing.java.program.declarations;

import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.TableName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The tables that the {@code @FencedWrite} annotations of a module name, whether they are declared or not. */
public final class FencedWriteTables {

    private FencedWriteTables() {}

    /** Returns the valid table names in source order. */
    public static Set<TableName> in(ProgramIndex module) {
        return module.allTypes()
                .flatMap(ProgramIndex.Known::methods)
                .filter(each -> Trees.hasAnnotation(each.method().annotations(), "FencedWrite"))
                .map(module.methods()::callee)
                .flatMap(callee -> callee.fencedTables().orElse(List.of()).stream())
                .flatMap(name -> TableName.parse(name).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}

package dev.fencing.java.program.declarations;

import dev.fencing.java.program.declarations.MappedTables.Mistake;
import dev.fencing.java.program.mapping.NameFacts;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.TableName;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the declarations of tables that do not exist, such as one with a misspelt name.
 *
 * @param repair returns the fix for a table that the build neither creates nor names, although it creates others
 */
public record AbsentTables(Function<TableName, Optional<String>> repair) {

    /** Sets it for a program, before that is checked. The first call decides. */
    public void applyTo(ProgramIndex module) {
        module.shared(AbsentTables.class, "", () -> this);
    }

    public static AbsentTables of(ProgramIndex module) {
        return module.shared(AbsentTables.class, "", () -> new AbsentTables(table -> Optional.empty()));
    }

    /** Judges the declaration of a table. */
    public Optional<Mistake> mistakeOf(ProgramIndex module, TableName table, Span at) {
        return repair.apply(table)
                .filter(fix -> MappedTables.in(module).noneMatch(mapped -> mayBringAbout(module, mapped, table)))
                .map(fix -> new Mistake(
                        at,
                        "Nothing in the build creates, maps or names the table " + table
                                + ", so this declaration protects nothing.",
                        fix));
    }

    /** If Hibernate creates an entity's table, it also creates its join, collection and audit tables. */
    private static boolean mayBringAbout(ProgramIndex module, TableName mapped, TableName table) {
        return mapped.name().equals(table.name())
                || (table.name().startsWith(mapped.name() + "_")
                        && !NameFacts.of(module).isCreated().test(mapped.name()));
    }
}

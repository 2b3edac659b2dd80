package dev.fencing.run.check.complete;

import dev.fencing.run.check.read.TableMentions;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.Misspellings;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Warns about probable misspellings: declared tables that no input mentions, and undeclared tables in
 * {@code @FencedWrite}.
 */
final class UnseenTables {

    private UnseenTables() {}

    /**
     * Returns the warnings.
     *
     * @param declared the tables that this module declares
     * @param exists whether a declared table is known to exist, although no input uses it
     * @param all the tables that any module declares
     * @param fencedWrites the tables that {@code @FencedWrite} annotations name
     * @param texts the text of every input, by its path
     */
    static List<String> in(
            Declarations declared,
            Predicate<TableName> exists,
            Declarations all,
            Set<TableName> fencedWrites,
            Map<String, String> texts,
            FrontEnd frontEnd) {
        List<String> said = new ArrayList<>();
        Collection<TableName> missing = TableMentions.unseen(declared.names(), texts).stream()
                .filter(exists.negate())
                .toList();
        Set<String> used = missing.isEmpty() ? Set.of() : TableMentions.tables(texts);
        for (TableName table : missing) {
            said.add("No scanned file mentions the declared table " + table + ": "
                    + Misspellings.nearest(table.name(), used)
                            .map(near -> "the closest name is " + near + ".")
                            .orElse("correct its name, or add the missing files with " + frontEnd.pathArguments()
                                    + "."));
        }
        Collection<TableName> known = all.names();
        for (TableName table : fencedWrites) {
            if (known.stream().noneMatch(k -> k.matches(table) || table.matches(k))) {
                said.add("A @FencedWrite names the table " + table + ", which is not declared: "
                        + Misspellings.nearest(
                                        table.name(),
                                        known.stream()
                                                .map(TableName::name)
                                                .collect(Collectors.toCollection(TreeSet::new)))
                                .map(near -> "the closest declared name is " + near + ".")
                                .orElse("declare it, or correct the name."));
            }
        }
        return said;
    }
}

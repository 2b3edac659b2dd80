package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.fence.InsertProof;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.Writes;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the expressions that a write stores in the epoch column of a claim table. */
public final class EpochAssignments {

    private EpochAssignments() {}

    /** Returns the ways in which the session remembers the stored epoch, whichever of its branches the write takes. */
    public static Set<String> rememberedBy(Write write, ClaimTable table) {
        return of(write, table)
                .map(EpochAssignments::sessionValues)
                .reduce((one, other) -> one.stream().filter(other::contains).collect(Collectors.toSet()))
                .orElse(Set.of());
    }

    /**
     * Returns the values of the session that an expression sets or reads: its last id, a variable, or a sequence's
     * value.
     */
    static Set<String> sessionValues(Tokens value) {
        return value.names()
                .flatMap(name -> switch (name) {
                    case "nextval", "next", "currval", "lastval", "previous" -> Stream.of("sequence");
                    default -> name.equals("last_insert_id") || name.startsWith("@") ? Stream.of(name) : Stream.empty();
                })
                .collect(Collectors.toSet());
    }

    static Stream<Tokens> of(Write write, ClaimTable table) {
        Stream<Tokens> inserted = InsertProof.values(write).getOrDefault(table.epochColumn(), List.of()).stream();
        return Stream.concat(inserted, assigned(Writes.assignments(write), table));
    }

    private static Stream<Tokens> assigned(List<Assignment> assignments, ClaimTable table) {
        return assignments.stream()
                .filter(each -> each.column().equals(table.epochColumn()))
                .map(Assignment::value);
    }
}

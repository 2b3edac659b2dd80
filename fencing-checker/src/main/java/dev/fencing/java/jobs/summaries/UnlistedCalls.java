package dev.fencing.java.jobs.summaries;

import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.Declarations;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the files that call an unlisted method of a library. No list has its name, so only the receiver's type shows
 * it. Resolving that is expensive, and is done only in files that name a fenced table or its entity.
 *
 * @param names the ways in which source code spells those tables and entities
 */
record UnlistedCalls(ProgramIndex module, Substrings names) {

    static UnlistedCalls of(ProgramIndex module, Declarations declared) {
        Stream<String> tables = declared.fenced().stream()
                .map(table -> table.name().name().toLowerCase(Locale.ROOT))
                .flatMap(name -> Stream.of(name, name.toUpperCase(Locale.ROOT), Entities.camelCase("_" + name)));
        Stream<String> entities = Entities.of(module).all().stream()
                .filter(entity -> entity.tables().stream()
                        .anyMatch(table -> declared.fenced(table).isPresent()))
                .map(entity -> entity.in().type().name());
        return new UnlistedCalls(
                module,
                new Substrings(Stream.concat(tables, entities).distinct().toList()));
    }

    boolean occurIn(SourceFile file) {
        return names.occurIn(file.text()) && Known.in(file).stream().anyMatch(this::occurIn);
    }

    private boolean occurIn(Known type) {
        return type.type().methods().stream()
                .map(method -> BodyTypes.in(module, type, Optional.of(method)))
                .anyMatch(types -> types.syntax().calls().stream()
                        .filter(call -> !call.arguments().isEmpty())
                        .anyMatch(call -> types.callees().operations(call).contains(new Operation.MayWrite())));
    }
}

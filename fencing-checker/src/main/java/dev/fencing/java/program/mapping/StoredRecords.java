package dev.fencing.java.program.mapping;

import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.UpdatableRecords;
import dev.fencing.java.program.resolve.Generics;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognises the updatable records of jOOQ. Their generated classes are often missing, so {@code InventoryRecord} is
 * taken for a row of {@code inventory}.
 */
public final class StoredRecords {

    private StoredRecords() {}

    public static boolean isUsedBy(SourceFile file, ProgramIndex module) {
        return file.imports().stream().map(SourceFile.Import::name).anyMatch(LibraryTypes::hasStoredRecords)
                || module.mentions().contains(file, UpdatableRecords.PACKAGE);
    }

    /** Whether a type is a record, or is missing and named like one. */
    public static boolean isOne(String type, ProgramIndex module) {
        List<String> all = module.withSupertypes(type);
        return all.stream().anyMatch(UpdatableRecords.BASES::contains)
                || (all.size() == 1 && module.type(type).isEmpty() && type.endsWith("Record") && type.contains("."));
    }

    /** Returns a record type itself, or the record of a data access object. */
    public static Optional<String> of(String type, ProgramIndex module) {
        Stream<String> arguments = module.signature(type).stream()
                .flatMap(new Generics(module)::supertypes)
                .flatMap(parent -> parent.arguments().stream())
                .map(StaticType::name);
        return Stream.concat(Stream.of(type), arguments)
                .filter(each -> isOne(each, module) || UpdatableRecords.isAny(each))
                .findFirst();
    }

    /** Returns a placeholder for the record type of a table constant such as {@code INVENTORY}. */
    public static String named(String table) {
        return "generated." + Entities.camelCase("_" + table.toLowerCase(Locale.ROOT)) + "Record";
    }

    /** Returns the library type whose methods a record is assumed to have. */
    public static Optional<String> base(String type, ProgramIndex module) {
        return isOne(type, module) || UpdatableRecords.isAny(type)
                ? Optional.of(UpdatableRecords.ANY)
                : Optional.empty();
    }

    /** Returns the table in {@code super(Inventory.INVENTORY)}, or else the one that the class name suggests. */
    public static String table(String record, ProgramIndex module) {
        return module.type(record).stream()
                .flatMap(in -> module.methods().of(in, "<init>").stream())
                .flatMap(method -> Trees.find(method, Expression.Select.class))
                .map(Expression.Select::name)
                .filter(name -> name.equals(name.toUpperCase(Locale.ROOT)))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .findFirst()
                .orElseGet(() -> Names.snakeCase(Names.simple(record).replaceFirst("Record$", "")));
    }
}

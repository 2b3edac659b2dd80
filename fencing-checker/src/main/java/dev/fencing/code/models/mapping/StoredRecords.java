package dev.fencing.code.models.mapping;

import dev.fencing.code.library.Jooq;
import dev.fencing.code.library.Operation;
import dev.fencing.code.resolve.Generics;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Trees;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises the updatable records of jOOQ. Their generated classes are often missing, so {@code InventoryRecord} is
 * taken for a row of {@code inventory}.
 */
public final class StoredRecords {
    /** The type of a record of any table. */
    public static final String ANY = "org.jooq.UpdatableRecord";

    private static final List<String> BASES =
            List.of(ANY, "org.jooq.impl.UpdatableRecordImpl", "org.jooq.TableRecord", "org.jooq.impl.TableRecordImpl");

    private static final Pattern RETURNS_SAME = Pattern.compile("copy|original|with|(set|value)\\w+");

    private StoredRecords() {}

    public static boolean isUsedBy(SourceFile file, ProgramIndex module) {
        return file.imports().stream().map(SourceFile.Import::name).anyMatch(Jooq::isImport)
                || module.mentions().contains(file, "org.jooq.");
    }

    /** Whether a class has a name that the generator gives. */
    public static boolean isGenerated(String type) {
        return Jooq.isGenerated(type);
    }

    /** Returns how a method of a {@code DSLContext} writes records or a table with generated SQL. */
    public static List<Operation> writesOfContext(String method) {
        return Jooq.onContext(method).stream()
                .filter(each -> each instanceof Operation.WritesEntity || each instanceof Operation.WritesTable)
                .toList();
    }

    public static boolean identifiesContext(String method) {
        return Jooq.identifiesContext(method);
    }

    /** Whether a method of a record returns that record or a copy of it. */
    public static boolean returnsSame(String method) {
        return RETURNS_SAME.matcher(method).matches();
    }

    /** Whether a type is a record, or is missing and named like one. */
    public static boolean isOne(String type, ProgramIndex module) {
        List<String> all = module.withSupertypes(type);
        return all.stream().anyMatch(BASES::contains)
                || (all.size() == 1 && module.type(type).isEmpty() && type.endsWith("Record") && type.contains("."));
    }

    /** Whether a type may be a record of any table. */
    public static boolean isAny(String type) {
        // Inference gives up at the bound of a type variable, although the record that is stored has a table.
        return BASES.contains(type) || type.equals("org.jooq.Record");
    }

    /** Returns a record type itself, or the record of a data access object. */
    public static Optional<String> of(String type, ProgramIndex module) {
        Stream<String> arguments = module.signature(type).stream()
                .flatMap(new Generics(module)::supertypes)
                .flatMap(parent -> parent.arguments().stream())
                .map(StaticType::name);
        return Stream.concat(Stream.of(type), arguments)
                .filter(each -> isOne(each, module) || isAny(each))
                .findFirst();
    }

    /** Returns a placeholder for the record type of a table constant such as {@code INVENTORY}. */
    public static String named(String table) {
        return "generated." + Entities.camelCase("_" + table.toLowerCase(Locale.ROOT)) + "Record";
    }

    /** Returns the library type whose methods a record is assumed to have. */
    public static Optional<String> base(String type, ProgramIndex module) {
        return isOne(type, module) || isAny(type) ? Optional.of(ANY) : Optional.empty();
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

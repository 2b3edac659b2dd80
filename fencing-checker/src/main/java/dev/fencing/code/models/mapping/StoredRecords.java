package dev.fencing.code.models.mapping;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.WrittenType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Rows as objects that store themselves: jOOQ's records. They are generated, so that their classes are seldom among the
 * sources; then they are told by their names, {@code InventoryRecord} for the table {@code inventory}.
 */
public final class StoredRecords {

    private static final String BASE = "org.jooq.UpdatableRecord";
    private static final List<String> BASES =
            List.of(BASE, "org.jooq.impl.UpdatableRecordImpl", "org.jooq.TableRecord", "org.jooq.impl.TableRecordImpl");

    /** A package that stands for the unknown one of what is generated. */
    private static final String GENERATED = "generated.";

    private StoredRecords() {}

    /** Whether objects of a type are such records, or may be as far as anything is known. */
    public static boolean isOne(String type, ProgramIndex module) {
        List<String> all = module.withSupertypes(type);
        return all.stream().anyMatch(BASES::contains)
                || (all.size() == 1 && module.type(type).isEmpty() && type.endsWith("Record") && type.contains("."));
    }

    /** Whether a type is that of all such records, whatever their table. */
    public static boolean isAny(String type) {
        return BASES.contains(type);
    }

    /** The record of a type: itself, or the one that it is the data access object for. */
    public static Optional<String> of(String type, ProgramIndex module) {
        if (isOne(type, module)) {
            return Optional.of(type);
        }
        Optional<Known> known = module.type(type);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        for (WrittenType supertype : known.get().type().supertypes()) {
            for (String argument : supertype.arguments()) {
                String qualified = module.names(known.get().file()).qualified(argument, type);
                if (isOne(qualified, module)) {
                    return Optional.of(qualified);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The type of the records that a call reads or makes anew, {@code newRecord(INVENTORY)}, by the name of the table's
     * constant: what is generated from it is called as it is.
     *
     * @param table the last name of the constant
     */
    public static String named(String table) {
        StringBuilder name = new StringBuilder(GENERATED);
        for (String word : table.split("_", -1)) {
            name.append(word.substring(0, Math.min(1, word.length())))
                    .append(word.substring(Math.min(1, word.length())).toLowerCase(Locale.ROOT));
        }
        return name.append("Record").toString();
    }

    /** A type by whose operations such a record is known, if nothing else is known of it. */
    public static Optional<String> base(String type, ProgramIndex module) {
        return isOne(type, module) ? Optional.of(BASE) : Optional.empty();
    }

    /** The table that a record is a row of. */
    public static String table(String record, ProgramIndex module) {
        String simple = Names.simple(record).replaceFirst("Record$", "");
        return module.type(record).flatMap(StoredRecords::constant).orElseGet(() -> Names.snakeCase(simple));
    }

    /** {@code super(Inventory.INVENTORY)} */
    private static Optional<String> constant(Known record) {
        List<String> found = new ArrayList<>();
        for (Method method : record.type().methods()) {
            if (method.name().equals("<init>")) {
                Trees.forEachExpression(method, each -> {
                    if (each instanceof Expression.Select select
                            && select.name().equals(select.name().toUpperCase(Locale.ROOT))) {
                        found.add(select.name().toLowerCase(Locale.ROOT));
                    }
                });
            }
        }
        return found.stream().findFirst();
    }
}

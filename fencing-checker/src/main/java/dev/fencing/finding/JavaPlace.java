package dev.fencing.finding;

import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;

/**
 * The Java context of a SQL string.
 *
 * @param permission which tables may be written here
 * @param claims whether the string is in a {@code @ClaimStatement} method
 * @param moduleHasClaims whether a claim outside a {@code @ClaimStatement} method is reported: the module has such a
 *     method, and the string is not the statement of a mapper's method that only those call
 * @param run whether the string is known to be executed; if not, prose that resembles SQL is ignored
 * @param bindings where the values of its bind parameters come from
 * @param method the interface method that declares the SQL, if any
 */
public record JavaPlace(
        Permission permission,
        boolean claims,
        boolean moduleHasClaims,
        boolean run,
        Bindings bindings,
        Optional<InterfaceMethod> method,
        WriteContext context) {

    /**
     * Creates a context for code that is neither in a {@code FencedTransaction} nor annotated with
     * {@code @NonJobWriter}.
     */
    public JavaPlace(
            Permission permission,
            boolean claims,
            boolean moduleHasClaims,
            boolean run,
            Bindings bindings,
            Optional<InterfaceMethod> method) {
        this(permission, claims, moduleHasClaims, run, bindings, method, WriteContext.NONE);
    }

    /** Creates a context for SQL that is not declared by an {@link InterfaceMethod}. */
    public JavaPlace(Permission permission, boolean claims, boolean moduleHasClaims, boolean run, Bindings bindings) {
        this(permission, claims, moduleHasClaims, run, bindings, Optional.empty());
    }

    /**
     * An interface method whose SQL a library executes, such as a method of a MyBatis mapper.
     *
     * @param name its display name, such as {@code InventoryMapper.setQuantity}
     * @param takesEpoch whether it takes the claim's epoch
     */
    public record InterfaceMethod(String name, boolean takesEpoch) {}

    /** The tables that the enclosing code may write. */
    public sealed interface Permission {

        /** Permits no table, because the code is not in a {@code @FencedWrite} method. */
        record None() implements Permission {}

        /**
         * The tables of a {@code @FencedWrite} method.
         *
         * @param tables the tables that the annotation names; empty if it permits all tables
         * @param className the fully qualified name of the class that declares the method
         */
        record FencedWrite(List<TableName> tables, String className) implements Permission {
            public FencedWrite {
                tables = List.copyOf(tables);
            }
        }
    }
}

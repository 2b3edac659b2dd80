package dev.fencing.sqlrules.context;

import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.Notation;
import dev.fencing.finding.WriteContext;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.Wording;

/**
 * Where a statement comes from, such as a script, a migration or Java code. The origin decides which values may count
 * as the claim's epoch, and which fix is suggested.
 */
public sealed interface SqlOrigin {

    /** A standalone script. A program that runs it may bind its parameters. */
    record Script(CommentStyle commentStyle) implements SqlOrigin {
        public static final Script SQL = new Script(CommentStyle.SQL);
    }

    /** SQL that a shell passes to a database client. The shell substitutes variables, and nothing is bound. */
    record Command(CommentStyle commentStyle) implements SqlOrigin {}

    /** A migration. Migration tools bind no parameters. */
    record Migration() implements SqlOrigin {}

    /** A statement in a mapper file whose Java interface is not available. */
    record Mapper(Notation notation, Wording.ByTable wordings) implements SqlOrigin {}

    /** A Java string, or a statement in a mapper file whose Java interface is available. */
    record Code(JavaPlace java, Notation notation, Wording.ByTable wordings) implements SqlOrigin {}

    default Notation notation() {
        return Notation.SQL;
    }

    default Wording.ByTable wordings() {
        return Wording.PLAIN.forAllTables();
    }

    /** Returns how messages and fixes about this table write names and SQL. */
    default Wording wording(TableName table) {
        return wordings().of(table);
    }

    default CommentStyle commentStyle() {
        return CommentStyle.SQL;
    }

    default WriteContext context() {
        return this instanceof Code code ? code.java().context() : WriteContext.NONE;
    }

    /**
     * Returns the {@link ProofRules} for a statement that is not inside a stored routine. SQL from Java code and
     * mappers has different rules than scripts.
     */
    default ProofRules rules() {
        return isProgram() ? ProofRules.CODE : ProofRules.SCRIPT;
    }

    /**
     * Whether the text is known to be SQL. A Java string that is never passed to a known database API may be an English
     * sentence.
     */
    default boolean isKnownSql() {
        return !(this instanceof Code code) || code.java().run();
    }

    /**
     * Whether the caller of this SQL can bind a claim's epoch to it. Java code and mappers always can. The caller of a
     * script can only if the statement has bind parameters. Do not use this for a statement inside a stored routine.
     */
    default boolean canBindEpoch(boolean hasParameters) {
        return isProgram() || (this instanceof Script && hasParameters);
    }

    /**
     * Returns how a suggested fix writes the bind parameter with this name: {@code ?}, {@code :name} or <code>#{name}
     * </code>.
     */
    default String parameter(String name) {
        return switch (notation()) {
            case SQL -> isProgram() ? "?" : ":" + name;
            case ENTITIES -> ":" + name;
            case MAPPER, DYNAMIC_MAPPER -> "#{" + name + "}";
            case SQL_MAP -> "#" + name + "#";
        };
    }

    /** Returns how a suggested fix writes the epoch parameter, such as {@code ?} or {@code :epoch}. */
    default String placeholder() {
        return parameter("epoch");
    }

    /** Whether a suggested fix must qualify columns with the table's alias, as JPQL does in {@code s.quantity}. */
    default boolean qualifiesColumns() {
        return notation() == Notation.ENTITIES;
    }

    /**
     * Whether a fix can be shown as one corrected statement. That is impossible for a dynamic mapper statement, which
     * produces several SQL strings.
     */
    default boolean canReplaceStatement() {
        return switch (notation()) {
            case SQL, ENTITIES, MAPPER -> true;
            case DYNAMIC_MAPPER, SQL_MAP -> false;
        };
    }

    private boolean isProgram() {
        return this instanceof Code || this instanceof Mapper;
    }
}

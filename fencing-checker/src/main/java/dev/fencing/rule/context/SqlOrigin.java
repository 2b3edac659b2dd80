package dev.fencing.rule.context;

import dev.fencing.proof.ProofRules;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.Notation;
import dev.fencing.rule.WriteContext;
import dev.fencing.table.TableName;
import dev.fencing.table.Wording;

/** The kind of file or code that a statement comes from. It decides which proof rules and which advice apply. */
public sealed interface SqlOrigin {

    /** A standalone script. A program that runs it may bind its parameters. */
    record Script(CommentStyle commentStyle) implements SqlOrigin {}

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

    /** Returns the proof rules for statements outside routines. */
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
     * Whether whoever runs this SQL can bind a claim's epoch to it. Java code and mappers can, and so can the caller of
     * a script whose statement has parameters. This does not apply to statements inside stored routines.
     */
    default boolean canBindEpoch(boolean hasParameters) {
        return isProgram() || (this instanceof Script && hasParameters);
    }

    /** Returns the usual spelling of a bind parameter with this name. */
    default String parameter(String name) {
        return switch (notation()) {
            case SQL -> isProgram() ? "?" : ":" + name;
            case ENTITIES -> ":" + name;
            case MAPPER, DYNAMIC_MAPPER -> "#{" + name + "}";
            case SQL_MAP -> "#" + name + "#";
        };
    }

    /** Returns the usual bind parameter for the epoch. */
    default String placeholder() {
        return parameter("epoch");
    }

    /** Whether columns must be qualified with the table's alias, if it has one. */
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

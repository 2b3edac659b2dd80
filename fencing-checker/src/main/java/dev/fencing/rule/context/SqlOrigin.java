package dev.fencing.rule.context;

import dev.fencing.proof.ProofRules;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.Notation;
import dev.fencing.rule.WriteContext;
import dev.fencing.rule.message.Messages;
import dev.fencing.table.TableName;
import dev.fencing.write.Write;
import java.util.Optional;

/** What depends on the kind of place that a write stands in. */
public sealed interface SqlOrigin {

    /** Which proof rules hold for statements that stand in no routine. */
    ProofRules rules();

    /** How a bind parameter for the epoch is usually written here. */
    String placeholder();

    default WriteContext context() {
        return this instanceof Code code ? code.java().context() : WriteContext.NONE;
    }

    /** A file of SQL that stands alone. */
    sealed interface SqlFile extends SqlOrigin {
        @Override
        default ProofRules rules() {
            return ProofRules.SCRIPT;
        }

        @Override
        default String placeholder() {
            return ":epoch";
        }
    }

    /** Whether a column is called by the name that a statement gives its table, if it gives one. */
    default boolean isQualified() {
        return false;
    }

    /** Whether a statement as it should be could be put in the place of the one that is here. */
    default boolean showsWhole() {
        return true;
    }

    /**
     * What to do about an unfenced write that can carry no claim's epoch, because nobody who runs it here has one.
     *
     * @param write a write that stands in no routine
     * @param isBound whether the statement has parameters
     * @return empty where a claim's epoch can be bound
     */
    default Optional<String> withoutClaim(TableName table, Write write, boolean isBound) {
        return Optional.empty();
    }

    /** A script that is run by hand or by a program, which may bind the parameters that stand in it. */
    record Script() implements SqlFile {
        @Override
        public Optional<String> withoutClaim(TableName table, Write write, boolean isBound) {
            return isBound ? Optional.empty() : Optional.of(Messages.withoutClaim("script", table, write));
        }
    }

    /** What a shell passes to a client: variables are filled in before, and nothing is bound. */
    record Command() implements SqlFile {
        @Override
        public Optional<String> withoutClaim(TableName table, Write write, boolean isBound) {
            return Optional.of(Messages.withoutClaim("script", table, write));
        }
    }

    /** A migration: whatever runs it binds nothing. */
    record Migration() implements SqlFile {
        @Override
        public Optional<String> withoutClaim(TableName table, Write write, boolean isBound) {
            return Optional.of(Messages.withoutClaim("migration", table, write)
                    + " (if the migration is already applied, leave it unchanged and add the finding to the"
                    + " baseline)");
        }
    }

    /** A statement of a mapper file whose interface nobody knows. */
    record Mapper(Notation notation) implements SqlOrigin {
        @Override
        public ProofRules rules() {
            return ProofRules.CODE;
        }

        @Override
        public String placeholder() {
            return notation.placeholder();
        }

        @Override
        public boolean showsWhole() {
            return notation.isWhole();
        }
    }

    /** Text in Java, or a statement of a mapper file whose interface is known. */
    record Code(JavaPlace java, Notation notation) implements SqlOrigin {
        @Override
        public ProofRules rules() {
            return ProofRules.CODE;
        }

        @Override
        public String placeholder() {
            return notation.placeholder();
        }

        @Override
        public boolean isQualified() {
            return notation.isQualified();
        }

        @Override
        public boolean showsWhole() {
            return notation.isWhole();
        }
    }
}

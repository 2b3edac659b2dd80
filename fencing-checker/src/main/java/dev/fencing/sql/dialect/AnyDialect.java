package dev.fencing.sql.dialect;

import dev.fencing.sql.Dialect;
import java.util.Optional;

/** The dialect for an unknown database. It accepts whatever any supported database would run. */
final class AnyDialect implements Dialect {

    @Override
    public String id() {
        return "auto";
    }

    @Override
    public boolean runsExecutableComments() {
        return true;
    }

    @Override
    public boolean escapeStrings() {
        return true;
    }

    @Override
    public boolean stringsMayBeNames() {
        return true;
    }

    @Override
    public DollarQuotes dollarQuotes() {
        return DollarQuotes.TAGGED;
    }

    @Override
    public boolean alternativeQuotes() {
        return true;
    }

    @Override
    public boolean backtickNames() {
        return true;
    }

    @Override
    public Brackets brackets() {
        return Brackets.EITHER;
    }

    @Override
    public boolean hashBeginsName() {
        return true;
    }

    @Override
    public boolean colonTriggerRows() {
        return true;
    }

    @Override
    public ClientCommands clientCommands() {
        return ClientCommands.ANY;
    }

    @Override
    public Bodies bodies() {
        return Bodies.ANY;
    }

    @Override
    public boolean anonymousBlocks() {
        return true;
    }

    @Override
    public boolean fromExplainsTarget() {
        return true;
    }

    @Override
    public boolean updatesThroughQueries() {
        return true;
    }

    @Override
    public boolean updatesThroughUnions() {
        return true;
    }

    @Override
    public boolean queriesHideTables() {
        return false;
    }

    @Override
    public boolean atNamesAreVariables() {
        return true;
    }

    @Override
    public boolean redefiningForgetsNotNull() {
        return true;
    }

    @Override
    public Optional<String> sessionEpoch() {
        return Optional.of("current_setting('fencing.epoch')::bigint");
    }
}
